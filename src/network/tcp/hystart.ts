import { type Duration, millisecond, type Time } from "../../kernel/time.ts";
import { fullSegment } from "./overhead.ts";

/** hystart_low_window. */
const minWindow = 16 * fullSegment;
/** Linux decides after eight acknowledgements (HYSTART_MIN_SAMPLES), and the window grows meanwhile. */
const growthWhileSampling = 8 * fullSegment;
/** The bounds on the rise of the round trip that counts as queueing (HYSTART_DELAY_MIN and HYSTART_DELAY_MAX). */
const minRise: Duration = 4 * millisecond;
const maxRise: Duration = 16 * millisecond;

/** Ends slow start when a queue builds up, before it overflows. It times one segment in each round trip. */
export class HyStart {
  #minRoundTrip: Duration = Number.POSITIVE_INFINITY;
  /** Where the timed segment ends; 0 while there is none. */
  #offset = 0;
  #sentAt: Time = 0;

  departed(now: Time, offset: number): void {
    if (this.#offset > 0) return;
    this.#offset = offset;
    this.#sentAt = now;
  }

  /** All up to `offset` was acknowledged at `time`. Returns the window at which slow start ends, or Infinity. */
  acknowledged(time: Time, offset: number, window: number): number {
    if (this.#offset === 0 || offset < this.#offset) return Number.POSITIVE_INFINITY;
    const roundTrip = time - this.#sentAt;
    this.#offset = 0;
    this.#minRoundTrip = Math.min(this.#minRoundTrip, roundTrip);
    const rise = Math.min(Math.max(this.#minRoundTrip / 8, minRise), maxRise);
    const isQueueing = window >= minWindow && roundTrip > this.#minRoundTrip + rise;
    return isQueueing ? window + growthWhileSampling : Number.POSITIVE_INFINITY;
  }
}
