import type { Duration } from "../../kernel/time.ts";
import type { DetectionMeasurement } from "../measurements.ts";
import { Histogram } from "../stats/histogram.ts";

/** The time that each observer took to notice each outage, in constant memory, unless the observer died first. */
export class Notices {
  readonly #delays = new Histogram(128);
  #missed = 0;
  #longestMiss = 0;

  add(delay: Duration): void {
    this.#delays.add(delay);
  }

  /** Counts the observers that had not noticed an outage when, after `waited`, the node came back or the run ended. */
  miss(observers: number, waited: Duration): void {
    this.#missed += observers;
    if (observers > 0) this.#longestMiss = Math.max(this.#longestMiss, waited);
  }

  measurement(): Pick<DetectionMeasurement, "noticed"> {
    const { count, max } = this.#delays.summary();
    if (max === null) return this.#missed === 0 ? {} : { noticed: [{ time: this.#longestMiss, share: 0 }] };
    const reached = count / (count + this.#missed);
    const steps = this.#delays.cumulative();
    const noticed = steps.map(({ bound, share }) => ({ time: Math.min(max, bound - 1), share: share * reached }));
    return { noticed: this.#longestMiss > max ? [...noticed, { time: this.#longestMiss, share: reached }] : noticed };
  }
}
