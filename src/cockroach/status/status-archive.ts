import { strToU8, Zip, ZipDeflate } from "fflate";
import { infoStatus } from "../../gossip/info-status.ts";
import { sumBy } from "../../kernel/sum.ts";
import { type Duration, second, type Time } from "../../kernel/time.ts";
import type { Inspection } from "../../simulation/inspection.ts";
import type { InspectedNode } from "../cluster.ts";
import { RealValues } from "./real-values.ts";

/**
 * Only so that the archive is the same everywhere: it has no time of its own. Without a time zone, since zip archives
 * have none.
 */
const fileTime = "2018-07-01T00:00:00";

/**
 * Collects what nodes know at some moments of a run, in a zip archive that is laid out like CockroachDB's debug zips,
 * with a folder for each moment: `10s/nodes/1/gossip.json`. Each status is compressed at once, so that large clusters
 * fit into memory.
 */
export class StatusArchive implements Inspection<InspectedNode> {
  readonly interval: Duration;
  readonly #values = new RealValues();
  readonly #chunks: Uint8Array[] = [];
  readonly #zip: Zip;

  constructor(interval: Duration) {
    this.interval = interval;
    this.#zip = new Zip((error, chunk) => {
      if (error !== null) throw error;
      this.#chunks.push(chunk);
    });
  }

  visit(time: Time, nodes: readonly InspectedNode[]): void {
    for (const node of nodes) this.#values.note(node);
    for (const { id, gossip } of nodes) {
      const file = new ZipDeflate(`${momentOf(time)}/nodes/${id}/gossip.json`, { level: 6 });
      file.mtime = fileTime;
      this.#zip.add(file);
      const status = infoStatus(gossip, (info) => this.#values.of(info));
      file.push(strToU8(`${JSON.stringify(status, null, 2)}\n`), true);
    }
  }

  /** The archive; to be called once, after the run. */
  finish(): Uint8Array {
    this.#zip.end();
    const archive = new Uint8Array(sumBy(this.#chunks, (chunk) => chunk.length));
    let at = 0;
    for (const chunk of this.#chunks) {
      archive.set(chunk, at);
      at += chunk.length;
    }
    return archive;
  }
}

/** `10s`; fractions of a second as `10.25s`. */
function momentOf(time: Time): string {
  return `${Number((time / second).toFixed(9))}s`;
}
