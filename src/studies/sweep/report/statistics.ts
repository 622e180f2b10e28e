import { assertDefined } from "../../../kernel/assert.ts";
import { isCensored } from "../../../measure/metric-values.ts";
import { quantile } from "../../../measure/statistics.ts";
import { type Delivery, deliveryOf, lossesAmong } from "../../../report/compare/delivery-gap.ts";
import { keyMetrics } from "../../../report/run/key-metrics.ts";
import { type Replication, replicationOf } from "../../../report/run/report.ts";
import { type Metric, type MetricName, metricsNamed } from "../../../scenario/metrics/catalog.ts";
import type { PointLevels } from "../../../scenario/sweep/sweep.ts";
import { measuredIn, type PointVerdict, type SweepResult, type SweepRun, shownMetrics } from "./sweep.ts";

/**
 * A sweep with the statistics of its points. The runs themselves are not in it, of each but the values of the metrics.
 */
export interface SweepStatistics {
  readonly sweep: SweepResult;
  /** The metrics that the sweep draws, then the other key metrics. */
  readonly metrics: readonly Metric<MetricName>[];
  /** The statistics of each point, indexed by its number. */
  readonly points: readonly PointStatistics[];
}

export interface PointStatistics {
  readonly point: number;
  readonly levels: PointLevels;
  /** The seeds of the runs that finished. */
  readonly seeds: readonly number[];
  /** For each metric, by name. */
  readonly metrics: ReadonlyMap<MetricName, MetricStatistics>;
  /** The delivery metrics of each finished run. */
  readonly delivery: Delivery;
  /** What it lost and another point of the sweep did not; null for nothing. */
  readonly loss: string | null;
  /** On the scenario's expectations; none without any, or without a finished run. */
  readonly verdicts: readonly PointVerdict[];
}

/** A metric over the finished runs of a point: the statistics are over those that have a value. */
export interface MetricStatistics extends Replication {
  /**
   * What 95 % of the values are no worse than; nearest rank, so a value that occurred. Null when no run has a value.
   */
  readonly p95: number | null;
  readonly values: readonly SeedValue[];
  /** False where the point's protocol lacks the metric. */
  readonly isMeasured: boolean;
}

export interface SeedValue {
  readonly seed: number;
  readonly value: number;
  /** Whether the value is only a lower bound. */
  readonly censored: boolean;
}

/** A point's statistics for one of the requested metrics. */
export function metricAt(point: PointStatistics | undefined, name: MetricName): MetricStatistics {
  return assertDefined(point?.metrics.get(name));
}

/** Reads every point once. */
export function sweepStatistics(sweep: SweepResult): SweepStatistics {
  const usual = new Set<string>([...keyMetrics, ...unlisted]);
  const list = metricsNamed([
    ...shownMetrics(sweep),
    ...measuredIn(sweep)
      .map(({ name }) => name)
      .filter((name) => usual.has(name)),
  ]).sort((a, b) => rankIn(sweep.metrics, a.name) - rankIn(sweep.metrics, b.name));
  const failed = new Set(sweep.failed.map(({ point }) => point));
  const points = sweep.points.map((levels, point) => {
    const runs = sweep.runsOf(point);
    const task = levels.filter((_, axis) => sweep.axes[axis]?.paths.some((path) => taskFields.test(path))).join();
    const verdicts = runs.length === 0 || sweep.expect === undefined ? [] : sweep.expect.judge(point, runs);
    return {
      point,
      levels,
      seeds: runs.map(({ seed }) => seed),
      metrics: new Map(list.map((metric) => [metric.name, metricStatistics(runs, metric)])),
      delivery: runs.map((run) => ({ ...deliveryOf(run), task })),
      verdicts: failed.has(point) && sweep.expect !== undefined ? [failedRun, ...verdicts] : verdicts,
    };
  });
  const losses = lossesAmong(points.map(({ delivery }) => delivery));
  return { sweep, metrics: list, points: points.map((point, index) => ({ ...point, loss: losses[index] ?? null })) };
}

/** Fields that change what a scenario asks of its cluster. An application and its settings are part of the answer. */
const taskFields =
  /^(?:faults|duration|measure|cluster\.(?:nodes|groups|scale)|workload(?!\.\d+\.(?:options|module|failureTimeout)))\b/;

/** What charts and tables show beside the key metrics. */
const unlisted: readonly MetricName[] = ["dissemination.delivered", "bound.time", "bound.bytes", "steady.needs"];

const failedRun: PointVerdict = { subject: "expect", met: false, finding: "a run failed", miss: Number.MAX_VALUE };

/** Null where there is nothing to judge. */
export function meetsExpect({ verdicts }: PointStatistics): boolean | null {
  return verdicts.length === 0 ? null : verdicts.every(({ met }) => met);
}

/** The mean; null unless every run has a value, since the mean of the others would flatter the point. */
export function meanOfAll({ over, missing }: MetricStatistics): number | null {
  return over === null || missing.length > 0 ? null : over.mean;
}

/** Whether the mean is only a lower bound. */
export function isCensoredAt({ values }: MetricStatistics): boolean {
  return values.some(({ censored }) => censored);
}

/** The mean by which points can be ranked: null also for a censored one, which may stand for never. */
export function exactMean(statistics: MetricStatistics): number | null {
  return isCensoredAt(statistics) ? null : meanOfAll(statistics);
}

function rankIn(names: readonly MetricName[], name: MetricName): number {
  const index = names.indexOf(name);
  return index < 0 ? names.length : index;
}

function metricStatistics(runs: readonly SweepRun[], metric: Metric): MetricStatistics {
  const replication = replicationOf(runs, metric);
  const values = runs
    .map((run) => ({
      seed: run.seed,
      value: run.metrics[metric.name] ?? Number.NaN,
      censored: isCensored(run, metric.name),
    }))
    .filter(({ value }) => Number.isFinite(value));
  const bestFirst = values.map(({ value }) => value).sort((a, b) => (metric.worse === "lower" ? b - a : a - b));
  const isMeasured = runs.some(({ metrics }) => metrics[metric.name] !== undefined);
  return { ...replication, p95: quantile(bestFirst, 95), values, isMeasured };
}
