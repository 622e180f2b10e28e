import { usualThreshold } from "../../../measure/stats/significance.ts";
import { meanOfMetric } from "../../../report/compare/delivery-gap.ts";
import { metricNamed } from "../../../report/run/record.ts";
import { isJudged } from "../../../report/scorecard/rows.ts";
import { pairsAmong, signOf } from "../../../report/scorecard/rule.ts";
import { type Standing, standingOf } from "../../../report/scorecard/standing.ts";
import { type Choices, choicesIn, withoutLosers } from "./choices.ts";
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
