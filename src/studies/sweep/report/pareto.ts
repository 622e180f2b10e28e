import { paretoFront } from "../../../report/charts/pareto-front.ts";
import { pairsAmong } from "../../../report/scorecard/rule.ts";
import { type MetricName, metricByName } from "../../../scenario/metrics/catalog.ts";
import type { Metric } from "../../../scenario/metrics/metric.ts";
import { choicesIn, withoutLosers } from "./contests.ts";
import { evidenceOn } from "./differences.ts";
import { exactMean, metricAt, type PointStatistics, type SweepStatistics } from "./statistics.ts";
import { rankedMetrics } from "./sweep.ts";

/**
 * The Pareto front of a sweep in time and bytes, among points that are real alternatives and delivered as much as the
 * others.
 */
export interface Front {
  readonly time: MetricName;
  readonly bytes: MetricName;
  /** By number; those of all groups. */
  readonly points: readonly number[];
  /**
   * One for each combination of levels that are no choice, as `network.loss`; those that leave no choice are left out.
   */
  readonly groups: readonly FrontGroup[];
}

export interface FrontGroup {
  /** By axis, the levels that the points of the group share; null where one can choose. */
  readonly levels: readonly (number | null)[];
  /** The points on the Pareto front, fastest first. */
  readonly points: readonly number[];
  /**
   * Points that are not on it, and may be as good as one that is: no paired difference between them is clear, in time
   * or in bytes.
   */
  readonly equals: readonly { readonly point: number; readonly to: number }[];
}

/** Null where the sweep draws no time, or neither a size nor a rate. */
export function sweepFront({ sweep, points }: SweepStatistics): Front | null {
  const plane = planeOf(rankedMetrics(sweep));
  if (plane === null) return null;
  const { time, bytes } = plane;
  const costOf = (point: PointStatistics, name: MetricName) => exactMean(metricAt(point, name));
  const groups = choicesIn(sweep.axes, points)
    .map(({ levels, points: all }): FrontGroup => {
      const points = withoutLosers(all);
      const front = paretoFront(points, (point) => [costOf(point, time), costOf(point, bytes)]);
      const rest = points.filter((point) => !front.includes(point) && costOf(point, time) !== null);
      const isEqual = (a: PointStatistics, b: PointStatistics) =>
        sweep.seeds.length > 1 &&
        [time, bytes].every((name) => !evidenceOn(name, a, b, pairsAmong(points.length)).isShown);
      const equals = rest.flatMap((point) => {
        const to = front.find((best) => isEqual(best, point));
        return to === undefined ? [] : [{ point: point.point, to: to.point }];
      });
      return { levels, points: front.map(({ point }) => point), equals };
    })
    .filter(({ points }) => points.length > 0);
  return { time, bytes, points: groups.flatMap(({ points }) => points), groups };
}

/** The first time and the first size of the list; without a size, the first rate. */
export function planeOf(
  names: readonly MetricName[],
): { readonly time: MetricName; readonly bytes: MetricName } | null {
  const first = (unit: Metric["unit"]) => names.find((name) => metricByName.get(name)?.unit === unit);
  const [time, bytes] = [first("ns"), first("B") ?? first("B/s")];
  return time === undefined || bytes === undefined ? null : { time, bytes };
}
