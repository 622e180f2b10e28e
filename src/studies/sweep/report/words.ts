import { assertDefined } from "../../../kernel/assert.ts";
import { mean as meanOf } from "../../../kernel/sum.ts";
import { unfinishedClause } from "../../../report/compare/mean-value.ts";
import { formatShare } from "../../../report/delivery.ts";
import { absentMetric, countOf, describeMetric } from "../../../report/format.ts";
import { formatIds } from "../../../scenario/cluster/node-words.ts";
import type { Axis, PointLevels } from "../../../scenario/sweep/sweep.ts";
import { isGrid, levelAt, variedAxes } from "./grid.ts";
import { formatLevel } from "./level-words.ts";
import { isCensoredAt, type MetricStatistics, type PointStatistics } from "./statistics.ts";
import type { RunCounts, SweepResult } from "./sweep.ts";

/**
 * `cluster.nodes 195 · version v2.1, delta`: where a point is on the axes that tell points apart. Without the axis
 * `except`, where another place names its level.
 */
export function formatPoint({ axes }: Pick<SweepResult, "axes">, levels: PointLevels, except?: number): string {
  return variedAxes(axes)
    .filter((axis) => axis !== except)
    .map((axis) => `${assertDefined(axes[axis]).name} ${levelAt(axes, levels, axis).label}`)
    .join(" · ");
}

/** `195 · v2.1, delta`: the same without the names of the axes, for a legend that has them. */
export function levelsLabel({ axes }: Pick<SweepResult, "axes">, levels: PointLevels): string {
  return variedAxes(axes)
    .map((axis) => formatLevel(levelAt(axes, levels, axis).label))
    .join(" · ");
}

/** `formatPoint` of the axes for which there is a level. */
export function formatSomeLevels({ axes }: Pick<SweepResult, "axes">, levels: readonly (number | null)[]): string {
  const known = levels.flatMap((level, axis) => {
    const { name = "", levels = [] } = axes[axis] ?? {};
    return level === null || levels.length < 2 ? [] : [`${name} ${levels[level]?.label ?? ""}`];
  });
  return known.join(" · ");
}

/** `65, 130, 195`; of very many the ends and their number. */
export function formatLevels({ levels, scale }: Axis): string {
  const labels = levels.map(({ label }) => label);
  if (labels.length <= 12) return labels.join(scale === "names" ? "; " : ", ");
  return `${labels.slice(0, 3).join(", ")} … ${labels.at(-1)} (${labels.length} levels)`;
}

/** "9 points × 20 seeds (1–20): 180 runs". */
export function formatSize({ sweep, runs }: { readonly sweep: SweepResult; readonly runs: RunCounts }): string {
  const points = `${countOf(sweep.points.length, isGrid(sweep) ? "point" : "random point")}`;
  const seeds =
    sweep.seeds.length === 1 ? `seed ${sweep.seeds[0]}` : `${sweep.seeds.length} seeds (${formatIds(sweep.seeds)})`;
  return `${points} × ${seeds}: ${countOf(runs.total, "run")}${sweep.subject === undefined ? "" : `; ${sweep.subject}`}`;
}

/** "20 seeds", or "1 to 20 seeds" where runs are missing. */
export function formatSeedsPerPoint({ points }: { readonly points: readonly PointStatistics[] }): string {
  const counts = [...new Set(points.map(({ seeds }) => seeds.length))].filter(Boolean).sort((a, b) => a - b);
  return `${counts.length > 1 ? `${counts[0]} to ` : ""}${countOf(counts.at(-1) ?? 0, "seed")}`;
}

/** "177 of 180 runs finished, 1 failed, 2 were not run"; null when all finished. */
export function formatIncomplete({
  runs: { total, finished, failed, missing },
}: {
  readonly runs: RunCounts;
}): string | null {
  if (finished === total) return null;
  const parts = [
    `${finished} of ${countOf(total, "run")} finished`,
    ...(failed > 0 ? [`${failed} failed`] : []),
    ...(missing > 0 ? [`${missing} ${missing === 1 ? "was" : "were"} not run`] : []),
  ];
  return parts.join(", ");
}

/** `3.21 MiB ± 120 KiB`: the mean with half its interval, and how many seeds have no value. */
export function describeMean(statistics: MetricStatistics): string {
  const { name, unit, over, missing, values, isMeasured } = statistics;
  if (over === null) return missing.length === 0 ? "no run" : isMeasured ? absentMetric(name) : "not measured";
  const finished = values.filter(({ censored }) => !censored).map(({ value }) => value);
  if (unit !== "share" && finished.length > 0 && finished.length < values.length)
    return (
      describeMetric(statistics, meanOf(finished)) + unfinishedClause(values.length - finished.length, values.length)
    );
  const half = over.interval === null ? 0 : over.interval[1] - over.mean;
  const mean =
    unit === "share" ? formatShare(over.mean) : describeMetric(statistics, over.mean, isCensoredAt(statistics));
  const absent = missing.length === 0 ? "" : ` (${missing.length} × ${absentMetric(name)})`;
  return `${half === 0 ? mean : `${mean} ± ${describeMetric(statistics, half)}`}${absent}`;
}
