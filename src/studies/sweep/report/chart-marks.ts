import type { ChartAxis, Curve, Point } from "../../../report/charts/picture.ts";
import { colours } from "../../../report/charts/style.ts";
import { formatMetric } from "../../../report/format.ts";
import { lossMark } from "../../../report/scorecard/ratios.ts";
import { type MetricName, metricByName, traitsOf } from "../../../scenario/metrics/catalog.ts";
import type { Metric } from "../../../scenario/metrics/metric.ts";
import { wordingOf } from "../../../scenario/metrics/wording.ts";
import { isCensoredAt, metricAt, type PointStatistics } from "./statistics.ts";
import type { SweepResult } from "./sweep.ts";

/** Why a point's place alone would flatter it, if it would. */
export function caveatOf(point: PointStatistics, names: readonly MetricName[]): Pick<Point, "caveat"> {
  const caveat = lossMark(point, point.loss);
  if (caveat !== null) return { caveat };
  if (names.some((name) => isCensoredAt(metricAt(point, name)))) return { caveat: "at least this value" };
  return point.meets === false ? { caveat: "violates expect" } : {};
}

/** The limits that `expect` sets on a metric. */
export function limitsOn({ expect }: SweepResult, name: MetricName): number[] {
  const limits = (expect?.limits ?? []).filter(({ metric }) => metric === name);
  return limits.flatMap(({ min, max }) => [min ?? [], max ?? []].flat());
}

/** The axis, extended to the limits that are near enough not to squeeze the points. */
export function reachingLimits(axis: ChartAxis, limits: readonly number[]): ChartAxis {
  const { from = 0, to = 0 } = axis;
  const near = limits.filter((limit) => limit > 0 && limit >= from / 2 && limit <= 2 * to);
  return {
    ...axis,
    from: Math.min(from, ...near.map((limit) => limit / 1.03)),
    to: Math.max(to, ...near.map((limit) => limit * 1.03)),
  };
}

/** A line across the panel for each limit on the axis `on` that lies within it. */
export function limitCurves(
  limits: readonly number[],
  axes: { readonly x: ChartAxis; readonly y: ChartAxis },
  on: "x" | "y",
): Curve[] {
  const [own, other] = on === "x" ? [axes.x, axes.y] : [axes.y, axes.x];
  return limits
    .filter((limit) => limit >= (own.from ?? 0) && limit <= (own.to ?? 0))
    .map((limit) => ({
      label: "limit in expect",
      points: [other.from ?? 0, other.to ?? 0].map((end) => (on === "x" ? { x: limit, y: end } : { x: end, y: limit })),
      kind: "line",
      look: { colour: colours.limit, dash: [10, 5] },
      width: 1.5,
    }));
}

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
