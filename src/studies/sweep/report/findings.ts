import { assertDefined } from "../../../kernel/assert.ts";
import { meanValueOf } from "../../../report/compare/mean-value.ts";
import { formatAssumedFor } from "../../../report/cross-site.ts";
import { shortList } from "../../../report/format.ts";
import { metricNamed } from "../../../report/run/record.ts";
import { isJudged, rowLabel } from "../../../report/scorecard/rows.ts";
import { setbackIn, usualThreshold } from "../../../report/scorecard/rule.ts";
import type { SweepAnalysis } from "./analysis.ts";
import { axisTitle } from "./axis-words.ts";
import { levelAt, linesAlong } from "./grid.ts";
import { growthAlong } from "./growth-findings.ts";
import { formatLevel } from "./level-words.ts";
import { rankedMetrics } from "./sweep.ts";
import { formatPoint, formatSomeLevels } from "./words.ts";

/** What the report says beyond the scorecard: growth, each axis's largest effect, and the Pareto front. */
export function findings(analysis: SweepAnalysis): string[] {
  const { sweep } = analysis;
  const growth = (axis: number) =>
    rankedMetrics(sweep).flatMap((name) =>
      growthAlong(analysis, axis, name).map((line) => `${line}${formatAssumedFor(sweep, name)}.`),
    );
  return [
    ...(sweep.remarks ?? []).map((remark) => `${remark}.`),
    ...sweep.axes.flatMap((_, axis) => [...growth(axis), largestEffect(analysis, axis) ?? []].flat()),
    ...fronts(analysis),
  ];
}

/** The row that changes most between the first level of an axis and another; null if the seeds agree on none. */
export function largestEffect({ sweep, points, rows }: SweepAnalysis, axis: number): string | null {
  const pairs = linesAlong(sweep, axis).flatMap(([first = 0, ...others]) =>
    others.map((other) => [assertDefined(points[first]), assertDefined(points[other])] as const),
  );
  const strictness = { threshold: usualThreshold, tests: pairs.length };
  const names = sweep.asked ?? rows.filter((row) => isJudged(row) && !row.isDetail).map(({ metric }) => metric);
  const effects = (sweep.isInterrupted ? [] : names).flatMap((name) =>
    pairs.flatMap(([from, to]) => {
      const setback =
        setbackIn(name, to.runs, from.runs, strictness) ?? setbackIn(name, from.runs, to.runs, strictness);
      return setback === null ? [] : { name, from, to, factor: setback.factor };
    }),
  );
  const [largest] = effects.sort((a, b) => b.factor - a.factor || 0);
  if (largest === undefined) return null;
  const { name, from, to } = largest;
  const [was, is] = [from, to].map(({ runs }) => meanValueOf(runs, metricNamed(name)).words);
  const [first, other] = [from, to].map(({ levels }) => formatLevel(levelAt(sweep.axes, levels, axis).label));
  const where = formatPoint(sweep, to.levels, axis);
  const cause = `As ${axisTitle(assertDefined(sweep.axes[axis]))} goes from ${first} to ${other}`;
  return `${cause}, ${rowLabel(name)} goes from ${was} to ${is}${where && ` (${where})`}.`;
}

const maxShown = 6;

/** Points that may be as good as one on a front are named with it. */
function fronts({ sweep, points, front }: SweepAnalysis): string[] {
  if (front === null || sweep.seeds.length === 1) return [];
  const nameOf = (point: number) => points[point]?.name ?? "";
  return front.groups.slice(0, maxShown).map(({ levels, points: optimal, equals }) => {
    const where = formatSomeLevels(sweep, levels);
    const same =
      equals.length === 0
        ? ""
        : `; not clearly worse: ${shortList(
            equals.map(({ point }) => nameOf(point)),
            maxShown,
          )}`;
    const plane = `${rowLabel(front.time)} and ${rowLabel(front.bytes)}${formatAssumedFor(sweep, front.bytes)}`;
    return `Pareto-optimal in ${plane}${where && ` with ${where}`}: ${shortList(optimal.map(nameOf), maxShown)}${same}.`;
  });
}
