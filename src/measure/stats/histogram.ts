import { assertDefined } from "../../kernel/assert.ts";
import { rankOf, type Summary, summarize } from "./statistics.ts";

/**
 * Counts of non-negative whole numbers in bins that grow with the value (the scheme of HdrHistogram): by default 32 to
 * each power of two, so that a bin's bounds differ by at most 1/32. Takes the same memory however much is counted.
 */
export class Histogram {
  readonly #binsPerOctave: number;
  readonly #counts: number[] = [];
  #total = 0;
  #sum = 0;
  #min = Number.POSITIVE_INFINITY;
  #max = 0;

  constructor(binsPerOctave = 32) {
    this.#binsPerOctave = binsPerOctave;
  }

  get total(): number {
    return this.#total;
  }

  add(value: number, times = 1): void {
    const bin = this.#binOf(value);
    while (this.#counts.length <= bin) this.#counts.push(0);
    this.#counts[bin] = (this.#counts[bin] ?? 0) + times;
    this.#total += times;
    this.#sum += times * value;
    if (value < this.#min) this.#min = value;
    if (value > this.#max) this.#max = value;
  }

  /** Summarizes the values. Each quantile is rounded up to the top of its bin, or the maximum; the rest is exact. */
  summary(): Summary<number> {
    const count = this.#total;
    if (count === 0) return summarize([]);
    const rank = (percent: number) => this.atRank(rankOf(percent, count));
    return {
      count,
      mean: this.#sum / count,
      min: this.#min,
      p50: rank(50),
      p90: rank(90),
      p99: rank(99),
      max: this.#max,
    };
  }

  /** The value at a 1-based rank, rounded up like a quantile. */
  atRank(rank: number): number {
    let sum = 0;
    const bin = this.#counts.findIndex((count) => {
      sum += count;
      return sum >= rank;
    });
    return Math.min(this.#max, this.#lowerBound(bin + 1) - 1);
  }

  copy(): Histogram {
    const copy = new Histogram(this.#binsPerOctave);
    copy.#counts.push(...this.#counts);
    copy.#total = this.#total;
    copy.#sum = this.#sum;
    copy.#min = this.#min;
    copy.#max = this.#max;
    return copy;
  }

  /** The exclusive upper bound of each bin that is not empty, with the share of all values below that bound. */
  cumulative(): { bound: number; share: number }[] {
    const points: { bound: number; share: number }[] = [];
    let sum = 0;
    for (const [bin, count] of this.#counts.entries()) {
      if (count === 0) continue;
      sum += count;
      points.push({ bound: this.#lowerBound(bin + 1), share: sum / this.#total });
    }
    return points;
  }

  /** Small values have bins of their own. A larger value's bin is its octave and the bits after its leading one. */
  #binOf(value: number): number {
    const octave = exponent(value / this.#binsPerOctave);
    return octave * this.#binsPerOctave + Math.floor(value / assertDefined(powers[octave]));
  }

  #lowerBound(bin: number): number {
    if (bin < 2 * this.#binsPerOctave) return bin;
    const octave = Math.floor(bin / this.#binsPerOctave) - 1;
    return (this.#binsPerOctave + (bin % this.#binsPerOctave)) * assertDefined(powers[octave]);
  }
}

/** The powers of two up to 2^63, built by doubling so that they are exact on every engine. */
const powers = [1];
while (powers.length < 64) powers.push(2 * assertDefined(powers.at(-1)));

/** The base-2 logarithm of a value below 2^64, rounded down; 0 for a value below 1. */
function exponent(value: number): number {
  if (value < 1) return 0;
  return value < 4294967296 ? 31 - Math.clz32(value) : 63 - Math.clz32(value / 4294967296);
}
