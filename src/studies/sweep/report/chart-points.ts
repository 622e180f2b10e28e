import { maxLines } from "../../../report/charts/style.ts";
import { shortList } from "../../../report/format.ts";
import type { Axis } from "../../../scenario/sweep/sweep.ts";
import type { SweepAnalysis } from "./analysis.ts";
import { isNamed } from "./chart-layout.ts";
import { evenlyPicked, isGrid } from "./grid.ts";
import { formatLevel } from "./level-words.ts";
import { axisHeading } from "./point-names.ts";

/**
 * The points whose curves one panel has room for. A grid loses whole levels of its numbers before any named
 * alternative, so that the alternatives are seen under equal conditions.
 */
export function drawnPoints({ sweep, best, front }: SweepAnalysis, finished: readonly number[]): number[] {
  if (finished.length <= maxLines) return [...finished];
  const hasLevel = (axis: number, level: number) => (point: number) => sweep.points[point]?.[axis] === level;
  const kept = keptLevels(sweep.axes);
  const spread = isGrid(sweep)
    ? finished.filter((point) => kept.every((levels, axis) => levels.some((level) => hasLevel(axis, level)(point))))
    : [...evenlyPicked(front?.points ?? [], 4), ...evenlyPicked(finished, 4)];
  const winners = best?.groups.length === 1 ? best.groups.map(({ point }) => point) : [];
  const candidates = [...spread, ...winners, ...finished];
  const covering: number[] = [];
  for (const [index, axis] of sweep.axes.entries())
    for (const level of isNamed(axis) ? axis.levels.keys() : [])
      if (!covering.some(hasLevel(index, level)))
        covering.push(...candidates.filter(hasLevel(index, level)).slice(0, 1));
  const chosen = new Set([...covering, ...winners, ...(spread.length > 0 ? spread : finished)]);
  return [...chosen].slice(0, maxLines).sort((a, b) => a - b);
}

/** Where points have to be left out anyway, fewer curves are easier to read. */
const fewLines = 9;

/** By axis. The longest axis of numbers gives up a level, until few combinations are left. */
function keptLevels(axes: readonly Axis[]): (readonly number[])[] {
  const all = axes.map((axis) => ({ axis, count: axis.levels.length }));
  while (all.reduce((product, { count }) => product * count, 1) > fewLines) {
    const [longest] = all.filter(({ axis, count }) => !isNamed(axis) && count > 1).sort((a, b) => b.count - a.count);
    if (longest === undefined) break;
    longest.count--;
  }
  return all.map(({ axis: { levels }, count }) =>
    count === 1 ? [levels.length - 1] : evenlyPicked([...levels.keys()], count),
  );
}

/** "9 of 15 points, without nodes 32, 128"; null if all are drawn. */
export function formatLeftOut({ sweep }: SweepAnalysis, drawn: readonly number[]): string | null {
  if (drawn.length === sweep.points.length) return null;
  const absent = sweep.axes.flatMap((axis, index) => {
    const levels = axis.levels.filter((_, level) => !drawn.some((point) => sweep.points[point]?.[index] === level));
    const list = shortList(
      levels.map(({ label }) => formatLevel(label)),
      4,
    );
    return levels.length > 0 && (isNamed(axis) || isGrid(sweep)) ? `${list} (${axisHeading(axis)})` : [];
  });
  return `${drawn.length} of ${sweep.points.length} points are drawn${absent.length > 0 ? `, without ${absent.join("; ")}` : ""}`;
}
