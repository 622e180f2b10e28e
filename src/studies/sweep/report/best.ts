import { assertDefined } from "../../../kernel/assert.ts";
import { formatSeedsToShow } from "../../../measure/significance.ts";
import { deliveredNothing, deliveryGapOf } from "../../../report/compare/delivery-gap.ts";
import { lapsesOf } from "../../../report/compare/duties.ts";
import { formatRankingNeeds } from "../../../report/compare/plain-difference.ts";
import { formatAssumedFor } from "../../../report/cross-site.ts";
import { andMore, countOf } from "../../../report/format.ts";
import { type MetricName, metricByName } from "../../../scenario/metrics/catalog.ts";
import { choicesIn, withoutLosers } from "./choices.ts";
import { evidenceOn, plainDifference } from "./differences.ts";
import { sizeAxisOf } from "./size-axis.ts";
import { exactMean, meetsExpect, metricAt, type PointStatistics, type SweepStatistics } from "./statistics.ts";
import { limitedMetrics, type SweepResult } from "./sweep.ts";
import { describeMean, formatPoint, formatSomeLevels } from "./words.ts";

/** What a sweep says about the scenario's `expect`. */
export interface Best {
  /** By number, the points that meet it. */
  readonly meeting: readonly number[];
  /** What is to be as good as possible within it; null where the sweep draws only metrics without a direction. */
  readonly objective: MetricName | null;
  /** One for each environment in which there is a choice, or one for the whole sweep where there is none. */
  readonly groups: readonly BestOfGroup[];
}

export interface BestOfGroup {
  /** By axis, the levels of the environment; null where one can choose. */
  readonly levels: readonly (number | null)[];
  /** The best that meets `expect`; where none does, the one that misses it by least. */
  readonly point: number;
  readonly meets: boolean;
  /** Other points that meet `expect`, and that the seeds do not show to be worse. */
  readonly ties: readonly number[];
  /** How many seeds might decide all ties; null without ties, or if a thousand would not. */
  readonly seedsToDecide: number | null;
  /** The point's settings, in `--set` notation. */
  readonly settings: readonly string[];
}

/** Null for a scenario without `expect`. */
export function bestOf({ sweep, points }: SweepStatistics): Best | null {
  const judged = points.filter((point) => meetsExpect(point) !== null);
  if (judged.length === 0) return null;
  const objectives = objectivesOf(sweep);
  const choices = choicesIn(sweep.axes, judged);
  const groups = choices.length > 0 ? choices : [{ levels: sweep.axes.map(() => null), points: judged }];
  return {
    meeting: judged.filter(meetsExpect).map(({ point }) => point),
    objective: objectives[0] ?? null,
    groups: groups.map(({ levels, points }) => {
      const best = bestAmong(points, objectives);
      return {
        levels,
        point: best.point,
        ...tiesOf(best, points, objectives),
        meets: meetsExpect(best) === true,
        settings: settingsOf(sweep, best),
      };
    }),
  };
}

/** A dead cluster meets any limit on bytes, so meeting `expect` is not enough. */
export function isRecommended(best: Best | null, { point, delivery }: PointStatistics): boolean {
  return (best?.groups ?? []).some((group) => group.meets && group.point === point) && !deliveredNothing(delivery);
}

/** A metric with a limit only has to stay within it, so the others come first. Later ones break ties. */
function objectivesOf(sweep: SweepResult): MetricName[] {
  const limited = limitedMetrics(sweep);
  const directed = sweep.metrics.filter((name) => metricByName.get(name)?.worse !== "neither");
  return [...directed.filter((name) => !limited.includes(name)), ...directed.filter((name) => limited.includes(name))];
}

function bestAmong(points: readonly PointStatistics[], objectives: readonly MetricName[]): PointStatistics {
  const whole = new Set(withoutLosers(points));
  const costsOf = (point: PointStatistics) => [
    Number(!meetsExpect(point)),
    Number(!whole.has(point)),
    Math.max(0, ...point.verdicts.map(({ miss }) => miss)),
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
  const tests = (points.length * (points.length - 1)) / 2;
  const hasLost = (point: PointStatistics) =>
    deliveryGapOf(point.delivery, best.delivery)?.duty !== undefined ||
    (point.loss !== null &&
      point.metrics.has("dissemination.delivered") &&
      evidenceOn("dissemination.delivered", point, best, tests).isShown);
  const ties = points
    .filter((point) => point !== best && meetsExpect(point))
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

/** A sentence without a full stop; the `--set` line that goes with it, if it names a point to use. */
export interface BestLine {
  readonly words: string;
  readonly settings: readonly string[] | null;
}

/** Writes settings as the options of a shell command. */
export type SetLine = (settings: readonly string[]) => string;

/** How many points meet `expect`, then the best of each group. */
export function formatBest({ sweep, points }: SweepStatistics, { meeting, objective, groups }: Best): BestLine[] {
  const lines = groups
    .slice(0, maxGroups)
    .map(({ levels, point: number, meets, settings, ties, seedsToDecide }): BestLine => {
      const point = assertDefined(points[number]);
      const environment = formatSomeLevels(sweep, levels);
      const where = environment === "" ? "" : ` with ${environment}`;
      const name = formatPoint(sweep, point.levels);
      const less = point.loss === null ? "" : `; it delivered less: ${point.loss}`;
      if (!meets) return { words: `closest${where}: ${name}, but ${formatViolations(point)}${less}`, settings: null };
      if (deliveredNothing(point.delivery))
        return { words: `no choice${where}: ${name} meets expect, but delivered no update`, settings: null };
      const value =
        objective === null
          ? ""
          : ` (${objective} ${describeMean(metricAt(point, objective))})${formatAssumedFor(sweep, objective)}`;
      if (ties.length === 0) return { words: `best${where}: ${name}${value}${less}`, settings };
      const others = countOf(ties.length, "other point");
      const isAhead = objective !== null && ties.every((tie) => plainDifference(objective, points[tie], point));
      const doubt =
        sweep.seeds.length === 1
          ? `one seed cannot rank it against ${others}`
          : isAhead
            ? `lower than ${others} in each of ${point.seeds.length} seeds; ${formatRankingNeeds(seedsToDecide)}`
            : `no clear difference from ${others} (${formatSeedsToShow(seedsToDecide)})`;
      return { words: `one choice${where}: ${name}${value}${less}; ${doubt}`, settings };
    });
  const count = `${meeting.length} of ${countOf(points.length, "point")} ${meeting.length === 1 ? "meets" : "meet"} expect`;
  const more = andMore(groups, maxGroups, " in sweep.json");
  const caveats = groups.slice(0, maxGroups).flatMap((group) => lighterLoad({ sweep, points }, group));
  return [
    ...[count, ...caveats].map((words) => ({ words, settings: null })),
    ...lines,
    ...more.map((words) => ({ words, settings: null })),
  ];
}

const maxGroups = 6;

/** The best point may have done less without being broken, as when it was given less to do. */
function lighterLoad({ sweep, points }: Pick<SweepStatistics, "sweep" | "points">, group: BestOfGroup): string[] {
  const best = assertDefined(points[group.point]);
  // That fewer nodes publish less is no news.
  const size = sizeAxisOf(sweep.axes)?.axis;
  for (const { levels, delivery } of points) {
    if (group.levels.some((level, axis) => level !== null && level !== levels[axis])) continue;
    if (size !== undefined && levels[size] !== best.levels[size]) continue;
    const [lapse] = best.loss === null ? lapsesOf(best.delivery, delivery) : [];
    if (lapse !== undefined) return [`${formatPoint(sweep, best.levels)} ${lapse.duty} less: ${lapse.words}`];
  }
  return [];
}

/** `bytes.total: 2 MiB, at most 1 MiB expected (2 × the limit)`; empty for a point that meets `expect`. */
export function formatViolations({ verdicts }: PointStatistics): string {
  const violated = verdicts.filter(({ met }) => !met);
  return violated.map(({ subject, finding }) => `${subject}: ${finding}`).join("; ");
}
