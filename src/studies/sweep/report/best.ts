import { assertDefined } from "../../../kernel/assert.ts";
import { deliveryGapOf, doubtfulGap, updatesIn } from "../../../report/compare/delivery-gap.ts";
import { metricTitle } from "../../../report/scorecard/rows.ts";
import { pairsAmong } from "../../../report/scorecard/rule.ts";
import { isWorking } from "../../../report/scorecard/standing.ts";
import { type MetricName, metricByName } from "../../../scenario/metrics/catalog.ts";
import { type Contest, choicesIn, withoutLosers } from "./contests.ts";
import { evidenceOn } from "./differences.ts";
import { isEnvironment, variedAxes } from "./grid.ts";
import { exactMean, labelAt, metricAt, type PointStatistics, type SweepStatistics } from "./statistics.ts";
import { limitedMetrics, rankedMetrics, type SweepResult } from "./sweep.ts";

/** What a sweep says about the scenario's `expect`. */
export interface Best {
  /** By number, the points that meet it. */
  readonly meeting: readonly number[];
  /** What is to be as good as possible within it; null where the sweep draws only metrics without a direction. */
  readonly objective: MetricName | null;
  /** One for each environment with a choice, or else one for the whole sweep. None where only conditions vary. */
  readonly groups: readonly BestOfGroup[];
}

export interface BestOfGroup {
  /** By axis, the levels of the environment; null where one can choose. */
  readonly levels: readonly (number | null)[];
  /** The best that meets `expect`; where none does, the one that misses it by least. */
  readonly point: number;
  readonly meets: boolean;
  /** Whether it is clearly better than another point, and worse than none. Otherwise it leads in the objective, and may be worse in other rows. */
  readonly isBest: boolean;
  /** Other points that meet `expect`, and that the seeds do not show to be worse. */
  readonly ties: readonly number[];
  /** How many seeds might decide all ties; null without ties, or if a thousand would not. */
  readonly seedsToDecide: number | null;
  /** The point's settings, in `--set` notation. */
  readonly settings: readonly string[];
}

/** Null for a scenario without `expect`. */
export function bestOf({ sweep, points }: SweepStatistics, contests: readonly Contest[]): Best | null {
  const judged = points.filter((point) => point.meets !== undefined);
  if (judged.length === 0) return null;
  const objectives = objectivesOf(sweep);
  const winners = new Set(contests.flatMap(({ standing }) => standing.best));
  const choices = choicesIn(sweep.axes, judged);
  const whole = hasChoice(sweep) ? [{ levels: sweep.axes.map(() => null), points: judged }] : [];
  const groups = choices.length > 0 ? choices : whole;
  return {
    meeting: judged.filter(({ meets }) => meets).map(({ point }) => point),
    objective: objectives[0] ?? null,
    groups: groups.map(({ levels, points }) => {
      const preferred = sweep.asked === undefined ? points.filter((point) => winners.has(point)) : [];
      const best = bestAmong(preferred.length > 0 ? preferred : points, objectives);
      return {
        levels,
        point: best.point,
        ...tiesOf(best, points, objectives),
        meets: best.meets === true,
        isBest: winners.has(best),
        settings: settingsOf(sweep, best),
      };
    }),
  };
}

function hasChoice({ axes }: SweepResult): boolean {
  return variedAxes(axes).some(({ axis }) => !isEnvironment(axis));
}

/** A metric with a limit only has to stay within it, so the others come first. Later ones break ties. */
function objectivesOf(sweep: SweepResult): MetricName[] {
  const limited = limitedMetrics(sweep);
  const directed = rankedMetrics(sweep).filter((name) => metricByName.get(name)?.worse !== "neither");
  return [...directed.filter((name) => !limited.includes(name)), ...directed.filter((name) => limited.includes(name))];
}

function bestAmong(points: readonly PointStatistics[], objectives: readonly MetricName[]): PointStatistics {
  const whole = new Set(withoutLosers(points));
  const [busiest] = [...whole].filter(({ meets }) => meets).sort((a, b) => updatesIn(b.runs) - updatesIn(a.runs));
  const costsOf = (point: PointStatistics) => [
    Number(!point.meets),
    Number(!whole.has(point)),
    Math.max(0, ...point.verdicts.map(({ miss }) => miss)),
    Number(busiest !== undefined && doubtfulGap(point.runs, busiest.runs) !== null),
    ...objectives.map((name) => {
      const mean = exactMean(metricAt(point, name));
      return mean === null ? Number.MAX_VALUE : metricByName.get(name)?.worse === "lower" ? -mean : mean;
    }),
  ];
  const ranked = points.map((point) => ({ point, costs: costsOf(point) }));
  ranked.sort((a, b) => a.costs.reduce((order, cost, index) => order || cost - (b.costs[index] ?? 0), 0));
  return assertDefined(ranked[0]).point;
}

function tiesOf(best: PointStatistics, points: readonly PointStatistics[], objectives: readonly MetricName[]) {
  const tests = pairsAmong(points.length);
  const hasLost = (point: PointStatistics) => point.defects?.length || deliveryGapOf(point, best)?.isLoss;
  const ties = points
    .filter((point) => point !== best && point.meets)
    .flatMap((point) => {
      if (hasLost(point)) return [];
      const deciding = objectives.find((name) => exactMean(metricAt(point, name)) !== exactMean(metricAt(best, name)));
      if (deciding === undefined) return { point: point.point, seeds: null };
      const { isShown, seeds } = evidenceOn(deciding, point, best, tests);
      return isShown ? [] : { point: point.point, seeds };
    });
  const counts = ties.flatMap(({ seeds }) => seeds ?? []);
  const isDecidable = ties.length > 0 && counts.length === ties.length;
  return { ties: ties.map(({ point }) => point), seedsToDecide: isDecidable ? Math.max(...counts) : null };
}

function settingsOf({ axes }: SweepResult, { levels }: PointStatistics): string[] {
  return axes.flatMap(({ paths, levels: all }, axis) =>
    paths.map((path, column) => `${path}=${all[levels[axis] ?? 0]?.values[column]}`),
  );
}

/** Writes settings as the options of a shell command. */
export type SetLine = (settings: readonly string[]) => string;

const maxGroups = 6;

/** The `--set` options of each recommended point, and what it is recommended for. */
export function recommendations(
  { points, best }: SweepStatistics & { readonly best: Best | null },
  setLine: SetLine,
): { label: string; line: string }[] {
  if (best === null) return [];
  const { objective, groups } = best;
  const lead =
    objective === null
      ? "meets expect"
      : `${metricByName.get(objective)?.worse === "lower" ? "highest" : "lowest"} ${labelAt({ points }, objective, metricTitle(objective))}`;
  // A dead cluster meets any limit on bytes, so meeting `expect` is not enough.
  return groups
    .filter(({ point, meets }) => meets && isWorking(assertDefined(points[point])))
    .slice(0, maxGroups)
    .map(({ isBest, settings }) => ({ label: isBest ? "best" : lead, line: setLine(settings) }));
}
