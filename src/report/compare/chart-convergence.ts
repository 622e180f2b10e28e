import type { ConvergenceCurves, CurvePoint } from "../../measure/convergence-curves.ts";
import { median } from "../../measure/statistics.ts";
import type { Band, ChartAxis, Curve, Look, Panel, Picture } from "../charts/picture.ts";
import { categoryLooks, paler } from "../charts/style.ts";

/** One scenario, or one point of a sweep. */
export interface ConvergenceSeries {
  readonly label: string;
  /** One for each seed. */
  readonly runs: readonly ConvergenceCurves[];
  /** Its own lower bound of the time to reach every node; null for none. */
  readonly bound: number | null;
  /** What it did less of than the others, which flatters its curves; null for nothing. */
  readonly loss: string | null;
  /** Its run was interrupted, so its curves end with their last point. */
  readonly isCutShort?: boolean;
}

export interface ConvergenceOptions {
  readonly heading: string;
  readonly notes: readonly string[];
  readonly legendTitle?: string;
  /** What the curves of bytes count; the payload by default. */
  readonly bytes?: "payload" | "wire bytes";
  /** Faults that all series share. */
  readonly faults?: readonly Band[];
}

/**
 * Membership, dissemination and bytes over time: the median of each series, in a band from its lowest to its highest
 * seed. Null without runs.
 */
export function convergencePicture(all: readonly ConvergenceSeries[], options: ConvergenceOptions): Picture | null {
  const { faults = [], bytes = "payload", notes, ...words } = options;
  const looks = categoryLooks(all.length);
  const series = all.map((one, index) => ({
    ...one,
    label: one.loss ? `${one.label} (${one.loss})` : one.label,
    look: looks[index] as Look,
  }));
  const panels = [
    membershipPanel(series, faults),
    disseminationPanel(series),
    bytesPanel(series, faults, bytes),
  ].filter(({ curves }) => curves.length > 0);
  if (panels.length === 0) return null;
  const key = [
    ...(all.some(({ runs }) => runs.length > 1) ? ["lines: median of the seeds, bands: lowest to highest"] : []),
    ...(panels.some(({ curves }) => curves.some(isBound))
      ? ["triangles (staggered): lower bound of the time to reach every node"]
      : []),
  ];
  return {
    file: "convergence",
    hasSvg: true,
    title: "membership, dissemination and bytes over time",
    ...words,
    notes: [...notes, ...(key.length === 0 ? [] : [key.join(" · ")])],
    panels,
    columns: panels.length,
  };
}

type Drawn = ConvergenceSeries & { readonly look: Look };
type Steps = readonly CurvePoint[];

function isBound({ kind }: Curve): boolean {
  return kind === "dots";
}

function membershipPanel(series: readonly Drawn[], faults: readonly Band[]): Panel {
  const x = shareTimeAxis("virtual time", series, "membership");
  return {
    title: "membership",
    x,
    y: { title: "membership known", quantity: "share", to: 1 },
    curves: shareCurves(series, "membership", x),
    bands: faults.filter(({ from }) => from < x.to),
  };
}

function disseminationPanel(series: readonly Drawn[]): Panel {
  const x = shareTimeAxis("time since publication", series, "dissemination");
  const curves = shareCurves(series, "dissemination", x);
  const bounds = series.flatMap(({ bound, look }, index): Curve[] => {
    if (!bound || bound > x.to || curves.length === 0) return [];
    // One below the other, since bounds are often equal.
    const points = [{ x: Math.max(x.from, bound), y: 1 - 0.025 * index }];
    return [{ label: "", points, kind: "dots", radius: 6, look: { ...look, shape: { style: "triangle", turn: 180 } } }];
  });
  return {
    title: "dissemination",
    x,
    y: { title: "share of deliveries", quantity: "share", to: 1 },
    curves: [...curves, ...bounds],
  };
}

function bytesPanel(series: readonly Drawn[], faults: readonly Band[], counted: string): Panel {
  const most = Math.max(0, ...series.flatMap(({ runs }) => runs.map(({ bytes }) => bytes.at(-1)?.[1] ?? 0)));
  return {
    title: "bytes",
    x: { title: "virtual time", quantity: "ns" },
    y: { title: `cumulative ${counted}`, quantity: "B", to: most },
    curves: series.flatMap((one) => {
      const runs = one.runs.map(({ bytes }) => bytes);
      return runs.length === 0 ? [] : [bandedCurve(one, runs, timesOf(runs), "line")];
    }),
    bands: faults,
  };
}

type TimeAxis = ChartAxis & { readonly from: number; readonly to: number };

/**
 * Up to the last change of any curve. Logarithmic where the fastest curve would otherwise be a wall at the left edge.
 */
function shareTimeAxis(title: string, series: readonly Drawn[], name: "membership" | "dissemination"): TimeAxis {
  const curves = series.flatMap(({ runs }) => runs.map((run) => run[name]));
  const timeAt = (curve: Steps, part: number) => {
    const highest = Math.max(...curve.map(([, share]) => share));
    return curve.find(([time, share]) => time > 0 && share >= part * highest)?.[0] ?? [];
  };
  const least = (part: number) => Math.min(...curves.flatMap((curve) => timeAt(curve, part)));
  const last = Math.max(0, ...curves.map((curve) => curve.at(-1)?.[0] ?? 0));
  // A curve that never moves stays where it is for the whole run.
  const end =
    last > 0 ? last : Math.max(1, ...series.flatMap(({ runs }) => runs.map(({ bytes }) => bytes.at(-1)?.[0] ?? 0)));
  const logarithmic = end > 30 * least(0.9);
  const from = logarithmic ? least(0.05) / 2 : 0;
  return { title, quantity: "ns", logarithmic, from, to: end * (logarithmic ? 1.5 : 1.08) };
}

function shareCurves(series: readonly Drawn[], name: "membership" | "dissemination", { from, to }: TimeAxis): Curve[] {
  return series.flatMap((one) => {
    const runs = one.runs.map((run) => run[name]).filter(({ length }) => length > 0);
    const times = [from, ...timesOf(runs).filter((time) => time > from), ...(one.isCutShort ? [] : [to])];
    return runs.length === 0 ? [] : [bandedCurve(one, runs, times, "steps")];
  });
}

/** When any run changes, thinned to what a panel can show. */
function timesOf(runs: readonly Steps[]): number[] {
  const times = [...new Set(runs.flatMap((run) => run.map(([time]) => time)))].sort((a, b) => a - b);
  const every = Math.ceil(times.length / 300);
  return times.filter((_, index) => index % every === 0 || index === times.length - 1);
}

function bandedCurve(
  { label, look }: Drawn,
  runs: readonly Steps[],
  times: readonly number[],
  kind: "steps" | "line",
): Curve {
  const values = times.map((time) => runs.map((run) => valueAt(run, time, kind)));
  const band = {
    intervals: values.map((all) => ({ y: [Math.min(...all), Math.max(...all)] as const })),
    shaded: paler(look.colour),
  };
  const points = times.map((x, index) => ({ x, y: median(values[index] ?? []) ?? 0 }));
  return { label, points, kind, look, width: 2.5, ...(runs.length > 1 ? band : {}) };
}

function valueAt(run: Steps, time: number, kind: "steps" | "line"): number {
  const index = run.findLastIndex(([at]) => at <= time);
  const [[from, value] = [0, 0], next] = [run[index], run[index + 1]];
  return kind === "steps" || next === undefined
    ? value
    : value + ((next[1] - value) * (time - from)) / (next[0] - from);
}
