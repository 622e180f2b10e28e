import { assertDefined } from "../../../kernel/assert.ts";
import { andList, countOf } from "../../../report/format.ts";
import { rowLabel } from "../../../report/scorecard/rows.ts";
import { type Scorecard, scorecardOf } from "../../../report/scorecard/scorecard.ts";
import { standingOf, tradeOffIn } from "../../../report/scorecard/standing.ts";
import {
  formatDefeat,
  formatLosses,
  formatNames,
  formatStartUp,
  formatVerdict,
} from "../../../report/scorecard/verdict.ts";
import type { SweepAnalysis } from "./analysis.ts";
import { axisTitle } from "./axis-words.ts";
import { formatViolations } from "./best.ts";
import { isEnvironment } from "./choices.ts";
import { type Contest, maxPoints } from "./contests.ts";
import { largestEffect } from "./findings.ts";
import { variedAxes } from "./grid.ts";
import { sizeAxisOf } from "./size-axis.ts";
import { meetsExpect, type PointStatistics } from "./statistics.ts";
import { notRecorded } from "./sweep.ts";
import { formatSomeLevels } from "./words.ts";

/** The scorecard of all points or, of more than `most`, of those that matter most. */
export function sweepScorecard(analysis: SweepAnalysis, most = maxPoints): Scorecard {
  const { sweep, points, rows, contests } = analysis;
  const shown =
    points.length <= most
      ? points
      : [...new Set(byImportance(analysis))].slice(0, most).sort((a, b) => a.point - b.point);
  const card = scorecardOf(shown, rows, {
    field: variedAxes(sweep.axes)
      .map((axis) => axisTitle(assertDefined(sweep.axes[axis])))
      .join(" · "),
    standings: contests.map(({ standing }) => standing),
    assumed: sweep.assumed,
    sentences: sweep.isInterrupted
      ? ["INTERRUPTED: these are the results so far, without a ranking."]
      : sentencesOn(analysis),
  });
  const more = shown === points ? [] : [`${shown.length} of ${points.length} points; sweep.csv has all`];
  return { ...card, footnotes: [...card.footnotes, ...more] };
}

/** The recommended points, then the contenders of the last environments, which are usually the hardest. */
function byImportance({ points, best, contests }: SweepAnalysis): PointStatistics[] {
  const recommended = (best?.groups ?? []).map(({ point }) => assertDefined(points[point]));
  const contenders = contests
    .toReversed()
    .flatMap(({ standing, points }) => points.filter((point) => standing.sides.includes(point)));
  return [...recommended, ...contenders, ...points];
}

function sentencesOn(analysis: SweepAnalysis): (string | null)[] {
  const { sweep, points, contests } = analysis;
  // The tables of growth say what size does.
  const effects = sweep.axes.map((axis, index) =>
    isEnvironment(axis) && index !== sizeAxisOf(sweep.axes)?.axis ? largestEffect(analysis, index) : null,
  );
  return [
    formatExpect(analysis),
    formatChoice(
      analysis,
      contests.filter(({ standing }) => standing.sides.length > 1),
    ),
    formatLosses(points, ({ loss }) => loss),
    ...effects,
    formatStartUp(points),
  ];
}

function formatExpect({ points, best }: SweepAnalysis): string | null {
  if (best === null) return null;
  const [passing = [], failing = []] = [true, false].map((meets) =>
    points.filter((point) => meetsExpect(point) === meets),
  );
  const count = `${passing.length} of ${countOf(points.length, "point")} ${passing.length === 1 ? "meets" : "meet"} expect`;
  const closest = points[best.groups[0]?.point ?? 0];
  if (closest !== undefined && passing.length === 0)
    return `${count}; the closest, ${closest.name}, has ${formatViolations(closest)}.`;
  const violated = new Set(
    failing.flatMap(({ verdicts }) =>
      verdicts
        .filter(({ met }) => !met)
        .map(({ subject, finding }) => (finding === notRecorded ? `${subject} (not recorded)` : subject)),
    ),
  );
  return failing.length === 0
    ? `${count}.`
    : `${count}; ${formatNames(failing)} ${failing.length === 1 ? "fails" : "fail"} on ${andList([...violated])}.`;
}

function formatChoice({ sweep }: SweepAnalysis, contests: readonly Contest[]): string | null {
  const last = contests.at(-1);
  if (last === undefined) return null;
  const { standing } = last;
  const ranked = standing.rows.filter(({ metric }) => sweep.asked?.includes(metric));
  const chosen = standingOf(standing.sides, ranked, standing.strictness);
  const price = standing.defeats.find(({ loser }) => loser === chosen.best[0]);
  const verdict =
    standing.best.length === 0 && price && ranked.length > 0
      ? `${price.loser.name} wins on ${andList(ranked.map(({ metric }) => rowLabel(metric)))}, but ${formatDefeat(price, true)}.`
      : formatVerdict(standing.best.length === 0 && tradeOffIn(chosen) ? chosen : standing);
  const where = formatSomeLevels(sweep, last.levels);
  return where === ""
    ? verdict
    : `With ${where}, ${verdict.replace(/^(?:A|No|Probably) /, (word) => word.toLowerCase())}`;
}
