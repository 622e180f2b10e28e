import type { Duration, Time } from "../../kernel/time.ts";
import { NumberLog } from "../number-log.ts";
import type { CompletedSpread } from "../spread-watch.ts";
import { rankOf } from "../statistics.ts";
import type { Span } from "../steady.ts";
import { type FaultImpact, timeTolerance } from "./fault-impact.ts";

/** When each version was published, and how long those took that reached every node. */
export class SpreadLog {
  readonly #published = new NumberLog();
  readonly #completed = { publishedAt: new NumberLog(), took: new NumberLog() };

  published(time: Time): void {
    this.#published.push(time);
  }

  completed({ publishedAt, took }: CompletedSpread): void {
    this.#completed.publishedAt.push(publishedAt);
    this.#completed.took.push(took);
  }

  /** Versions that never arrived count as the slowest, unless they were published too late in `after` to be overdue at its end. */
  compare(before: Span | null, after: Span | null): FaultImpact["spread"] {
    const earlier = before === null ? [] : this.#times(before).filter(({ end }) => end <= before.to);
    const usual = upperQuartile(earlier, earlier.length);
    if (usual === null || after === null) return { before: usual, after: null, recovered: null };
    const judged = { from: after.from, to: after.to - usual * timeTolerance };
    let published = 0;
    for (let at = 0; at < this.#published.length; at++) if (isIn(judged, this.#published.at(at))) published++;
    const time = upperQuartile(this.#times(judged), published);
    const recovered = published === 0 ? null : time !== null && time <= usual * timeTolerance;
    return { before: usual, after: time, recovered };
  }

  #times(span: Span): { readonly took: Duration; readonly end: Time }[] {
    const times: { took: Duration; end: Time }[] = [];
    for (let at = 0; at < this.#completed.took.length; at++) {
      const [publishedAt, took] = [this.#completed.publishedAt.at(at), this.#completed.took.at(at)];
      if (isIn(span, publishedAt)) times.push({ took, end: publishedAt + took });
    }
    return times;
  }
}

function isIn({ from, to }: Span, time: Time): boolean {
  return time >= from && time < to;
}

/** Of `count` versions, of which these arrived. The median jumps between numbers of hops, and the tail of a few seconds is noise. */
function upperQuartile(arrived: readonly { readonly took: Duration }[], count: number): Duration | null {
  return count === 0 ? null : (arrived.map(({ took }) => took).sort((a, b) => a - b)[rankOf(75, count) - 1] ?? null);
}
