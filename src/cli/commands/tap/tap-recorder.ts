import { ClusterObserver } from "../../../cockroach/import/observer.ts";
import type { Info } from "../../../gossip/info.ts";
import { nanosecondsSince1970 } from "../../../gossip/stamp.ts";
import { formatCount, formatDuration } from "../../../kernel/units.ts";
import { quantile } from "../../../measure/stats/statistics.ts";
import { preciseTime } from "../../../node/grpc/environment.ts";
import { heardInfo } from "../heard-info.ts";
import { RecordedTrace } from "./recorded-trace.ts";

/** Records the infos received by a tap, each version once. */
export class TapRecorder {
  readonly observer = new ClusterObserver({ isContinuous: true });
  readonly trace = new RecordedTrace();
  readonly #print: ((text: string) => void) | null;
  /** Nanoseconds from the publication of each new version to its arrival. */
  readonly #delays: number[] = [];
  /** The number of versions received so far. */
  count = 0;

  /** `print` gets a line of JSON for each version; null: nothing is printed. */
  constructor(print: ((text: string) => void) | null) {
    this.#print = print;
  }

  /** `isFirst`: the infos were there when the tap connected. `arrival`: nanoseconds since 1970. */
  add(infos: readonly Info[], isFirst: boolean, arrival: bigint = preciseTime()): void {
    const fresh = infos.filter((info) => this.observer.info(heardInfo(info)));
    this.count += fresh.length;
    this.trace.add(fresh, isFirst);
    if (!isFirst)
      for (const { originStamp } of fresh) this.#delays.push(Number(arrival - nanosecondsSince1970(originStamp)));
    this.#print?.(fresh.map((info) => `${JSON.stringify(lineOf(info, arrival))}\n`).join(""));
  }

  /** How long new versions took to get here, as a line; empty where there was none. */
  delayText(): string {
    const delays = Float64Array.from(this.#delays).sort();
    if (delays.length === 0) return "";
    const [median, p99] = [50, 99].map((percent) => formatDuration(quantile(delays, percent) ?? 0));
    const versions = `${formatCount(delays.length)} ${delays.length === 1 ? "update" : "updates"}`;
    return `\npropagation delay to this tap: median ${median}, p99 ${p99} (${versions}; includes clock offsets)\n`;
  }
}

/** With the names that `/_status/gossip/local` has, and the time of arrival. */
function lineOf({ key, value, originStamp, ttlStamp, nodeId, peerId, hops }: Info, arrival: bigint): object {
  return {
    key,
    nodeId,
    peerId,
    hops,
    origStamp: String(nanosecondsSince1970(originStamp)),
    ttlStamp: String(nanosecondsSince1970(ttlStamp)),
    rawBytes: Buffer.from(value.bytes).toString("base64"),
    arrivalStamp: String(arrival),
  };
}
