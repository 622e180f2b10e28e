import { readAxisUnit, readAxisValue } from "../../scenario/axis-value.ts";
import type { AxisSettings } from "../../scenario/charts.ts";
import { formatOn } from "./axis.ts";
import { valuesOn } from "./panel.ts";
import type { ChartAxis, Panel, Point } from "./picture.ts";

type Warn = (problem: string) => void;

/** The panel with the user's settings for one axis. What cannot be applied is reported, and left out. */
export function withAxisSettings(panel: Panel, on: "x" | "y", settings: AxisSettings, warn: Warn): Panel {
  const { title, ...numeric } = settings;
  const titled = { ...panel[on], ...(title !== undefined && { ownTitle: title }) };
  if (titled.ticks?.some(({ name }) => name !== undefined)) {
    if (Object.keys(numeric).length > 0) warn("this axis has categories, so only its title can be set");
    return { ...panel, [on]: titled };
  }
  const values = valuesOn(panel, on).filter(Number.isFinite);
  const axis = withUnit(withScale(titled, settings, values, warn), settings, warn);
  return withRange({ ...panel, [on]: axis }, on, settings, warn);
}

function withScale(axis: ChartAxis, { scale }: AxisSettings, values: readonly number[], warn: Warn): ChartAxis {
  if (scale === undefined || (scale === "log") === (axis.logarithmic ?? false)) return axis;
  const { min: _, ...open } = axis;
  if (scale === "linear") {
    const [least, most] = rangeOf(values);
    const to = axis.quantity === "share" && axis.to === 1 ? 1 : Math.min(axis.to ?? most, 1.04 * most);
    return { ...open, logarithmic: false, from: Math.min(0, least), to };
  }
  const positive = values.filter((value) => value > 0);
  if (positive.length === 0) {
    warn("a log scale needs values above 0, and there are none");
    return axis;
  }
  if (axis.ticks?.some(({ value }) => value <= 0)) warn("a log scale has no place for 0, which is drawn at the edge");
  const [least, most] = rangeOf(positive);
  const { max = most, ...uncut } = open;
  return {
    // A logarithmic scale has room for the peaks that a linear one cuts off.
    ...(max < most ? uncut : open),
    logarithmic: true,
    from: least / 1.2,
    to: Math.min(1.2 * most, axis.quantity === "share" ? 1 : Infinity),
  };
}

function withUnit(axis: ChartAxis, settings: AxisSettings, warn: Warn): ChartAxis {
  const inTitle = /[([]([^\d()[\]]{1,8})[)\]]$/.exec(settings.title ?? "")?.[1];
  const unit = readAxisUnit(settings.unit ?? inTitle ?? "").get(axis.quantity);
  if (unit === undefined) {
    if (settings.unit !== undefined) warn(mismatch("unit", settings.unit, axis));
    return axis;
  }
  // The labels of a sweep's levels have units of their own.
  const { ticks: _, ...plain } = axis;
  return { ...plain, unit };
}

function withRange(panel: Panel, on: "x" | "y", settings: AxisSettings, warn: Warn): Panel {
  const axis = panel[on];
  const ends: { min?: number; max?: number } = {};
  for (const end of ["min", "max"] as const) {
    const written = settings[end];
    if (written === undefined) continue;
    const value =
      typeof written === "number" && axis.unit ? written * axis.unit.size : readAxisValue(written).get(axis.quantity);
    if (value === undefined) warn(mismatch(end, written, axis));
    else if (value > 0 || !axis.logarithmic) ends[end] = value;
    else if (settings.scale === "log") warn(`${end}: a log scale has no place for ${written}`);
    // Whoever asks for 0 wants a linear scale, whichever the data would get.
    else return withAxisSettings(panel, on, { ...settings, scale: "linear" }, warn);
  }
  if (Object.keys(ends).length === 0) return panel;
  const { min = -Infinity, max = Infinity } = ends;
  const values = valuesOn(panel, on).filter((value) => Number.isFinite(value) && (value > 0 || !axis.logarithmic));
  const isBeforeData = axis.logarithmic && max < rangeOf(values)[0];
  if (min >= max || isBeforeData || !hasDataIn(panel, on, min, max)) {
    const asked = [
      settings.min !== undefined && `from ${settings.min}`,
      settings.max !== undefined && `up to ${settings.max}`,
    ];
    const data = rangeOf(values).map((value) => formatOn(axis.quantity, value));
    warn(
      `the range ${asked.filter(Boolean).join(" ")} holds no data, and is ignored; the data go from ${data.join(" to ")}`,
    );
    return panel;
  }
  const isShown = (value: number) => value >= min && value <= max;
  const { marks = [], bands = [], labels = [] } = panel;
  return {
    ...panel,
    [on]: {
      ...axis,
      // The default for the other end may lie beyond the given one.
      ...((axis.min ?? -Infinity) >= max && { min: max / 10 }),
      ...((axis.max ?? Infinity) <= min && { max: rangeOf(valuesOn(panel, on))[1] }),
      ...ends,
    },
    labels: labels.filter((label) => isShown(label[on])),
    ...(on === "x" && {
      marks: marks.filter(({ x }) => isShown(x)),
      bands: bands.filter(({ from, to }) => to >= min && from <= max),
    }),
  };
}

/** A line that only passes through counts. */
function hasDataIn({ curves }: Panel, on: "x" | "y", min: number, max: number): boolean {
  return curves.some(({ points, kind, isGuide, area }) => {
    const startOf = (point: Point, index: number) =>
      on === "y" && (kind === "bars" || kind === "columns" || area)
        ? 0
        : (points[kind === "dots" ? index : index - 1] ?? point)[on];
    return (
      !isGuide &&
      points.some((point, index) => {
        const [low, high] = rangeOf([startOf(point, index), point[on]]);
        return !Number.isNaN(point.y) && ((point[on] >= min && point[on] <= max) || (high >= min && low <= max));
      })
    );
  });
}

function rangeOf(values: readonly number[]): [number, number] {
  return [values.reduce((a, b) => Math.min(a, b), Infinity), values.reduce((a, b) => Math.max(a, b), -Infinity)];
}

const examples = {
  ns: "200 ms",
  B: "1 MiB",
  "B/s": "10 KiB/s",
  "bit/s": "1 Mbit/s",
  share: "90 %",
  ratio: 2,
  count: 10,
};

function mismatch(field: string, written: string | number, { title, quantity }: ChartAxis): string {
  return `${field}: ${written} is ignored; "${title}" has values such as ${examples[quantity]}`;
}
