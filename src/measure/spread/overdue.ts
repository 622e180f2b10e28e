import { type Duration, second, type Time } from "../../kernel/time.ts";
import type { PathBound } from "../bound.ts";
import type { Reach } from "../reach.ts";
import type { SpreadVersion } from "./version.ts";

/** Time for a node to connect, and for a few retransmissions. */
export const leastPatience: Duration = second;
/** So many times the shortest path covers the hops and round trips of a healthy overlay. */
const detour = 8;
/** In a healthy run, hardly any version is this many times slower than all the others. */
export const margin = 2;

/**
 * Tells the versions that are overdue at the end of a run from those that are merely under way. What is usual is
 * learned from versions that no fault can have held up: those that were complete before the first fault, and those
 * published since the last one began or ended.
 */
export class Patience {
  readonly #bound: PathBound;
  #lastFault: Time = 0;
  #slowestBeforeFaults: Duration | null = null;
  #slowestSince: Duration = 0;

  constructor(bound: PathBound) {
    this.#bound = bound;
  }

  faultChanged(time: Time): void {
    this.#slowestBeforeFaults ??= this.#slowestSince;
    this.#slowestSince = 0;
    this.#lastFault = time;
  }

  completed(publishedAt: Time, took: Duration): void {
    if (publishedAt >= this.#lastFault && took > this.#slowestSince) this.#slowestSince = took;
  }

  /** Whether a version is overdue at a live node that has lacked it for `waited` when the run ends. */
  isOverdue({ origin }: SpreadVersion, node: number, waited: Duration, reach: Reach): boolean {
    const isSeparated = reach.separates(origin, node);
    if (isSeparated && reach.isCut) return waited > 0;
    if (waited <= leastPatience + detour * this.#bound(origin, node)) return false;
    return isSeparated || waited > margin * Math.max(this.#slowestBeforeFaults ?? 0, this.#slowestSince);
  }
}
