import { Histogram } from "./histogram.ts";
import { quantile, type Summary, summarize } from "./statistics.ts";

/** A sample of up to so many values is summarized exactly. */
export const maxExactValues = 100_000;

/**
 * Non-negative numbers to be summarized. A larger sample than `maxExactValues` becomes a histogram, so that its memory is bounded: then quantiles
 * are rounded up by less than 1/256, while count, mean, minimum and maximum stay exact.
 */
export class Sample {
  readonly #unit: number;
  #values: number[] = [];
  #histogram: Histogram | null = null;

  /** `unit` is the resolution of the histogram. A power of two keeps values exact. */
  constructor({ unit = 1 }: { readonly unit?: number } = {}) {
    this.#unit = unit;
  }

  add(value: number): void {
    if (this.#histogram !== null) {
      this.#histogram.add(value / this.#unit);
      return;
    }
    this.#values.push(value);
    if (this.#values.length > maxExactValues) this.#fold();
  }

  summary(): Summary<number> {
    if (this.#histogram === null) return summarize(this.#values);
    const { count, mean, min, p50, p90, p99, max } = this.#histogram.summary();
    const scaled = Object.entries({ mean, min, p50, p90, p99, max }).map(([name, value]) => [
      name,
      value === null ? null : value * this.#unit,
    ]);
    return { count, ...Object.fromEntries(scaled) };
  }

  /** By nearest rank; null for an empty sample. */
  quantile(percent: 50 | 90 | 99): number | null {
    if (this.#histogram === null) return quantile(Float64Array.from(this.#values).sort(), percent);
    return this.summary()[`p${percent}`];
  }

  #fold(): void {
    const histogram = new Histogram(256);
    for (const value of this.#values) histogram.add(value / this.#unit);
    this.#values = [];
    this.#histogram = histogram;
  }
}
