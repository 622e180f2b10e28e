import type { Time } from "../../kernel/time.ts";
import type { Span } from "../bytes/phases.ts";
import { NumberLog } from "../stats/number-log.ts";
import { quantile } from "../stats/statistics.ts";
import { LivenessProbe } from "./liveness.ts";

/** Records the spans of time in which nodes were live. */
export class Uptime extends LivenessProbe {
  // The start and end of each span in which a node was live, in the order of their starts.
  readonly #from = new NumberLog();
  readonly #to = new NumberLog();
  /** The index of each node's latest span, by node id. */
  readonly #current: Int32Array;
  /** When each node last went down or was paused, by node id; infinity while it runs. */
  readonly #runsUntil: Float64Array;

  constructor(nodes: number) {
    super();
    this.#current = new Int32Array(nodes + 1);
    this.#runsUntil = new Float64Array(nodes + 1);
  }

  protected liveChanged(time: Time, node: number, isLive: boolean): void {
    if (isLive) {
      this.#current[node] = this.#from.length;
      this.#from.push(time);
      this.#to.push(Number.POSITIVE_INFINITY);
    } else {
      this.#to.set(this.#current[node] ?? 0, time);
      this.paused(time, node);
    }
  }

  override nodeUp(time: Time, node: number): void {
    this.resumed(time, node);
  }

  paused(time: Time, node: number): void {
    this.#runsUntil[node] = Math.min(time, this.#runsUntil[node] ?? 0);
  }

  override resumed(time: Time, node: number): void {
    super.resumed(time, node);
    this.#runsUntil[node] = Number.POSITIVE_INFINITY;
  }

  /** When the last of these nodes (null: all) stopped running; infinity if one still runs. */
  lastRunning(nodes: readonly number[] | null): Time {
    const times = nodes === null ? this.#runsUntil : Float64Array.from(nodes, (node) => this.#runsUntil[node] ?? 0);
    return times.reduce((a, b) => Math.max(a, b), 0);
  }

  /** The mean number of live nodes during the span. */
  meanIn({ from, to }: Span): number {
    const overlap = (start: Time, span: number) => Math.max(0, Math.min(to, this.#to.at(span)) - Math.max(from, start));
    return this.#from.values().reduce((sum, start, span) => sum + overlap(start, span) / (to - from), 0);
  }

  /** The time since which four in five of the nodes that are live just before `time` have been live. */
  mostUpSince(time: Time): Time {
    const starts = this.#from.values().filter((start, span) => start < time && this.#to.at(span) >= time);
    return quantile(starts, 80) ?? 0;
  }
}
