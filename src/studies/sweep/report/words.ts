import { countOf } from "../../../kernel/words.ts";
import { formatIds } from "../../../scenario/cluster/node-words.ts";
import type { Axis, PointLevels } from "../../../scenario/sweep/sweep.ts";
import type { SweepAnalysis } from "./analysis.ts";
import { isGrid, variedAxes } from "./grid.ts";
import { levelTitle } from "./point-names.ts";
import type { PointStatistics } from "./statistics.ts";
import type { SweepResult } from "./sweep.ts";

/** `cluster.nodes 195 · version v2.1, delta`: where a point is on the axes that tell points apart. Null leaves one out. */
export function formatPoint({ axes }: Pick<SweepResult, "axes">, levels: readonly (number | null)[]): string {
  return variedAxes(axes)
    .filter(({ index }) => levels[index] !== null)
    .map(({ axis, index }) => `${axis.name} ${axis.levels[levels[index] ?? 0]?.label}`)
    .join(" · ");
}

/** `195 · v2.1, delta`: the same without the names of the axes, for a legend that has them. */
export function levelsLabel({ axes }: Pick<SweepResult, "axes">, levels: PointLevels): string {
  return variedAxes(axes)
    .map(({ axis, index }) => levelTitle(axis, levels[index]))
    .join(" · ");
}

/** `65, 130, 195`; of very many the ends and their number. */
export function formatLevels({ levels, scale }: Axis): string {
  const labels = levels.map(({ label }) => label);
  if (labels.length <= 12) return labels.join(scale === "names" ? "; " : ", ");
  return `${labels.slice(0, 3).join(", ")} … ${labels.at(-1)} (${labels.length} levels)`;
}

/** "9 points × 20 seeds (1–20): 180 runs". */
export function formatSize({ sweep, runs }: SweepAnalysis): string {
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
export function formatIncomplete({ runs: { total, finished, failed, missing } }: SweepAnalysis): string | null {
  if (finished === total) return null;
  const parts = [
    `${finished} of ${countOf(total, "run")} finished`,
    ...(failed > 0 ? [`${failed} failed`] : []),
    ...(missing > 0 ? [`${missing} ${missing === 1 ? "was" : "were"} not run`] : []),
  ];
  return parts.join(", ");
}
