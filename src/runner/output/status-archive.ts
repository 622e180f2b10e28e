import { crc32, deflateRawSync } from "node:zlib";
import { Zip, type ZipInputFile } from "fflate";
import type { InspectedNode } from "../../cockroach/cluster.ts";
import { RealValues } from "../../cockroach/status/real-values.ts";
import { infoStatus, type RecordsJson } from "../../gossip/info-status.ts";
import { type Duration, second, type Time } from "../../kernel/time.ts";
import type { Inspection } from "../../simulation/inspection.ts";
import type { SimulationJob } from "../threads/simulator.ts";

/**
 * Only so that the archive is the same each time: it has no time of its own. Without a time zone, since zip archives
 * have none.
 */
const fileTime = "2018-07-01T00:00:00";

/** The zip format's number for the method. */
const deflate = 8;

/**
 * Collects what nodes know at some moments of a run, in a zip archive that is laid out like CockroachDB's debug zips,
 * with a folder for each moment: `10s/nodes/1/gossip.json`. Each status is compressed at once, so that large clusters
 * fit into memory.
 */
export class StatusArchive implements Inspection<InspectedNode> {
  readonly interval: Duration;
  readonly #values = new RealValues();
  readonly #chunks: Uint8Array[] = [];
  readonly #zip = new Zip((error, chunk) => {
    if (error !== null) throw error;
    this.#chunks.push(chunk);
  });

  constructor(interval: Duration) {
    this.interval = interval;
  }

  visit(time: Time, nodes: readonly InspectedNode[]): void {
    for (const node of nodes) this.#values.note(node);
    const shown: RecordsJson = new Map();
    for (const { id, gossip } of nodes) {
      const status = infoStatus(gossip, (info) => this.#values.of(info), shown);
      this.#add(`${momentOf(time)}/nodes/${id}/gossip.json`, Buffer.from(`${JSON.stringify(status, null, 2)}\n`));
    }
  }

  /** zlib compresses several times as fast as fflate. */
  #add(filename: string, bytes: Uint8Array): void {
    const file: ZipInputFile = {
      filename,
      mtime: fileTime,
      size: bytes.length,
      crc: crc32(bytes),
      compression: deflate,
    };
    this.#zip.add(file);
    file.ondata?.(null, deflateRawSync(bytes, { level: 3 }), true);
  }

  /** The archive; to be called once, after the run. */
  finish(): Uint8Array {
    this.#zip.end();
    return Buffer.concat(this.#chunks);
  }
}

/** `10s`; fractions of a second as `10.25s`. */
function momentOf(time: Time): string {
  return `${Number((time / second).toFixed(9))}s`;
}

/** Collects what nodes know, if the job asks for it. */
export function statusesOf({ statusInterval }: SimulationJob): StatusArchive | null {
  return statusInterval === undefined ? null : new StatusArchive(statusInterval);
}
