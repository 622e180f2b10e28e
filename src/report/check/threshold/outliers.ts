import { isCensored } from "../../../measure/metrics/metric-values.ts";
import { ofAllKinds } from "../../../scenario/metrics/by-key.ts";
import { traitsOf } from "../../../scenario/metrics/catalog.ts";
import { losesLittle } from "../../health/chance-loss.ts";
import type { RecordedMetric } from "../../metric-named.ts";
import type { RecordedRun } from "../../run/record.ts";
import { finiteValue, isUnfinished, signOf } from "../../scorecard/rule.ts";
import { iqmMetric } from "../../scorecard/typical-time.ts";

type Runs = readonly RecordedRun[];

/** A seed far outside everything that the baseline saw. */
export interface Outlier {
  readonly seed: number;
  /** The seed's value, or null if what the metric waits for never happened. */
  readonly value: number | null;
  readonly isCensored: boolean;
  /** The value of the baseline's worst seed. */
  readonly worstRecorded: number;
}

/** Finds the seeds far beyond the baseline, since a regression in a few seeds hardly moves the mean. */
export function outliersOf(metric: RecordedMetric, threshold: number, before: Runs, after: Runs): Outlier[] {
  const { name } = metric;
  // Nothing is worse than a seed that never finished.
  if (before.some((run) => isUnfinished(run, name))) return [];
  const sign = signOf(metric);
  const recorded = valuesOf(before, name).map((value) => sign * value);
  const limit = limitOf(metric, threshold, recorded, before, after);
  return after
    .filter((run) => isUnfinished(run, name) || sign * (finiteValue(run, name) ?? 0) > limit)
    .map((run) => ({
      seed: run.seed,
      value: finiteValue(run, name),
      isCensored: isCensored(run, name),
      worstRecorded: sign * highestOf(recorded),
    }));
}

/** `recorded`: the baseline's values, signed so that higher is worse. */
function limitOf(
  { name, unit, worse }: RecordedMetric,
  threshold: number,
  recorded: readonly number[],
  before: Runs,
  after: Runs,
): number {
  const best = recorded.reduce((a, b) => Math.min(a, b), Infinity);
  const worst = highestOf(recorded);
  const beyond = (end: number, share: number) => end + Math.max(Math.max(share, threshold) * Math.abs(end), end - best);
  // A share is far off long before it has halved, unless one unlucky node is all that a run of few updates missed.
  const isBadLuck = name === "dissemination.delivered" && losesLittle(after);
  if (worse === "lower" && unit === "share" && !isBadLuck) return beyond(worst, 0);
  // A count of rare events varies by about its square root.
  if (unit === "count") return beyond(worst, 0.5) + 5 * Math.sqrt(Math.abs(worst) + 1);
  if (unit !== "ns") return beyond(worst, 0.5);
  // Times jump by whole retry intervals, to modes that no recorded seed may have met. A median's modes do show in its
  // single samples; other times have no safe limit.
  const slowest = highestOf(valuesOf(before, maximumOf(name)));
  return slowest > worst ? beyond(slowest, 0.5) : Number.POSITIVE_INFINITY;
}

function highestOf(values: readonly number[]): number {
  return values.reduce((a, b) => Math.max(a, b), -Infinity);
}

/** The metric that bounds a median or interquartile mean: the maximum over all keys. Others just lose their kind. */
export function maximumOf(name: string): string {
  const { distribution, statistic } = traitsOf(name);
  return statistic === "p50" || ofAllKinds(name) === iqmMetric ? `${distribution}.max` : ofAllKinds(name);
}

export function valuesOf(runs: Runs, name: string): number[] {
  return runs.map((run) => finiteValue(run, name)).filter((value) => value !== null);
}
