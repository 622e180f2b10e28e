import { assertDefined } from "../../../kernel/assert.ts";
import { usualThreshold } from "../../../measure/stats/significance.ts";
import { lossesAmong, meanOfMetric } from "../../../report/compare/delivery-gap.ts";
import { metricNamed } from "../../../report/metric-named.ts";
import { isJudged } from "../../../report/scorecard/rows.ts";
import { pairsAmong, signOf } from "../../../report/scorecard/rule.ts";
import { type Standing, standingOf } from "../../../report/scorecard/standing.ts";
import type { Axis } from "../../../scenario/sweep/sweep.ts";
import { isEnvironment } from "./grid.ts";
import type { PointStatistics, SweepStatistics } from "./statistics.ts";

/** The scorecard's rule among the alternatives of one environment that meet `expect`. */
export interface Contest extends Choices {
  readonly standing: Standing;
}

/** So many points fill a table. */
export const maxPoints = 12;

export function contestsIn({ sweep, points, rows }: SweepStatistics): Contest[] {
  return choicesIn(sweep.axes, points).map((choices) => {
    const all = choices.points.filter((point) => point.runs.length > 0 && point.meets !== false);
    const sides = all.length <= maxPoints ? all : leadersAmong(withoutLosers(all), rows);
    return {
      ...choices,
      standing: standingOf(sides, rows, { threshold: usualThreshold, tests: pairsAmong(all.length) }),
    };
  });
}

/** The point with the best mean in each row. Comparing all pairs of thousands would take too long. */
function leadersAmong(points: readonly PointStatistics[], rows: SweepStatistics["rows"]): PointStatistics[] {
  const leaders = rows.filter(isJudged).flatMap(({ metric }) => {
    const costs = points.flatMap((point) => {
      const mean = meanOfMetric(point.runs, metric);
      return mean === null ? [] : { point, cost: signOf(metricNamed(metric)) * mean };
    });
    return costs.sort((a, b) => a.cost - b.cost)[0]?.point ?? [];
  });
  // Where one point leads in every row, it needs others to be compared with.
  return [...new Set([...leaders, ...points])].slice(0, Math.max(maxPoints, new Set(leaders).size));
}

/** Points that are real alternatives: they differ only in what one can choose. */
interface Choices {
  /** By axis, the levels that they share; null where one can choose. */
  readonly levels: readonly (number | null)[];
  readonly points: readonly PointStatistics[];
}

/** A group for each environment that leaves a choice, in the order of the levels that they share. */
export function choicesIn(axes: readonly Axis[], points: readonly PointStatistics[]): Choices[] {
  const isShared = axes.map((axis) => axis.levels.length > 1 && isEnvironment(axis));
  return groupsSharing(points, (axis) => isShared[axis] === true).filter(({ points }) => points.length > 1);
}

/** Groups points by their levels on some axes, sorted by those levels. */
export function groupsSharing(points: readonly PointStatistics[], isShared: (axis: number) => boolean) {
  const sharedBy = ({ levels }: PointStatistics) => levels.map((level, axis) => (isShared(axis) ? level : null));
  return [...Map.groupBy(points, (point) => sharedBy(point).join()).values()]
    .map((group) => ({ levels: sharedBy(assertDefined(group[0])), points: group }))
    .sort((a, b) => levelOrder(a.levels, b.levels));
}

export function levelOrder(a: Choices["levels"], b: Choices["levels"]): number {
  return a.reduce<number>((order, level, index) => order || (level ?? 0) - (b[index] ?? 0), 0);
}

/** The points that qualify to be called the fastest or the cheapest. */
export function withoutLosers(points: readonly PointStatistics[]): PointStatistics[] {
  const losses = lossesAmong(points);
  return points.filter((_, index) => losses[index] === null);
}
