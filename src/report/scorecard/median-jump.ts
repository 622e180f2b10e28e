// The median update time jumps between modes. Runs since 0.7.0 have the interquartile mean, which does not; only older
// baselines and reports need `isMedianJump`.

import { mean, meanBy } from "../../kernel/sum.ts";
import { isCensored, type RunMetrics } from "../../measure/metrics/metric-values.ts";
import { marginOfError } from "../../measure/stats/statistics.ts";
import { kindIn, ofAllKinds } from "../../scenario/metrics/by-key.ts";
import { traitsOf } from "../../scenario/metrics/catalog.ts";

type Pairs = readonly (readonly [before: RunMetrics, after: RunMetrics])[];

export const medianMetric = "dissemination.t99.p50";
export const iqmMetric = "dissemination.t99.iqm";

/** False if any run is from before 0.7.0. */
export function hasIqm(runs: readonly RunMetrics[]): boolean {
  return runs.every(({ metrics }) => metrics[iqmMetric] !== undefined);
}

/** For the median update time, the interquartile mean of the same keys; null for any other metric. */
export function iqmOf(name: string): string | null {
  return ofAllKinds(name) === medianMetric ? iqmMetric + name.slice(medianMetric.length) : null;
}

/** As a share of the median's shift. Delaying half of the updates would move the mean by twice this much. */
const negligibleShare = 0.25;

/**
 * Whether the median update time has only crossed a gap between two modes. With two equal regions, half of the updates
 * may need one more long hop than the others, and a single update then decides which of the two times is the median.
 * More seeds do not average this out, but unlike a slowdown it leaves the mean and the tail where they were.
 * So can a slowdown of most updates that speeds up the others, so some seed must also have stayed in its mode.
 */
export function isMedianJump(name: string, pairs: Pairs, threshold: number): boolean {
  const { distribution, statistic, reach } = traitsOf(name);
  if (statistic !== "p50" || reach === undefined || hasIqm(pairs.flat())) return false;
  const kind = kindIn(name);
  const [median, average, tail] = ["p50", "mean", "p99"].map((one) =>
    shiftOf(`${distribution}.${one}${kind ? `.${kind.pattern}` : ""}`, pairs),
  );
  if (!median || !average || !tail) return false;
  const negligible = negligibleShare * median.size;
  return (
    median.smallest < negligible &&
    [average, tail].every(({ size, from }) => size <= threshold * from) &&
    average.size + average.margin < negligible
  );
}

/** How far a metric's mean over the seeds has moved, in either direction. */
interface Shift {
  readonly from: number;
  readonly size: number;
  readonly margin: number;
  /** In the seed that moved least. */
  readonly smallest: number;
}

/** Null unless every run has an exact value. */
function shiftOf(name: string, pairs: Pairs): Shift | null {
  const timeOf = (run: RunMetrics): number => (isCensored(run, name) ? null : run.metrics[name]) ?? Number.NaN;
  const changes = pairs.map(([before, after]) => timeOf(after) - timeOf(before));
  if (changes.length === 0 || !changes.every(Number.isFinite)) return null;
  return {
    from: meanBy(pairs, ([before]) => timeOf(before)),
    size: Math.abs(mean(changes)),
    margin: marginOfError(changes),
    smallest: changes.reduce((least, change) => Math.min(least, Math.abs(change)), Infinity),
  };
}
