import { assertDefined } from "../../../kernel/assert.ts";
import { sumBy } from "../../../kernel/sum.ts";
import { second } from "../../../kernel/time.ts";
import { formatSeedsToShow } from "../../../measure/significance.ts";
import { minSeedsForInterval } from "../../../measure/statistics.ts";
import { formatRelative, signed } from "../../../report/compare/change-words.ts";
import { deliveryGapOf, formatDeliveryGap, formatLoss } from "../../../report/compare/delivery-gap.ts";
import { formatRankingNeeds } from "../../../report/compare/plain-difference.ts";
import { formatAssumedFor } from "../../../report/cross-site.ts";
import { andMore, countOf, formatMetric } from "../../../report/format.ts";
import { type MetricName, metricByName } from "../../../scenario/metrics/catalog.ts";
import type { SweepAnalysis } from "./analysis.ts";
import { evidenceOn, type LevelDifference, plainDifference } from "./differences.ts";
import { levelAt, variedAxes } from "./grid.ts";
import { growthAlong } from "./growth-findings.ts";
import type { FrontGroup } from "./pareto.ts";
import { exactMean, isCensoredAt, metricAt } from "./statistics.ts";
import { shownMetrics } from "./sweep.ts";
import { formatPoint, formatSomeLevels } from "./words.ts";

/** Findings about the metrics that are drawn, the most important first. Plain text without a full stop. */
export function findings(analysis: SweepAnalysis): string[] {
  const { axes, metrics } = analysis.sweep;
  const effects = axes.map((_, axis) => effectsOf(analysis, axis));
  const ofEachMetric = (linesOf: (name: MetricName) => string[]) =>
    metrics.flatMap((name) => linesOf(name).map((line) => line + formatAssumedFor(analysis.sweep, name)));
  return [
    ...(analysis.sweep.isInterrupted
      ? ["interrupted: these are the results so far, without verdicts or a ranking"]
      : []),
    ...lossFindings(analysis),
    ...(analysis.sweep.remarks ?? []),
    ...unsteadiness(analysis),
    ...metrics.flatMap((name) => [...absence(analysis, name), ...censoring(analysis, name)]),
    ...axes.flatMap((_, axis) => ofEachMetric((name) => growthAlong(analysis, axis, name))),
    ...effects.flatMap(({ clear }) => clear),
    ...front(analysis),
    ...effects.flatMap(({ unclear }) => unclear),
    ...ofEachMetric((name) => range(analysis, name)),
  ];
}

/** First of all, since it puts every other finding in doubt: a cluster that is split is fast and cheap. */
export function lossFindings({ sweep, points }: SweepAnalysis): string[] {
  const less = points.filter(({ loss }) => loss !== null);
  const [first] = less;
  if (first === undefined) {
    const lost = formatLoss(points.flatMap(({ delivery }) => delivery));
    return lost === null ? [] : [`over all points, ${lost}`];
  }
  const name = formatPoint(sweep, first.levels);
  const who =
    less.length === 1
      ? `${name} delivered less`
      : `${less.length} of ${points.length} points delivered less, such as ${name}`;
  return [`${who}: ${first.loss}`];
}

function unsteadiness({ sweep, points }: SweepAnalysis): string[] {
  if (!shownMetrics(sweep).some((name) => name.startsWith("steady."))) return [];
  const all = points.flatMap(({ metrics }) => metrics.get("steady.needs") ?? []);
  const unsteady = all.filter(({ over, missing }) => missing.length > 0 || over?.worst.value);
  if (unsteady.length === 0) return [];
  const needs = Math.max(...unsteady.map(({ over }) => over?.worst.value ?? 0));
  const why = needs > 0 ? `they need runs of ${needs / second} s` : "they are still changing";
  return [`rates are not steady at ${unsteady.length} of ${countOf(points.length, "point")}: ${why}`];
}

function censoring({ points }: SweepAnalysis, name: MetricName): string[] {
  const count = points.filter((point) => isCensoredAt(metricAt(point, name))).length;
  return count === 0
    ? []
    : [`${name} is only a lower bound (>) at ${count} of ${countOf(points.length, "point")}: the runs ended first`];
}

function absence({ sweep, points, runs }: SweepAnalysis, name: MetricName): string[] {
  const absent = points.map((point) => ({ ...point, missing: metricAt(point, name).missing.length }));
  const count = sumBy(absent, ({ missing }) => missing);
  if (count === 0) return [];
  if (count === runs.finished) return [`${name} has no value in any run`];
  const most = absent.reduce((a, b) => (b.missing > a.missing ? b : a));
  const share = sweep.seeds.length === 1 ? "" : ` (${most.missing} of ${most.seeds.length})`;
  const where = `${count === most.missing ? "at" : "the most at"} ${formatPoint(sweep, most.levels)}${share}`;
  return [`${name} has no value in ${count} of ${countOf(runs.finished, "run")}, ${where}`];
}

/** The largest relative effect on each metric; then the metrics without a clear effect. */
function effectsOf(
  { sweep, points, differences }: SweepAnalysis,
  axis: number,
): { clear: string[]; unclear: string[] } {
  if (sweep.seeds.length < 2) return { clear: [], unclear: [] };
  const { name: variable, levels } = assertDefined(sweep.axes[axis]);
  const label = (point: number) => levels[sweep.points[point]?.[axis] ?? 0]?.label ?? "";
  /** The caveat applies to whichever of the two points looks better. */
  const caveat = ({ point, reference, seeds }: LevelDifference) => {
    const [ahead, behind] = seeds !== null && seeds.better < seeds.worse ? [reference, point] : [point, reference];
    const shortfall = deliveryGapOf(points[ahead]?.delivery ?? [], points[behind]?.delivery ?? []);
    // Nobody is misled where the finding says "worse", unless the reference is broken.
    return shortfall === null || (ahead === reference && !shortfall.isLoss)
      ? ""
      : `, but ${label(ahead)} ${formatDeliveryGap(shortfall)}`;
  };
  const clear: string[] = [];
  const unclear: string[] = [];
  const evidence = ({ metric, point, reference }: LevelDifference) =>
    evidenceOn(metric, points[point], points[reference], Math.max(1, differences.length / 4));
  const unranked = (found: LevelDifference) => {
    const { metric, point, reference, relative } = found;
    const ratio = 1 + (relative ?? 0);
    const [high, low] = ratio > 1 ? [point, reference] : [reference, point];
    const gap = plainDifference(metric, points[high], points[low]);
    if (gap === null) return [];
    const where = formatPoint(sweep, assertDefined(sweep.points[point]), axis);
    const subject = `${metric}${where === "" ? "" : ` at ${where}`}: compared with ${label(low)}, ${variable} ${label(high)}`;
    const words = `${subject} is ${gap}${caveat(found)}; ${formatRankingNeeds(evidence(found).seeds)}`;
    return { words, factor: Math.max(ratio, 1 / ratio) };
  };
  for (const name of sweep.metrics) {
    const all = differences.filter((found) => found.axis === axis && found.metric === name && found.interval !== null);
    const largest = largestOf(all.filter((found) => evidence(found).isShown));
    const [plain] = largest === null ? all.flatMap(unranked).sort((a, b) => b.factor - a.factor) : [];
    const assumed = formatAssumedFor(sweep, name);
    if (largest !== null) {
      const change = `${variable} ${label(largest.point)} instead of ${label(largest.reference)} changes ${name}`;
      const where = formatPoint(sweep, assertDefined(sweep.points[largest.point]), axis);
      clear.push(
        `${change} by ${formatEffect(largest)}${where === "" ? "" : ` at ${where}`}${caveat(largest)}${assumed}`,
      );
    } else if (plain !== undefined) {
      clear.push(plain.words + assumed);
    } else if (all.length > 0 && !points.some((point) => isCensoredAt(metricAt(point, name)))) {
      const [seeds = null] = all.flatMap((found) => evidence(found).seeds ?? []).sort((a, b) => a - b);
      unclear.push(`${name} (${formatSeedsToShow(seeds)})`);
    }
  }
  return {
    clear,
    unclear:
      unclear.length > 0 ? [`no clear difference between the levels of ${variable} in ${unclear.join(" or ")}`] : [],
  };
}

function largestOf(differences: readonly LevelDifference[]): LevelDifference | null {
  const size = ({ relative }: LevelDifference) => (relative === null ? 0 : Math.abs(relative));
  return differences.reduce<LevelDifference | null>((a, b) => (a === null || size(b) > size(a) ? b : a), null);
}

function formatEffect({ metric, count, mean, interval, relative, seeds }: LevelDifference): string {
  const { unit } = assertDefined(metricByName.get(metric));
  const [low, high] = interval ?? [0, 0];
  const range = low === high || count < minSeedsForInterval ? "" : `${signed(low, unit)} to ${signed(high, unit)}`;
  const sides = seeds === null ? "" : formatSides(seeds);
  // Above 100 %, a multiple is easier to read than a percentage.
  const size = relative !== null && relative >= 1 ? formatMetric(1 + relative, "ratio") : formatRelative({ relative });
  const rest = [range, size, sides].filter((part) => part !== "");
  return `${signed(mean ?? 0, unit)} (${rest.join("; ")})`;
}

function formatSides({ better, worse, equal }: NonNullable<LevelDifference["seeds"]>): string {
  const count = better + worse + equal;
  const most = Math.max(better, worse);
  return `${better >= worse ? "better" : "worse"} for ${most === count ? "each" : most} of ${count} seeds`;
}

/** What one can choose, for each environment; points that may be as good as one on a front are named with it. */
function front({ sweep, points, front }: SweepAnalysis): string[] {
  if (front === null || front.groups.length === 0) return [];
  if (sweep.seeds.length === 1) return ["one seed cannot tell a difference from chance; --seeds 10 ranks the points"];
  const isDecided = ({ levels, points: [first] }: FrontGroup) => {
    const all = points.filter((point) => levels.every((level, axis) => level === null || level === point.levels[axis]));
    const tests = (all.length * (all.length - 1)) / 2;
    return all.some((other) =>
      [front.time, front.bytes].some((name) => evidenceOn(name, points[first ?? 0], other, tests).isShown),
    );
  };
  if (!front.groups.some(isDecided)) return [];
  const costOf = (point: number, name: MetricName) => {
    const over = points[point]?.metrics.get(name)?.over;
    return over ? formatMetric(over.mean, metricByName.get(name)?.unit ?? "count") : "";
  };
  // With several, their names are given once.
  const choices = variedAxes(sweep.axes).filter((axis) => front.groups[0]?.levels[axis] === null);
  const key = choices.length < 2 ? "" : ` (${choices.map((axis) => sweep.axes[axis]?.name).join(" · ")})`;
  const listOf = ({ levels, points: best, equals }: FrontGroup, max: number) => {
    const nameOf = (point: number) => {
      const chosen = (sweep.points[point] ?? []).map((level, axis) => (levels[axis] === null ? level : null));
      if (choices.length < 2) return formatSomeLevels(sweep, chosen);
      return choices.map((axis) => levelAt(sweep.axes, sweep.points[point] ?? [], axis).label).join(" · ");
    };
    const list = best.slice(0, max).map((point) => {
      const others = equals.filter(({ to }) => to === point).map((equal) => nameOf(equal.point));
      const same = others.length === 0 ? "" : `; not clearly worse: ${others.join(", ")}`;
      return `${nameOf(point)} (${costOf(point, front.time)}, ${costOf(point, front.bytes)}${same})`;
    });
    return [...list, ...andMore(best, max)].join("; ");
  };
  const optimal = `Pareto-optimal in ${front.time} and ${front.bytes}${formatAssumedFor(sweep, front.bytes)}${key}`;
  const [only] = front.groups;
  if (only !== undefined && front.groups.length === 1) return [`${optimal}: ${listOf(only, maxOnFront)}`];
  const lists = front.groups
    .slice(0, maxGroups)
    .map((group) => `with ${formatSomeLevels(sweep, group.levels)}: ${listOf(group, maxOnFrontOfGroup)}`);
  return [`${optimal}, ${[...lists, ...andMore(front.groups, maxGroups)].join(" | ")}`];
}

const maxOnFront = 6;
const maxOnFrontOfGroup = 3;
const maxGroups = 6;

/** Where its mean is least and where greatest; of a single axis the table shows that. */
function range({ sweep, points }: SweepAnalysis, name: MetricName): string[] {
  const means = points.flatMap(({ levels, metrics, loss }) => {
    const mean = exactMean(assertDefined(metrics.get(name)));
    return mean === null ? [] : [{ levels, mean, less: loss === null ? "" : " (which delivered less)" }];
  });
  if (sweep.axes.length < 2 || means.length < 2) return [];
  const least = means.reduce((a, b) => (b.mean < a.mean ? b : a));
  const most = means.reduce((a, b) => (b.mean > a.mean ? b : a));
  const words = (mean: number) => formatMetric(mean, assertDefined(metricByName.get(name)).unit);
  if (least.mean === most.mean && means.length < points.length) return [];
  if (least.mean === most.mean) return [`${name} is ${words(least.mean)} at every point`];
  const [low, high] = [least, most].map(
    ({ levels, mean, less }) => `${words(mean)} at ${formatPoint(sweep, levels)}${less}`,
  );
  return [`${name} goes from ${low} to ${high}${sweep.seeds.length > 1 ? ", on average" : ""}`];
}
