import { assertDefined } from "../../../kernel/assert.ts";
import { minSeedsForInterval } from "../../../measure/statistics.ts";
import { formatAssumedFor } from "../../../report/cross-site.ts";
import { andMore, countOf } from "../../../report/format.ts";
import { hanging, wrap } from "../../../report/text-layout.ts";
import { alignedTable } from "../../../report/text-table.ts";
import type { MetricName } from "../../../scenario/metrics/catalog.ts";
import type { SweepAnalysis } from "./analysis.ts";
import { formatBest, type SetLine } from "./best.ts";
import { findings } from "./findings.ts";
import { levelAt, variedAxes } from "./grid.ts";
import { growthKey, growthLines, growthTables } from "./growth-table.ts";
import { sizeAxisOf } from "./size-axis.ts";
import { meetsExpect, metricAt, type PointStatistics } from "./statistics.ts";
import { limitedMetrics, notRecorded, shownMetrics } from "./sweep.ts";
import { describeMean, formatIncomplete, formatLevels, formatPoint, formatSize } from "./words.ts";

/** Plain text of at most `width` columns and about 30 lines: the axes and the results. Ends with a newline. */
export function sweepTerminal(analysis: SweepAnalysis, width: number, setLine: SetLine): string {
  const { sweep, best } = analysis;
  const growth = growthSection(analysis, width);
  const lines = [
    ...wrap(`${sweep.name}: ${formatSize(analysis)}`, width),
    ...incomplete(analysis).flatMap((line) => indented(line, width)),
    ...sweep.axes
      .filter(({ levels }) => growth.length === 0 || levels.length === 1)
      .flatMap((axis) => indented(`${axis.name}: ${formatLevels(axis)}`, width)),
    ...(growth.length === 0 ? table(analysis, width) : growth),
    ...conclusions(growth.length === 0 ? analysis : withoutGrowthBySize(analysis), width),
    // Last, where the eye rests; the line to copy is never wrapped.
    ...(best === null ? [] : formatBest(analysis, best)).flatMap(({ words, settings }) => [
      ...indented(words, width),
      ...(settings === null ? [] : [`    ${setLine(settings)}`]),
    ]),
  ];
  return `${lines.join("\n")}\n`;
}

function incomplete(analysis: SweepAnalysis): string[] {
  const words = formatIncomplete(analysis);
  if (words === null) return [];
  const { sweep } = analysis;
  const failed = sweep.failed
    .slice(0, maxFailed)
    .map(
      ({ point, seed, reason }) =>
        `failed: ${formatPoint(sweep, assertDefined(sweep.points[point]))}, seed ${seed}: ${reason}`,
    );
  const more = andMore(sweep.failed, maxFailed, " failed");
  return [`INCOMPLETE: ${words}`, ...failed, ...more];
}

const maxFailed = 3;

/**
 * Means of as many metrics as fit, at all points or at those that matter most. Those with a limit are the last to go.
 */
function table(analysis: SweepAnalysis, width: number): string[] {
  const { sweep } = analysis;
  const { which, points } = shownPoints(analysis);
  const limited = limitedMetrics(sweep);
  const names = shownMetrics(sweep);
  const fits = (lines: readonly string[]) => lines.every((line) => line.length <= width);
  const linesOf = () => {
    const plain = tableLines(analysis, points, names, (name) => [name]);
    return fits(plain) ? plain : tableLines(analysis, points, names, brokenName);
  };
  while (!fits(linesOf())) {
    const last = names.findLastIndex((name) => !limited.includes(name));
    if (last <= 0) break;
    names.splice(last, 1);
  }
  const more = shownMetrics(sweep).length - names.length;
  return [
    `  ${which}${formatAssumedFor(sweep, ...names)}${formatKey(analysis)}${more > 0 ? ` (${countOf(more, "more metric")} in summary.md)` : ""}`,
    ...linesOf(),
  ];
}

/** A mean within its limit can stand beside a ✗. */
function formatKey({ sweep, best }: SweepAnalysis): string {
  const isByWorst = sweep.seeds.length > 1 && sweep.expect?.limits.every(({ over }) => over === "worst");
  return best === null ? "" : `; ✓ meets expect${isByWorst ? " with every seed" : ""}`;
}

/** What the columns do not show. */
function noteOf({ verdicts, loss }: PointStatistics, names: readonly string[]): string {
  const hidden = verdicts.find(({ met, subject }) => !met && !names.includes(subject));
  return [
    ...(hidden === undefined
      ? []
      : [hidden.finding === notRecorded ? `${hidden.subject} not recorded` : `violates ${hidden.subject}`]),
    ...(loss === null ? [] : ["delivered less"]),
  ].join("; ");
}

function tableLines(
  { sweep }: SweepAnalysis,
  points: readonly PointStatistics[],
  names: readonly MetricName[],
  linesOf: (name: string) => readonly string[],
): string[] {
  const heads = ["", ...sweep.axes.map(({ name }) => name), ...names, ""].map(linesOf);
  const height = Math.max(...heads.map(({ length }) => length));
  const rows = points.map((point) => [
    meetsExpect(point) === null ? "" : meetsExpect(point) ? "✓" : "✗",
    ...point.levels.map((_, axis) => levelAt(sweep.axes, point.levels, axis).label),
    ...names.map((name) => describeMean(metricAt(point, name))),
    noteOf(point, names),
  ]);
  const head = Array.from({ length: height }, (_, line) =>
    heads.map((lines) => lines[line - height + lines.length] ?? ""),
  );
  const align = `ll${"r".repeat(heads.length - 3)}l`;
  return alignedTable(align, [...head, ...rows]).map((line) => `  ${line}`);
}

/** Splits a name into two lines after its first dot. */
function brokenName(name: string): string[] {
  const at = name.indexOf(".") + 1;
  return at === 0 ? [name] : [name.slice(0, at), name.slice(at)];
}

const maxPoints = 12;

function shownPoints({ sweep, points, front, best }: SweepAnalysis): {
  which: string;
  points: readonly PointStatistics[];
} {
  const means =
    sweep.seeds.length >= minSeedsForInterval ? "means ± 95 %" : sweep.seeds.length > 1 ? "means" : "values";
  if (points.length <= maxPoints) return { which: means, points };
  const at = (numbers: readonly number[]) =>
    [...new Set(numbers)].slice(0, maxPoints).map((point) => assertDefined(points[point]));
  if (best !== null) {
    const shown = at([...best.groups.map(({ point }) => point), ...(front?.points ?? []), ...best.meeting]);
    return {
      which: `${means} of ${shown.length} of ${points.length} points, the best first`,
      points: shown,
    };
  }
  if (front !== null && front.points.length > 0) {
    return {
      which: `${means} on the Pareto front${front.groups.length === 1 ? "" : "s"} of ${front.time} and ${front.bytes}`,
      points: at(front.points),
    };
  }
  return { which: `${means} of the first ${maxPoints} of ${points.length} points`, points: points.slice(0, maxPoints) };
}

/** Empty unless the sweep is over sizes. With three axes or more, one table fills the screen. */
function growthSection(analysis: SweepAnalysis, width: number): string[] {
  const all = growthTables(analysis);
  const shown = variedAxes(analysis.sweep.axes).length > 2 ? all.slice(0, 1) : all;
  const more = all.length > shown.length ? `; ${countOf(all.length - shown.length, "more metric")} in the report` : "";
  const tables = shown.flatMap((one) => [
    "",
    ...indented(one.title, width),
    ...growthLines(one, width - 4).map((line) => `    ${line}`.trimEnd()),
  ]);
  return all.length === 0 ? [] : [...tables.slice(1), "", ...indented(growthKey(analysis) + more, width)];
}

/** The findings need not repeat what the growth tables show. */
function withoutGrowthBySize(analysis: SweepAnalysis): SweepAnalysis {
  const size = sizeAxisOf(analysis.sweep.axes)?.axis;
  const isOther = ({ axis }: { readonly axis: number }) => axis !== size;
  return {
    ...analysis,
    front: null,
    growths: analysis.growths.filter(isOther),
    differences: analysis.differences.filter(isOther),
  };
}

function conclusions(analysis: SweepAnalysis, width: number): string[] {
  const all = findings(analysis);
  // With a budget, the best point is the answer; over sizes, the tables are.
  const maxFindings = analysis.best === null && sizeAxisOf(analysis.sweep.axes) === null ? 8 : 3;
  const more = andMore(all, maxFindings, " in summary.md");
  return [...all.slice(0, maxFindings), ...more].flatMap((text) => hanging("  - ", text, width));
}

function indented(text: string, width: number): string[] {
  return wrap(text, width - 4).map((line, index) => `${index === 0 ? "  " : "    "}${line}`);
}
