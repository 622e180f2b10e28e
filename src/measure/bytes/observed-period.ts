import { sum, sumBy } from "../../kernel/sum.ts";
import type { Duration, Time } from "../../kernel/time.ts";
import type { Span } from "./phases.ts";

/** Traffic repeats after a time if windows of that length deviate from their mean by at most this share, on average. */
const maxDeviation = 0.075;
/** The deviation below which the usual window is kept, since a better fit is not worth a shorter measurement. */
const negligibleDeviation = 0.02;
/** The most positions that are tried for each window, since the search is otherwise quadratic in the bins. */
const maxPositions = 256;

/** The bytes sent in a span, which reveal the periods of the user's code, since that code declares none. */
export class ObservedTraffic {
  readonly #bin: Duration;
  /** The running total of the bytes before each bin, and after the last. */
  readonly #before = [0];

  constructor({ from, to }: Span, bin: Duration, bytesBetween: (from: Time, to: Time) => number) {
    this.#bin = bin;
    for (let time = from, total = 0; time < to; time += bin) {
      total += bytesBetween(time, time + bin);
      this.#before.push(total);
    }
  }

  /** A period of the traffic that fits into the span twice, or null unless it fits far better than `usual`. */
  periodBetterThan(usual: Duration): Duration | null {
    const ofUsual = this.#deviation(usual);
    if (ofUsual <= negligibleDeviation) return null;
    const bins = this.#before.length - 1;
    let least = Math.min(maxDeviation, ofUsual / 2);
    let best: Duration | null = null;
    // Every shorter period has a multiple in this range.
    for (let width = Math.floor(bins / 2); width > bins / 4; width--) {
      const deviation = this.#deviation(width * this.#bin);
      if (deviation < least) [least, best] = [deviation, width * this.#bin];
    }
    return best;
  }

  /** The fewest and the most bytes in a window of this length; null if it hardly matters where the window lies. */
  extremes(length: Duration): [least: number, most: number] | null {
    const windows = this.#windows(length);
    return this.#deviation(length) > maxDeviation ? [Math.min(...windows), Math.max(...windows)] : null;
  }

  /** The bytes in a window of this length, as it slides over the span. */
  #windows(length: Duration): number[] {
    const width = Math.max(1, Math.floor(length / this.#bin));
    const positions = this.#before.length - width;
    const count = Math.min(positions, maxPositions);
    return Array.from({ length: count }, (_, index) => {
      const at = Math.floor((index * positions) / count);
      return (this.#before[at + width] ?? 0) - (this.#before[at] ?? 0);
    });
  }

  #deviation(length: Duration): number {
    const windows = this.#windows(length);
    const total = sum(windows);
    return total === 0 ? 0 : sumBy(windows, (bytes) => Math.abs(bytes - total / windows.length)) / total;
  }
}
