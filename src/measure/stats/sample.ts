import { assertDefined, notNull } from "../../kernel/assert.ts";
import { type Statistic, statistics } from "../../scenario/metrics/metric.ts";
import { Histogram } from "./histogram.ts";
import { interquartileMean, type Observation, rankOf, type Summary, summarize } from "./statistics.ts";

/** A sample of up to this many values is summarized exactly. */
export const maxExactValues = 100_000;

/**
 * Non-negative numbers to be summarized. A larger sample than `maxExactValues` becomes a histogram, so that its memory
 * is bounded: then quantiles and the interquartile mean are rounded up by at most 1/256, while count, mean, minimum
 * and maximum stay exact.
 */
export class Sample {
  readonly #unit: number;
  #values: number[] = [];
  #histogram: Histogram | null = null;
  readonly #censored: number[] = [];
  readonly #underWay: number[] = [];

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

  /** Adds a value of which only a lower bound is known. It may be infinite, so it ranks above all known values. */
  addCensored(least: number): void {
    this.#censored.push(least);
  }

  /** Adds a lower bound on a value that shows no sign of being unusual. `summary` leaves it out. */
  addUnderWay(least: number): void {
    this.#underWay.push(least);
  }

  /** Summarizes the sample. With censored values, the mean, the maximum and any quantile on one are lower bounds. */
  summary(): Summary<number> {
    const least = this.#summaryWith(this.#censored);
    if (this.#censored.length === 0) return least;
    const known = least.count - this.#censored.length;
    const censored = new Set<Statistic>(statistics);
    const quantiles = { p50: 0, p90: 0, p99: 0 };
    let lower = 0;
    for (const percent of [50, 90, 99] as const) {
      const name = `p${percent}` as const;
      const rank = rankOf(percent, least.count);
      if (rank <= known) censored.delete(name);
      lower = rank <= known ? this.#atRank(rank) : Math.max(lower, notNull(least[name]));
      quantiles[name] = lower;
    }
    return { ...least, ...quantiles, censored: [...censored] };
  }

  /** Summarizes the sample with each unknown value at its lower bound. */
  leastSummary(): Summary<number> {
    return this.#summaryWith([...this.#censored, ...this.#underWay]);
  }

  /** The interquartile mean, a lower bound if more than a quarter of the values are censored; null without values. */
  interquartileMean(): Observation | null {
    const count = this.#decided();
    if (count === 0) return null;
    if (4 * this.#censored.length <= count) return { value: interquartileMean(this.#cumulativeWith([]), count) };
    return { value: interquartileMean(this.#cumulativeWith(this.#censored), count), censored: true };
  }

  /** The interquartile mean with each unknown value at its lower bound. */
  leastInterquartileMean(): Observation | null {
    const count = this.#decided() + this.#underWay.length;
    const cumulative = this.#cumulativeWith([...this.#censored, ...this.#underWay]);
    return count === 0 ? null : { value: interquartileMean(cumulative, count) };
  }

  counts(): SampleCounts {
    return { cumulative: this.#cumulativeWith([]), decided: this.#decided(), underWay: this.#underWay };
  }

  /** A nearest-rank quantile, or null for an empty sample. */
  quantile(percent: 50 | 90 | 99): number | null {
    return this.summary()[`p${percent}`];
  }

  #decided(): number {
    return (this.#histogram?.total ?? this.#values.length) + this.#censored.length;
  }

  /** A copy of the histogram with `more` added, or null while the values are still kept exactly. */
  #histogramWith(more: readonly number[]): Histogram | null {
    const histogram = this.#histogram?.copy() ?? null;
    for (const value of more) histogram?.add(value / this.#unit);
    return histogram;
  }

  #cumulativeWith(more: readonly number[]): SampleCounts["cumulative"] {
    const histogram = this.#histogramWith(more);
    if (histogram === null)
      return Array.from(new Float64Array(this.#values.concat(more)).sort(), (value, index) => [value, index + 1]);
    return histogram.cumulative().map(({ bound, share }) => [bound * this.#unit, Math.round(share * histogram.total)]);
  }

  #summaryWith(more: readonly number[]): Summary<number> {
    const histogram = this.#histogramWith(more);
    if (histogram === null) return summarize(this.#values.concat(more));
    const summary = histogram.summary();
    const scaled = (["min", ...statistics] as const).map((name) => [name, notNull(summary[name]) * this.#unit]);
    return { ...summary, ...Object.fromEntries(scaled) };
  }

  /** The known value at a rank that counts from 1. */
  #atRank(rank: number): number {
    if (this.#histogram !== null) return this.#histogram.atRank(rank) * this.#unit;
    return assertDefined(Float64Array.from(this.#values).sort()[rank - 1]);
  }

  #fold(): void {
    const histogram = new Histogram(256);
    for (const value of this.#values) histogram.add(value / this.#unit);
    this.#values = [];
    this.#histogram = histogram;
  }
}

/** A sample as plain data, for `countWithin`. */
export interface SampleCounts {
  /** Ascending values, each with the number of known values up to it. */
  readonly cumulative: readonly (readonly [value: number, count: number])[];
  /** The number of known and censored values. */
  readonly decided: number;
  readonly underWay: readonly number[];
}

/**
 * How many values are at most `limit`, of those that can be judged. A censored one is above any limit, one under way
 * only once it has passed it.
 */
export function countWithin(
  { cumulative, decided, underWay }: SampleCounts,
  limit: number,
): { readonly within: number; readonly count: number } {
  return {
    within: cumulative.findLast(([value]) => value <= limit)?.[1] ?? 0,
    count: decided + underWay.filter((least) => least > limit).length,
  };
}
