import { assertDefined, notNull } from "../../../kernel/assert.ts";
import { isCensored } from "../../../measure/metrics/metric-values.ts";
import { pairBySeed } from "../../../measure/stats/pair-by-seed.ts";
import { replicate } from "../../../measure/stats/statistics.ts";
import { metricByName } from "../../../scenario/metrics/catalog.ts";
import type { SweepRun } from "../../../studies/sweep/report/sweep.ts";
import type { ComparedMetric, MetricChange } from "./result.ts";

/** What a gain in another metric is mostly paid with. */
const sideEffects = [
  "membership.time",
  "dissemination.t100.p50",
  "dissemination.t100.max",
  "bytes.wire",
  "bytes.perNode.max",
  "detection.dead.max",
  "bytes.wirePerUpdate",
  "bytes.backgroundWireRate",
];

/** The objectives and the side effects of `runs`, against the `usual` runs with the same seeds. */
export function comparedMetrics(
  objectives: readonly string[],
  runs: readonly SweepRun[],
  usual: readonly SweepRun[],
): ComparedMetric[] {
  const isMeasured = (name: string) => [...runs, ...usual].some(({ metrics }) => (metrics[name] ?? null) !== null);
  const before = pairBySeed(usual, runs).map(([run]) => run);
  return [...new Set([...objectives, ...sideEffects.filter(isMeasured)])].map((name) => {
    const [now, old] = [valuesIn(runs, name), valuesIn(before, name)];
    const isExact = ![...runs, ...before].some((run) => isCensored(run, name));
    return {
      name,
      unit: assertDefined(metricByName.get(name)).unit,
      mean: now === null ? null : over(now).mean,
      missing: runs.filter(({ metrics }) => (metrics[name] ?? null) === null).length,
      censored: runs.some((run) => isCensored(run, name)),
      change: now === null || old === null || !isExact ? null : changeOf(old, now),
    };
  });
}

/** Null unless every run has a value. */
export function valuesIn(runs: readonly SweepRun[], name: string): number[] | null {
  const values = runs.flatMap(({ metrics }) => metrics[name] ?? []);
  return values.length > 0 && values.length === runs.length ? values : null;
}

function over(values: readonly number[]) {
  return notNull(replicate(values.map((value, seed) => ({ seed, value }))));
}

/** The relative interval is of the ratio of the means, by the delta method. */
function changeOf(old: readonly number[], now: readonly number[]): MetricChange {
  const differences = now.map((value, index) => value - assertDefined(old[index]));
  const { mean, interval } = over(differences);
  const base = over(old).mean;
  if (base <= 0) return { mean, interval, relative: null, relativeInterval: null };
  const relative = mean / base;
  const errors = differences.map(
    (difference, index) => relative + (difference - relative * assertDefined(old[index])) / base,
  );
  return { mean, interval, relative, relativeInterval: over(errors).interval };
}
