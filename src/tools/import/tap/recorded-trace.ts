import type { Info } from "../../../gossip/info.ts";
import { nanosecondsSince1970 } from "../../../gossip/stamp.ts";
import type { Duration } from "../../../kernel/time.ts";
import { csvLines, type Table } from "../../../report/tables/table.ts";
import { keyProblems } from "../../../scenario/workload/key-problems.ts";
import type { ObservedCluster } from "../cockroach/cluster.ts";

interface Row {
  readonly time: bigint;
  readonly nodeId: number;
  readonly key: string;
  readonly size: number;
  /** Null: for ever. */
  readonly ttl: Duration | null;
}

/**
 * Collects the infos received by a tap as a recording that scenarios can replay (`workload: [{ replay: trace.csv }]`).
 * What the tapped node held at the beginning is published at time 0. Times are those of the cluster's clocks.
 */
export class RecordedTrace {
  readonly #rows: Row[] = [];
  /** Moment 0 in nanoseconds since 1970: the newest stamp at the beginning. */
  #start: bigint | null = null;
  #isCut = false;

  /** `isFirst`: the infos were there when the tap connected. */
  add(infos: readonly Info[], isFirst: boolean): void {
    const stamps = infos.map(({ originStamp }) => nanosecondsSince1970(originStamp));
    this.#start ??= stamps.reduce((latest, stamp) => (stamp > latest ? stamp : latest), 0n);
    for (const [index, { key, value, ttlStamp, nodeId }] of infos.entries()) {
      if (this.#rows.length >= maxRows) {
        this.#isCut = true;
        return;
      }
      // Nodes publish these by themselves.
      if (keyProblems(key, []).length > 0) continue;
      const since = (stamps[index] ?? 0n) - this.#start;
      const [expiry, made] = [nanosecondsSince1970(ttlStamp), nanosecondsSince1970(value.time)];
      this.#rows.push({
        time: isFirst || since < 0n ? 0n : since,
        nodeId,
        key,
        size: Math.max(0, value.bytes.length - headerLength),
        ttl: expiry === int64Max ? null : Math.max(1, Number(expiry - made)),
      });
    }
  }

  /** When the last info was published, rounded up to a second. */
  get duration(): Duration {
    const last = this.#rows.reduce((latest, { time }) => (time > latest ? time : latest), 0n);
    return Number(last / second + 1n) * 1e9;
  }

  /** The file, and what is not in it: one line each. Nodes have the ids that they get in a scenario of the cluster. */
  csv({ nodes }: ObservedCluster): { readonly text: string; readonly leftOut: readonly string[] } {
    const idOf = new Map(nodes.map(({ id }, index) => [id, index + 1]));
    const rows = this.#rows
      .filter(({ nodeId }) => idOf.has(nodeId))
      .map(({ time, nodeId, key, size, ttl }) => [Number(time), idOf.get(nodeId) ?? null, key, size, ttl]);
    const strangers = this.#rows.length - rows.length;
    return {
      text: [...csvLines({ columns, rows })].join(""),
      leftOut: [
        ...(strangers > 0 ? [`${strangers} infos of nodes that are not in the cluster any more`] : []),
        ...(this.#isCut ? [`what came after the first ${maxRows} infos`] : []),
      ],
    };
  }
}

const columns: Table["columns"] = [
  { name: "time_ns", type: "integer" },
  { name: "node", type: "integer" },
  { name: "key", type: "text" },
  { name: "size_bytes", type: "integer" },
  { name: "ttl_ns", type: "integer" },
];

/** The most rows that a scenario can replay. */
const maxRows = 1_000_000;

/** Checksum and tag of a value. */
const headerLength = 5;
const second = 1_000_000_000n;
const int64Max = (1n << 63n) - 1n;
