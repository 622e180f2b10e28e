import { formatAssumedFor } from "../../../report/cross-site.ts";
import { shortList } from "../../../report/format.ts";
import { rowLabel } from "../../../report/scorecard/rows.ts";
import type { SweepAnalysis } from "./analysis.ts";
import { growthAlong } from "./growth-findings.ts";
import { nameOf } from "./point-names.ts";
import { rankedMetrics } from "./sweep.ts";

/** What the report says beyond the scorecard: growth, each axis's largest effect, and the Pareto front. */
export function findings(analysis: SweepAnalysis): string[] {
  const { sweep } = analysis;
  const growth = (axis: number) =>
    rankedMetrics(sweep).flatMap((name) =>
      growthAlong(analysis, axis, name).map((line) => `${line}${formatAssumedFor(sweep, name)}.`),
    );
  return [
    ...(sweep.remarks ?? []).map((remark) => `${remark}.`),
    ...sweep.axes.flatMap((_, axis) => [...growth(axis), analysis.effects[axis] ?? []].flat()),
    ...fronts(analysis),
  ];
}

const maxShown = 6;

/** Points that may be as good as one on a front are named with it. */
function fronts({ sweep, points, front }: SweepAnalysis): string[] {
  if (front === null || sweep.seeds.length === 1) return [];
  const list = (some: readonly number[]) =>
    shortList(
      some.map((point) => points[point]?.name ?? ""),
      maxShown,
    );
  return front.groups.slice(0, maxShown).map(({ levels, points: optimal, equals }) => {
    const where = nameOf(sweep, levels);
    const same = equals.length === 0 ? "" : `; not clearly worse: ${list(equals.map(({ point }) => point))}`;
    const plane = `${rowLabel(front.time)} and ${rowLabel(front.bytes)}${formatAssumedFor(sweep, front.bytes)}`;
    return `Pareto-optimal in ${plane}${where && ` with ${where}`}: ${list(optimal)}${same}.`;
  });
}
