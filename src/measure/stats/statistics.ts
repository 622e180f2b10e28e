import { sampleVariance, sum, sumBy } from "../../kernel/sum.ts";
import type { Statistic } from "../../scenario/metrics/metric.ts";

/** Order statistics of a sample, all null for an empty one. Quantiles are nearest-rank: values that occurred. */
export interface Summary<T extends number> {
  readonly count: number;
  readonly mean: number | null;
  readonly min: T | null;
  readonly p50: T | null;
  readonly p90: T | null;
  readonly p99: T | null;
  readonly max: T | null;
  /** The statistics that are only lower bounds, because they depend on a censored value. Absent if there are none. */
  readonly censored?: readonly Statistic[];
}

/** A value, or with `censored` a lower bound of it. */
export interface Observation {
  readonly value: number;
  readonly censored?: boolean;
}

/**
 * Nearest-rank quantile of a sample in which censored observations rank above all others, since what they wait for may
 * never happen. If it falls on one, the result is a lower bound. Null for an empty sample, and for a rank among the
 * `missing` observations, which rank last of all.
 */
export function observedQuantile(sample: readonly Observation[], percent: number, missing = 0): Observation | null {
  const ascending = (some: readonly Observation[]) => Float64Array.from(some, ({ value }) => value).sort();
  const index = rankOf(percent, sample.length + missing) - 1;
  const exact = ascending(sample.filter(({ censored }) => censored !== true))[index];
  if (exact !== undefined) return { value: exact };
  const value = ascending(sample)[index];
  return value === undefined ? null : { value, censored: true };
}

/**
 * Nearest-rank quantile: the lowest value that is not below `percent` % of the sample. It always
 * occurred; of an even number of values the median is the lower of the two in the middle. Null for an empty sample.
 */
export function quantile<T>(ascending: ArrayLike<T>, percent: number): T | null {
  return ascending[rankOf(percent, ascending.length) - 1] ?? null;
}

/** The rank of a percentile, counting from 1. It multiplies whole numbers first, to avoid rounding errors. */
export function rankOf(percent: number, count: number): number {
  return Math.max(1, Math.ceil((percent * count) / 100));
}

/** The ratio of `part` to `whole`, or null if either is missing or the whole is 0. */
export function ratioOf(part: number | undefined, whole: number | undefined): number | null {
  return part === undefined || whole === undefined || whole === 0 ? null : part / whole;
}

export function median(values: Iterable<number>): number | null {
  return quantile(Float64Array.from(values).sort(), 50);
}

/**
 * The mean of the middle half of `count` values. Unlike the median, it moves little when one value crosses a gap
 * between two modes. A value on a quartile counts in part. `cumulative` has ascending values, each with the number of
 * values up to it, and may omit the top quarter.
 */
export function interquartileMean(
  cumulative: readonly (readonly [value: number, count: number])[],
  count: number,
): number {
  const withinMiddle = (rank: number) => Math.min(Math.max(rank, 0.25 * count), 0.75 * count);
  const total = sumBy(
    cumulative.entries(),
    ([index, [value, upTo]]) => value * (withinMiddle(upTo) - withinMiddle(cumulative[index - 1]?.[1] ?? 0)),
  );
  return total / (0.5 * count);
}

export function summarize<T extends number>(sample: Iterable<T>): Summary<T> {
  const sorted = new Float64Array(sample).sort();
  const count = sorted.length;
  if (count === 0) return { count, mean: null, min: null, p50: null, p90: null, p99: null, max: null };
  const at = (percent: number) => quantile(sorted, percent) as T;
  return { count, mean: sum(sorted) / count, min: at(0), p50: at(50), p90: at(90), p99: at(99), max: at(100) };
}

/** Summarizes a large sample with few different values, given as how often each occurs. */
export function summarizeTally(tally: ReadonlyMap<number, { readonly count: number }>): Summary<number> {
  const ascending = [...tally].sort(([a], [b]) => a - b);
  const count = sumBy(ascending, ([, times]) => times.count);
  if (count === 0) return summarize([]);
  const sum = sumBy(ascending, ([value, times]) => value * times.count);
  const at = (percent: number) => {
    let left = rankOf(percent, count);
    for (const [value, times] of ascending) {
      left -= times.count;
      if (left <= 0) return value;
    }
    return null;
  };
  return { count, mean: sum / count, min: at(0), p50: at(50), p90: at(90), p99: at(99), max: at(100) };
}

/** The fewest seeds for a useful confidence interval. With two, it is 13 times as wide as their difference. */
export const minSeedsForInterval = 5;

/** A metric's statistics over the runs that have a value. */
export interface Replicated {
  readonly count: number;
  readonly mean: number;
  /** The median, in which a run without a value ranks worst; null if the median falls on such a run. */
  readonly median: number | null;
  /** The 95 % confidence interval of the mean (Student's t); null for fewer than two values or a censored mean. */
  readonly interval: readonly [number, number] | null;
  /** The run with the worst value, or the first of them if several tie. */
  readonly worst: { readonly seed: number; readonly value: number };
  /** The statistics that are only lower bounds, because a run's value is censored. Absent if there are none. */
  readonly censored?: readonly ("mean" | "median" | "worst")[];
}

/** Summarizes a metric over runs, or returns null without any. `missing` counts the further runs that have no value. */
export function replicate(
  runs: readonly (Observation & { readonly seed: number })[],
  { worse = "higher", missing = 0 }: { readonly worse?: "higher" | "lower"; readonly missing?: number } = {},
): Replicated | null {
  if (runs.length === 0) return null;
  const values = runs.map((run) => run.value).sort((a, b) => a - b);
  const count = values.length;
  const mean = sum(values) / count;
  const absent = new Array<null>(missing).fill(null);
  const middle = observedQuantile(runs, 50, missing);
  const median = worse === "lower" ? quantile([...absent, ...values], 50) : (middle?.value ?? null);
  const half = marginOfError(values);
  const { seed, value } = runs.reduce((a, b) => ((worse === "lower" ? b.value < a.value : b.value > a.value) ? b : a));
  const worst = { seed, value };
  if (!runs.some(({ censored }) => censored)) {
    return { count, mean, median, interval: count < 2 ? null : [mean - half, mean + half], worst };
  }
  const censored = middle?.censored ? (["mean", "median", "worst"] as const) : (["mean", "worst"] as const);
  return { count, mean, median, interval: null, worst, censored };
}

/** Half the width of the confidence interval of a mean, by default at 95 %; infinite for fewer than two values. */
export function marginOfError(sample: readonly number[], criticalValue = studentT975): number {
  const { length } = sample;
  if (length < 2) return Number.POSITIVE_INFINITY;
  return (criticalValue(length - 1) * Math.sqrt(sampleVariance(sample))) / Math.sqrt(length);
}

/**
 * The 97.5 % quantile of Student's t, from a table up to 30 degrees of freedom and then by the Cornish-Fisher
 * expansion, off by less than 0.0001. It uses only basic arithmetic, so every machine gets the same bits.
 */
export function studentT975(freedom: number): number {
  const z = 1.959964;
  const cube = z * z * z;
  const second = 5 * cube * z * z + 16 * cube + 3 * z;
  return studentTable[freedom - 1] ?? z + (cube + z) / (4 * freedom) + second / (96 * freedom * freedom);
}

const studentTable = [
  12.706, 4.303, 3.182, 2.776, 2.571, 2.447, 2.365, 2.306, 2.262, 2.228, 2.201, 2.179, 2.16, 2.145, 2.131, 2.12, 2.11,
  2.101, 2.093, 2.086, 2.08, 2.074, 2.069, 2.064, 2.06, 2.056, 2.052, 2.048, 2.045, 2.042,
];
