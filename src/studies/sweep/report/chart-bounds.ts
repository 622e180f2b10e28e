import { formatMetric } from "../../../report/format.ts";
import { type MetricName, metricByName, traitsOf } from "../../../scenario/metrics/catalog.ts";
import type { Metric } from "../../../scenario/metrics/metric.ts";
import { wordingOf } from "../../../scenario/metrics/wording.ts";
import type { PointStatistics } from "./statistics.ts";

/**
 * The metric that is a lower bound of another one, if there is one: the time of the shortest paths for dissemination
 * times, and the bytes of sending every info to every node once for the total bytes.
 */
export function boundOf(name: MetricName): Metric | null {
  return metricByName.get(traitsOf(name).bound ?? "") ?? null;
}

/** Mean over the seeds of a point; null where nothing was measured. */
export function meanAt({ metrics }: PointStatistics, name: string): number | null {
  return metrics.get(name as MetricName)?.over?.mean ?? null;
}

/**
 * "fewest possible bytes: 11.8 MiB", or a range where the points have different ones; null for a metric without a
 * bound.
 */
export function formatBound(points: readonly PointStatistics[], name: MetricName): string | null {
  const bound = boundOf(name);
  const all = points.flatMap((point) => (bound === null ? [] : meanAt(point, bound.name) || []));
  if (bound === null || all.length === 0) return null;
  const ends = [Math.min(...all), Math.max(...all)].map((value) => formatMetric(value, bound.unit));
  return `${wordingOf(bound)}: ${[...new Set(ends)].join(" to ")}`;
}
