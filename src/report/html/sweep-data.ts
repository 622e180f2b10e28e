import type { MetricUnit } from "../../metrics/catalog.ts";
import type { SweepAnalysis } from "../sweep/analysis.ts";
import { type SetLine, violationsInWords } from "../sweep/best.ts";
import { choicesIn, isEnvironment, withoutLosers } from "../sweep/choices.ts";
import { planeOf } from "../sweep/pareto.ts";
import { isCensoredAt, meanOfAll, meetsExpect, metricAt } from "../sweep/statistics.ts";
import type { RenderedPicture } from "./run-page.ts";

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

/** What the script of a sweep's page reads. */
export interface SweepData {
  readonly axes: readonly {
    readonly name: string;
    readonly levels: readonly string[];
    /** Describes the environment of the cluster: its levels are different tasks, not alternatives. */
    readonly isTask: boolean;
    /** Its levels are names, with nothing between them. */
    readonly isNamed: boolean;
  }[];
  readonly metrics: readonly SweepMetric[];
  /** Indices into `metrics`: what is drawn at first. */
  readonly x: number;
  readonly y: number;
  readonly points: readonly SweepPoint[];
}

export interface SweepMetric {
  readonly name: string;
  readonly label: string;
  readonly unit: MetricUnit;
  readonly isBetterLow: boolean;
}

export interface SweepPoint {
  /** For each axis the index of its level. */
  readonly levels: readonly number[];
  /** Means over the seeds, in the order of `metrics`; null where a run has no value. */
  readonly values: readonly (number | null)[];
  /** Indices of the values that are only lower bounds. */
  readonly censored: readonly number[];
  /** Whether it meets `expect`; null without any. */
  readonly meets: boolean | null;
  /** What it violates, and what it did not deliver. */
  readonly warnings: readonly string[];
  /** False where it has no alternative, or delivered less than one. */
  readonly mayBeOptimal: boolean;
  readonly seeds: number;
  /** Repeats its first run, with an interactive report. */
  readonly command: string;
  /** File with the page of its first run, beside this one; null: there is none. */
  readonly page: string | null;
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
          ...(meets === false ? [`violates ${violationsInWords(statistics)}`] : []),
          ...(loss === null ? [] : [`delivered less: ${loss}`]),
        ],
        mayBeOptimal: candidates.has(statistics),
        command: commandOf(point, seeds[0] ?? sweep.seeds[0] ?? 1),
        page: pageOf(point),
      };
    }),
  };
}
