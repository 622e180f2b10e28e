import { assertDefined } from "../../../kernel/assert.ts";
import { type MetricName, metricByName } from "../../../scenario/metrics/catalog.ts";
import { linesAlong } from "./grid.ts";
import { isCensoredAt, type MetricStatistics, metricAt, type SweepStatistics } from "./statistics.ts";
import { fitPowerLaw, type PowerLaw, type Trend, trendOf } from "./trend.ts";

/** How a metric grows along an axis while all other axes stay. */
export interface Growth {
  readonly metric: MetricName;
  /** The index of the axis. */
  readonly axis: number;
  /** The points that it is over, one for each level of the axis, in their order. */
  readonly points: readonly number[];
  /**
   * Over the runs that finished. Null where one of them has no value, a censored one or 0, or fewer than three levels
   * have any.
   */
  readonly law: PowerLaw | null;
  /** Like `law`, but values may be 0 or negative. */
  readonly trend: Trend | null;
}

/**
 * By axis, line of points and metric, of those that are drawn: of each axis of positive numbers with three levels or
 * more. Shares are left out, as they end at one; of a random sample there are none.
 */
export function growths({ sweep, points }: SweepStatistics): Growth[] {
  return sweep.axes.flatMap(({ levels }, axis) => {
    if (levels.length < 3 || !levels.every(({ number }) => number !== null && number > 0)) return [];
    return linesAlong(sweep, axis).flatMap((line) =>
      sweep.metrics
        .filter((metric) => assertDefined(metricByName.get(metric)).unit !== "share")
        .map((metric) => {
          const x = (point: number) => levels[sweep.points[point]?.[axis] ?? 0]?.number ?? 0;
          const at = line.map((point) => ({ x: x(point), over: metricAt(points[point], metric) }));
          return { metric, axis, points: line, ...fitsOf(at) };
        }),
    );
  });
}

function fitsOf(
  line: readonly { readonly x: number; readonly over: MetricStatistics }[],
): Pick<Growth, "law" | "trend"> {
  if (line.some(({ over }) => over.missing.length > 0 || isCensoredAt(over))) return { law: null, trend: null };
  const levels = line.map(({ x, over }) => ({ x, values: over.values.map(({ value }) => value) }));
  const law = fitPowerLaw(levels.flatMap(({ x, values }) => values.map((cost) => ({ x, cost }))));
  return { law, trend: trendOf(levels, law) };
}
