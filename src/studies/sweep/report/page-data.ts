import type { RenderedPicture } from "../../../report/html/run-page.ts";
import type { SweepData } from "../../../report/html/sweep-data.ts";
import type { SweepAnalysis } from "./analysis.ts";
import { formatViolations, type SetLine } from "./best.ts";
import { choicesIn, isEnvironment, withoutLosers } from "./choices.ts";
import { planeOf } from "./pareto.ts";
import { isCensoredAt, meanOfAll, meetsExpect, metricAt } from "./statistics.ts";

export interface SweepPageOptions {
  readonly pictures: readonly RenderedPicture[];
  /** Repeats the sweep. */
  readonly command: string;
  /** Repeats one of its runs. */
  readonly commandOf: (point: number, seed: number) => string;
  readonly setLine: SetLine;
  /** File with the page of a point's run, beside this one; null: there is none. */
  readonly pageOf: (point: number) => string | null;
}

export function sweepData(
  { sweep, metrics, points }: SweepAnalysis,
  { commandOf, pageOf }: Pick<SweepPageOptions, "commandOf" | "pageOf">,
): SweepData {
  const plane = planeOf(sweep.metrics);
  const candidates = new Set(choicesIn(sweep.axes, points).flatMap(({ points }) => withoutLosers(points)));
  const place = (name: string | undefined, otherwise: number) => {
    const found = metrics.findIndex((metric) => metric.name === name);
    return found < 0 ? Math.min(otherwise, metrics.length - 1) : found;
  };
  return {
    axes: sweep.axes.map((axis) => ({
      name: axis.name,
      levels: axis.levels.map(({ label }) => label),
      isTask: isEnvironment(axis),
      isNamed: axis.scale === "names",
    })),
    metrics: metrics.map(({ name, label, unit, worse }) => ({ name, label, unit, isBetterLow: worse === "higher" })),
    x: place(plane?.time, 0),
    y: place(plane?.bytes, 1),
    points: points.map((statistics) => {
      const { point, levels, seeds, loss } = statistics;
      const all = metrics.map(({ name }) => metricAt(statistics, name));
      const meets = meetsExpect(statistics);
      return {
        levels,
        seeds: seeds.length,
        values: all.map(meanOfAll),
        censored: all.flatMap((found, index) => (isCensoredAt(found) ? index : [])),
        meets,
        warnings: [
          ...(meets === false ? [`violates ${formatViolations(statistics)}`] : []),
          ...(loss === null ? [] : [`delivered less: ${loss}`]),
        ],
        mayBeOptimal: candidates.has(statistics),
        command: commandOf(point, seeds[0] ?? sweep.seeds[0] ?? 1),
        page: pageOf(point),
      };
    }),
  };
}
