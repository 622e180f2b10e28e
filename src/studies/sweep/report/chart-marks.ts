import type { ChartAxis, Curve } from "../../../report/charts/picture.ts";
import { colours } from "../../../report/charts/style.ts";
import { gapLabel } from "../../../report/compare/delivery-gap.ts";
import { formatMetric } from "../../../report/format.ts";
import type { MetricName } from "../../../scenario/metrics/catalog.ts";
import { isCensoredAt, metricAt, type PointStatistics } from "./statistics.ts";
import type { SweepResult } from "./sweep.ts";

/** What has to stand beside a point whose place alone would flatter it; empty for nothing. */
export function caveatOf(point: PointStatistics, names: readonly MetricName[]): string {
  const bounds = names
    .map((name) => metricAt(point, name))
    .filter(isCensoredAt)
    .map(({ over, unit }) => formatMetric(over?.mean ?? 0, unit, true));
  return [...bounds, ...(point.loss === null ? [] : [gapLabel(point.loss)])].join(", ");
}

/** For the notes of a chart, since a crowded one has no room for every label. */
export function caveatsNote(points: readonly PointStatistics[]): string | null {
  const losses = points.flatMap(({ loss }) => (loss === null ? [] : gapLabel(loss)));
  return losses.length === 0
    ? null
    : `${losses.length} of ${points.length} points ${[...new Set(losses)].join(" or ")}`;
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
