import { assertDefined } from "../kernel/assert.ts";
import { type Statistic, statistics } from "../scenario/metrics/metric.ts";
import { Histogram } from "./histogram.ts";
import { rankOf, type Summary, summarize } from "./statistics.ts";

/** A sample of up to so many values is summarized exactly. */
export const maxExactValues = 100_000;

/**
 * Non-negative numbers to be summarized. A larger sample than `maxExactValues` becomes a histogram, so that its memory
 * is bounded: then quantiles are rounded up by less than 1/256, while count, mean, minimum and maximum stay exact.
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

  /** A value that is at least this. It may be infinite, so it ranks above all values that are known. */
  addCensored(least: number): void {
    this.#censored.push(least);
  }

  /** A value that is at least this, with no sign that it will be unusual. Only `leastSummary` has it. */
  addUnderWay(least: number): void {
    this.#underWay.push(least);
  }

  /** With censored values, the mean, the maximum and each quantile that falls on one are lower bounds. */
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
      lower = rank <= known ? this.#atRank(rank) : Math.max(lower, assertDefined(least[name] ?? undefined));
      quantiles[name] = lower;
    }
    return { ...least, ...quantiles, censored: [...censored] };
  }

  /** Summarizes the sample with each unknown value at its lower bound. */
  leastSummary(): Summary<number> {
    return this.#summaryWith([...this.#censored, ...this.#underWay]);
  }

  counts(): SampleCounts {
    const histogram = this.#histogram;
    const steps = histogram
      ?.cumulative()
      .map(({ bound, share }) => [bound * this.#unit, Math.round(share * histogram.total)] as const);
    return {
      cumulative: steps ?? this.#values.toSorted((a, b) => a - b).map((value, index) => [value, index + 1]),
      decided: (histogram?.total ?? this.#values.length) + this.#censored.length,
      underWay: this.#underWay,
    };
  }

  /** By nearest rank; null for an empty sample. */
  quantile(percent: 50 | 90 | 99): number | null {
    return this.summary()[`p${percent}`];
  }

  #summaryWith(more: readonly number[]): Summary<number> {
    if (this.#histogram === null) return summarize(this.#values.concat(more));
    const histogram = this.#histogram.copy();
    for (const value of more) histogram.add(value / this.#unit);
    const { count, mean, min, p50, p90, p99, max } = histogram.summary();
    const scaled = (value: number | null) => (value === null ? null : value * this.#unit);
    return {
      count,
      mean: scaled(mean),
      min: scaled(min),
      p50: scaled(p50),
      p90: scaled(p90),
      p99: scaled(p99),
      max: scaled(max),
    };
  }

  /** Among the known values, from 1. */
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
  /** Known and censored values. */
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
