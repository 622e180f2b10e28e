import { sumBy } from "../../kernel/sum.ts";
import type { Duration, Time } from "../../kernel/time.ts";
import type { Span } from "../bytes/phases.ts";
import type { CompletedSpread, LackingVersion } from "../faults/spread-watch.ts";
import { NumberLog } from "../stats/number-log.ts";
import { fisherTail, type Proportion } from "../stats/significance.ts";
import { rankOf } from "../stats/statistics.ts";
import type { ActiveFault } from "./active-fault.ts";
import { type FaultImpact, timeTolerance } from "./fault-impact.ts";

/** The significance level is well below 5 %, since versions that travel together are not independent samples. */
const falseAlarms = 0.01;

/** The span from the start of a series of faults until the next fault that is judged apart, or infinity. */
interface Struck extends Span {
  /** The start of the first other fault after this one's end, or infinity if there is none. */
  readonly nextFrom: Time;
  /** Whether a fault belongs to the series. */
  readonly includes: (fault: ActiveFault) => boolean;
}

/** Logs when each version was published, and how long those took that reached every node. */
export class SpreadLog {
  readonly #lacking: LackingVersion[] = [];
  readonly #published = new NumberLog();
  readonly #completed = { publishedAt: new NumberLog(), took: new NumberLog() };

  published(time: Time): void {
    this.#published.push(time);
  }

  completed({ publishedAt, took }: CompletedSpread): void {
    this.#completed.publishedAt.push(publishedAt);
    this.#completed.took.push(took);
  }

  lacking(version: LackingVersion): void {
    this.#lacking.push(version);
  }

  /**
   * A loss counts against the faults that lay on its way. Gossip also misses a node now and then, so losses with no
   * fault on their way count only if they are significantly more than before, and began before another fault did.
   */
  compare(before: Span | null, after: Span | null, struck: Struck): FaultImpact["spread"] {
    const times = this.#compareTimes(before, after);
    // What was under way when a fault struck is that fault's loss.
    const margin = (times.before ?? 0) * timeTolerance;
    const span = { from: struck.from - margin, to: struck.to - margin };
    // Nobody needs an expired version any more, so it counts only if it was lost after the cluster had settled.
    const lost = this.#lacking.filter(({ since, isExpired }) => !isExpired || since >= (after?.from ?? struck.to));
    const own = lost.filter(({ faults }) => faults.some(struck.includes)).length;
    const inSpan = lost.filter(({ since }) => isIn(span, since));
    const unexplained = inSpan.filter(({ faults }) => faults.length === 0);
    const hits = own + (unexplained.some(({ since }) => since < struck.nextFrom) ? unexplained.length : 0);
    // Updates that another fault kept from arriving say nothing about the latency after this one.
    const hasLosses = inSpan.length > 0 || lost.some(({ since }) => after !== null && isIn(after, since));
    if (hits === 0) return hasLosses && !times.recovered ? { ...times, after: null, recovered: null } : times;
    const usual = this.#lacking.filter(({ since }) => since < span.from).length;
    const isClear =
      fisherTail(this.#shareIn({ from: 0, to: span.from }, usual), this.#shareIn(span, hits)) < falseAlarms;
    if (!isClear && own === 0) return times;
    const recovered = isClear || times.recovered === false ? false : null;
    return { ...times, recovered, incomplete: isClear ? hits : own };
  }

  #shareIn(span: Span, hits: number): Proportion {
    return { hits, count: Math.max(hits, this.#publishedIn(span)) };
  }

  #publishedIn(span: Span): number {
    return sumBy(this.#published.values(), (time) => Number(isIn(span, time)));
  }

  /**
   * Versions that never arrived count as the slowest, unless they were published too late in `after` to be overdue at
   * its end.
   */
  #compareTimes(before: Span | null, after: Span | null): FaultImpact["spread"] {
    const earlier = before === null ? [] : this.#times(before).filter(({ end }) => end <= before.to);
    const usual = upperQuartile(earlier, earlier.length);
    if (after === null) return { before: usual, after: null, recovered: null };
    if (before === null || usual === null)
      return { before: null, after: upperQuartile(this.#times(after), this.#publishedIn(after)), recovered: null };
    const limit = usual * timeTolerance;
    const late = this.#lateIn(after, limit);
    const time = upperQuartile(this.#times({ from: after.from, to: after.to - limit }), late.count);
    if (time !== null && time <= limit) return { before: usual, after: time, recovered: true };
    const isClear = fisherTail(this.#lateIn(before, limit), late) < falseAlarms;
    return { before: usual, after: time, recovered: isClear ? false : null };
  }

  /** The share of late versions, among those that had at least `limit` to spread within the span. */
  #lateIn({ from, to }: Span, limit: Duration): Proportion {
    const judged = { from, to: to - limit };
    const count = this.#publishedIn(judged);
    return { count, hits: Math.max(0, count - this.#times(judged).filter(({ took }) => took <= limit).length) };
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

/**
 * The upper quartile of the times of `count` versions, of which some `arrived`. The median jumps between numbers of
 * hops, and the tail of a few seconds is noise.
 */
function upperQuartile(arrived: readonly { readonly took: Duration }[], count: number): Duration | null {
  return count === 0 ? null : (arrived.map(({ took }) => took).sort((a, b) => a - b)[rankOf(75, count) - 1] ?? null);
}
