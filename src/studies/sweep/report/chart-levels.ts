import { tickLines } from "../../../report/charts/axis.ts";
import type { ChartAxis } from "../../../report/charts/picture.ts";
import type { Axis } from "../../../scenario/sweep/sweep.ts";
import { axisTitle } from "./axis-words.ts";
import { formatLevel } from "./level-words.ts";
import { axisHeading } from "./point-names.ts";
import { sizeAxisOf } from "./size-axis.ts";

/** The position of a level on a chart's axis: its number, or even steps for names. */
export function levelPosition({ scale, levels }: Axis, level: number): number {
  return scale === "names" ? level : (levels[level]?.number ?? 0);
}

export function levelPositions(axis: Axis): number[] {
  return axis.levels.map((_, level) => levelPosition(axis, level));
}

/** Whether its places are drawn on a logarithmic axis: 0 has none there, and a share is always linear. */
export function isLogarithmic(axis: Axis): boolean {
  const places = levelPositions(axis);
  // Growth is read as a slope, however the sizes are spaced.
  const isGrowth =
    axis.scale !== "names" && sizeAxisOf([axis]) !== null && Math.max(...places) >= 4 * Math.min(...places);
  return axis.unit !== "share" && (axis.scale === "log" || isGrowth) && places.every((place) => place > 0);
}

/** A label at each level; the ends are a little beyond the outermost, so that their points are whole. */
export function levelAxis(axis: Axis, columns: number): ChartAxis {
  const places = levelPositions(axis);
  const room = axis.scale === "names" ? Math.max(14, Math.floor(72 / columns / places.length) - 1) : 16;
  const ticks = axis.levels
    .map(({ label }) => formatLevel(label))
    .map((label, level) => ({
      value: levelPosition(axis, level),
      label: tickLines(label, room),
      ...(axis.scale === "names" && { name: label }),
    }));
  const [min, max] = [Math.min(...places), Math.max(...places)];
  const logarithmic = isLogarithmic(axis);
  const shared = { title: axisTitle(axis), ownTitle: axisHeading(axis), quantity: axis.unit, logarithmic, ticks };
  if (logarithmic) {
    const factor = max > min ? Math.exp(0.05 * Math.log(max / min)) : 2;
    return { ...shared, from: min / factor, to: max * factor };
  }
  const margin = axis.scale === "names" ? 0.5 : max > min ? (max - min) * 0.04 : Math.abs(min) / 10 || 1;
  return { ...shared, from: min - margin, to: max + margin };
}
