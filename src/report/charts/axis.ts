import { hour, minute } from "../../kernel/time.ts";
import { formatRate } from "../../kernel/units.ts";
import { formatMetric } from "../format.ts";
import { shortened, wrap } from "../text-layout.ts";
import type { AxisQuantity, ChartAxis } from "./picture.ts";
import { colours, fontStack } from "./style.ts";

/** A place for each label, at `first`, `first + 1` and so on. */
export function namesAxis(title: string, labels: readonly (string | readonly string[])[], first = 0): ChartAxis {
  const ticks = labels.map((label, index) => ({ value: first + index, label, name: [label].flat()[0] ?? "" }));
  return { title, quantity: "count", from: first - 0.5, to: first + labels.length - 0.5, ticks };
}

/**
 * A label in at most three lines of at most `room` letters, broken between words, and after the hyphens of a word that
 * is too long.
 */
export function tickLines(label: string, room: number): string[] {
  const lines: string[] = [];
  for (const word of label.split(" ").flatMap((word) => (word.length > room ? word.split(/(?<=-)/) : word))) {
    const joined = `${lines.at(-1) ?? ""}${/\w-$/.test(lines.at(-1) ?? "") ? "" : " "}${word}`;
    if (lines.length > 0 && (joined.length <= room || lines.length === 3)) lines.splice(-1, 1, joined);
    else lines.push(word);
  }
  return lines.map((line) => shortened(line, room));
}

interface AxisUnit {
  readonly name: string;
  readonly size: number;
  /** The smallest value for which this unit is used. */
  readonly from: number;
}

function unitsOf(names: readonly string[], step: number, from: number): AxisUnit[] {
  return names.map((name, index) => {
    const size = names.slice(0, index).reduce((size) => size * step, 1);
    return { name, size, from: from * size };
  });
}

const units: Readonly<Record<AxisQuantity, readonly AxisUnit[]>> = {
  ns: [
    ...unitsOf(["ns", "µs", "ms", "s"], 1000, 2),
    { name: "min", size: minute, from: 30 * minute },
    { name: "h", size: hour, from: 10 * hour },
  ],
  B: unitsOf(["B", "KiB", "MiB", "GiB", "TiB"], 1024, 1),
  "B/s": unitsOf(["B/s", "KiB/s", "MiB/s", "GiB/s", "TiB/s"], 1024, 1),
  "bit/s": unitsOf(["bit/s", "kbit/s", "Mbit/s", "Gbit/s"], 1000, 2),
  share: [{ name: "%", size: 0.01, from: 0 }],
  ratio: [{ name: "×", size: 1, from: 0 }],
  count: unitsOf(["", "thousand", "million", "billion"], 1000, 20),
};

/** The unit for an axis with values up to `max`. */
export function unitOf(quantity: AxisQuantity, max: number): AxisUnit {
  return units[quantity].findLast(({ from }) => max >= from) ?? { name: "", size: 1, from: 0, ...units[quantity][0] };
}

/** The range of the values on an axis, and the unit for its labels. */
export interface Extent {
  readonly min: number;
  readonly max: number;
  readonly unit: Omit<AxisUnit, "from">;
}

export function extentOf(axis: ChartAxis, values: readonly number[]): Extent {
  const { quantity, logarithmic, from, to, ticks } = axis;
  const finite = values.filter((value) => Number.isFinite(value) && !(logarithmic && value <= 0));
  const min = axis.min ?? finite.reduce((a, b) => Math.min(a, b), from ?? finite[0] ?? 0);
  // Room above the points must not take a share beyond the whole.
  const end = Math.min(to ?? finite[0] ?? 1, quantity === "share" && ticks === undefined ? 1 : Infinity);
  const max = axis.max ?? finite.reduce((a, b) => Math.max(a, b), end);
  const typical = logarithmic ? Math.sqrt(min * max) : Math.max(-min, max);
  // Ticks with labels of their own need no unit.
  const unit = ticks === undefined ? (axis.unit ?? unitOf(quantity, typical)) : { name: "", size: 1 };
  return { min, max: max > min ? max : min + (Math.abs(min) || 1), unit };
}

function titleOf({ title, ownTitle, logarithmic }: ChartAxis, unit: string): string {
  const shown = ownTitle ?? title;
  const hasUnit = ownTitle === "" || shown.endsWith(`(${unit})`) || shown.endsWith(`[${unit}]`);
  const saysLog = /\blog(?:arithmic|[ -]scale|\))/i.test(shown);
  const notes = [!hasUnit && unit, logarithmic && !saysLog && "log scale"].filter(Boolean).join(", ");
  if (hasUnit) return [shown, notes].filter(Boolean).join(", ");
  return `${shown}${notes && ` (${notes})`}`;
}

export function formatTick(value: number): string {
  const isTiny = value !== 0 && Math.abs(value) < 1e-4;
  return isTiny
    ? Number(value.toPrecision(3)).toExponential()
    : value.toLocaleString("en", { maximumSignificantDigits: 4 });
}

/** A value with its unit. */
export function formatOn(quantity: AxisQuantity, value: number): string {
  if (quantity === "count") return formatTick(value);
  return quantity === "bit/s" ? formatRate(value) : formatMetric(value, quantity);
}

/** The axis for Chart.js, which counts in the unit of the extent. */
export function scaleOf(axis: ChartAxis, extent: Extent, isUpright: boolean) {
  const { logarithmic = false, from, to } = axis;
  const { name, size } = extent.unit;
  const text = titleOf(axis, name);
  const [min, max] = [extent.min / size, extent.max / size];
  const ticks = axis.ticks?.filter(({ value }) => value >= min && value <= max);
  // A number that is skipped can be inferred, but a name cannot.
  const hasWords = ticks?.some(({ name }) => name !== undefined && !/^\d+$/.test(name)) ?? false;
  const isWhole = axis.quantity === "share" && extent.max === 1;
  const isExact = logarithmic || !isUpright || ticks !== undefined;
  return {
    type: logarithmic ? "logarithmic" : "linear",
    ...(isExact || axis.min !== undefined ? { min } : { suggestedMin: (from ?? 0) / size }),
    ...(isExact || isWhole || axis.max !== undefined ? { max } : { suggestedMax: (to ?? 0) / size }),
    title: {
      display: text !== "",
      text: fittedTitle(text, isUpright),
      color: colours.ink,
      font: { family: fontStack, size: 15 },
      padding: 6,
    },
    ticks: {
      includeBounds: false,
      autoSkip: !hasWords,
      autoSkipPadding: 6,
      maxRotation: hasWords ? 60 : 0,
      ...(ticks === undefined && !logarithmic && { maxTicksLimit: 8 }),
      // Where every other tick is skipped, 100 % remains.
      ...(isWhole && !logarithmic && axis.min === undefined && { stepSize: max / 4 }),
      color: colours.ink,
      font: { family: fontStack, size: 14 },
      padding: 5,
      ...(logarithmic ? { callback: formatTick } : {}),
      ...(ticks === undefined ? {} : { callback: (at: number) => ticks.find(({ value }) => value === at)?.label }),
    },
    afterBuildTicks(scale: { ticks: { value: number }[]; height: number; chart: { width: number; height: number } }) {
      const at = logarithmic ? Math.log : (value: number) => value;
      const pixelOf = (value: number) => ((scale.chart.width - 100) * at(value)) / (at(max) - at(min));
      if (ticks !== undefined) {
        const shown = isUpright || ticks[0]?.name !== undefined ? ticks : spacedTicks(ticks, pixelOf);
        scale.ticks = shown.map(({ value }) => ({ value }));
      } else if (logarithmic) {
        const room = isUpright
          ? Math.min(scale.height, scale.chart.height - 70) / 26
          : (scale.chart.width - 100) / (16 + 8.5 * Math.max(4, formatTick(Math.round(max)).length));
        scale.ticks = fittingLogTicks(min, max, room).map((value) => ({ value }));
      }
    },
    // Chart.js overestimates the room of each name, as if the outer ones stood at the ends of the axis.
    afterCalculateLabelRotation(scale: { labelRotation: number; chart: { width: number } }) {
      if (!hasWords || isUpright || ticks === undefined) return;
      const letters = Math.max(...ticks.flatMap(({ label }) => label).map(({ length }) => length));
      if (7.5 * letters * ticks.length > scale.chart.width - 100)
        scale.labelRotation = Math.max(30, scale.labelRotation);
    },
    // Bars would move the ends of the axis.
    offset: false,
    grid: { color: colours.grid, offset: false },
    border: { color: colours.guide },
  };
}

type Tick = NonNullable<ChartAxis["ticks"]>[number];

/** Leaves out a label that would overprint the one before it. Chart.js does so only for evenly spaced ticks. */
function spacedTicks(ticks: readonly Tick[], pixelOf: (value: number) => number): Tick[] {
  let taken = -Infinity;
  return ticks
    .toSorted((a, b) => a.value - b.value)
    .filter(({ value, label }) => {
      const half = 4.5 * Math.max(...[label].flat().map(({ length }) => length));
      if (pixelOf(value) - half < taken) return false;
      taken = pixelOf(value) + half;
      return true;
    });
}

/** What spans more than a decade and a half needs a logarithmic axis. */
export function isWide(values: readonly number[]): boolean {
  const min = Math.min(...values);
  return min > 0 && Math.max(...values) > 31.6 * min;
}

/** Round values between the ends of a logarithmic axis: the fewer decades it spans, the more in each. */
function logTicks(min: number, max: number): number[] {
  const dense = max > 4 * min ? [1, 1.5, 2, 3, 4, 5, 7] : [1, 1.2, 1.5, 2, 2.5, 3, 4, 5, 6, 8];
  const digits = max > 3000 * min ? [1] : max > 10 * min ? [1, 2, 5] : dense;
  const first = Math.floor(Math.log10(min));
  const decades = min > 0 ? Math.floor(Math.log10(max)) - first + 1 : 0;
  return Array.from({ length: decades }, (_, index) => digits.map((digit) => Number(`${digit}e${first + index}`)))
    .flat()
    .filter((value) => value >= min && value <= max);
}

/** Left to itself, Chart.js would skip every other tick, decades included. */
function fittingLogTicks(min: number, max: number, room: number): number[] {
  const all = logTicks(min, max);
  const choices = [/./, /^[125]e/, /^1e/]
    .map((digits) => all.filter((value) => digits.test(value.toExponential())))
    .filter(({ length }) => length >= 2);
  return choices.find(({ length }) => length <= room) ?? choices.at(-1) ?? [min, max];
}

/** Breaks a title that is longer than its axis; a letter is about 8 pixels wide. */
function fittedTitle(text: string, isUpright: boolean) {
  return ({ chart }: { readonly chart: { readonly width: number; readonly height: number } }) => {
    const room = Math.max(16, Math.floor(((isUpright ? chart.height : chart.width) - 60) / 8));
    const parts = text.split(/ (?=\([^(]*$)/);
    return text.length > room && parts.every(({ length }) => length <= room) ? parts : wrap(text, room);
  };
}
