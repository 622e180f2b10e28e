import { formatGaugeTolerance, type GaugeMeasurement } from "../../../measure/gauges/gauge.ts";
import { timeBands } from "../../charts/bands.ts";
import type { Curve, Look, Panel, Picture } from "../../charts/picture.ts";
import { categoryLooks, colours } from "../../charts/style.ts";
import type { Report, ReportedRun } from "../report.ts";
import { gaugeNamesOf, gaugeOf } from "../summary/gauge-rows.ts";
import { timeAxis } from "./chart-membership.ts";
import { markAt } from "./chart-parts.ts";

/** A picture for each gauge, with a panel for the first run of each side. All panels have the same axes. */
export function gaugePictures(
  sides: readonly (Pick<Report, "scenario" | "runs"> & { readonly label: string; readonly name?: string })[],
  subject: string,
): Picture[] {
  const firsts = sides.flatMap(({ label, name, scenario, runs: [run] }) =>
    run ? { side: label, series: name ?? subject, scenario, run } : [],
  );
  return gaugeNamesOf(firsts.map(({ run }) => run)).flatMap((name) => {
    const shown = firsts.flatMap(({ run, ...names }) => {
      const gauge = gaugeOf(run, name);
      return gauge?.series.length ? { ...names, gauge, run, ...run } : [];
    });
    if (shown.length === 0) return [];
    const end = Math.max(...shown.map(({ gauge, measurements }) => endOfChange(gauge, measurements)));
    const values = shown
      .flatMap(({ gauge }) => [gauge.target, ...gauge.series.flatMap(({ min, max }) => [min, max])])
      .filter((value) => value !== null);
    const range = { from: values.reduce((a, b) => Math.min(a, b)), to: values.reduce((a, b) => Math.max(a, b)) };
    const panels = shown.map(
      ({ side, gauge, scenario, run, measurements }): Panel => ({
        title: side,
        x: { ...timeAxis, from: 0, max: end },
        y: { title: name, quantity: "count", ...range },
        curves: curvesOf(gauge, measurements.endTime),
        bands: timeBands([{ scenario, runs: [run] }], end),
        marks: markAt([gauge.time], "converged at"),
      }),
    );
    const title = `${name} over time`;
    const tolerances = [...new Set(shown.map(({ gauge }) => formatGaugeTolerance(gauge)))].join(" / ");
    const notes = [`seed ${shown[0]?.seed} · to converge, all live nodes must stay ${tolerances}`];
    const columns = Math.ceil(Math.sqrt(panels.length));
    const overTime = { file: `gauge.${name}`, title, heading: `${subject}: ${title}`, notes, panels, columns };
    const looks = categoryLooks(shown.length);
    const spreads = shown.map(
      ({ side, series, gauge }, index): Curve => ({
        label: side,
        name: series,
        kind: "steps",
        look: looks[index] as Look,
        points: gauge.series.map(({ time, min, max }) => ({ x: time, y: (max ?? Number.NaN) - (min ?? 0) })),
      }),
    );
    return [overTime, spreadPicture(name, spreads, { subject, end, notes: [`seed ${shown[0]?.seed}`] })];
  });
}

/** All sides in one panel. On a logarithmic scale, the slope is the rate of convergence. */
function spreadPicture(
  name: string,
  curves: readonly Curve[],
  { subject, end, notes }: { subject: string; end: number; notes: string[] },
): Picture {
  const spreads = curves.flatMap(({ points }) => points.flatMap(({ y }) => (y > 0 ? y : []))).sort((a, b) => a - b);
  const [least = 0, most = 0] = [spreads[0], spreads.at(-1)];
  // Further down, there are only rounding errors.
  const scale = most > 100 * least && { logarithmic: true, min: Math.max(least, most / 1e6), to: 1.5 * most };
  const title = `spread of ${name}`;
  return {
    file: `gauge.${name}.spread`,
    title,
    heading: `${subject}: ${title}`,
    notes,
    panels: [
      {
        x: { ...timeAxis, from: 0, max: end },
        y: { title: `${name}, max − min`, quantity: "count", ...scale },
        curves,
      },
    ],
    isOptional: true,
    isOffPage: curves.length === 1,
  };
}

/** Leaves out a long flat tail. Values that agree can still move together, so the time of convergence does not tell. */
function endOfChange({ time, series }: GaugeMeasurement, { endTime, faults }: ReportedRun["measurements"]): number {
  const final = series.at(-1)?.median ?? 0;
  const errors = series.map(({ min, max }) => Math.max((max ?? final) - final, final - (min ?? final)));
  const visible = errors.reduce((a, b) => Math.max(a, b)) / 200;
  const flatFrom = series[errors.findLastIndex((error) => error > visible) + 1]?.time ?? endTime;
  const last = faults.reduce((last, { from, to }) => Math.max(last, to ?? from), Math.max(time ?? endTime, flatFrom));
  return Math.min(endTime, 1.25 * last) || endTime;
}

const lines = [
  { of: "max", label: "maximum", look: { colour: colours.second, dash: [9, 5] }, width: 2 },
  { of: "median", label: "median", look: { colour: colours.first }, width: 3 },
  { of: "min", label: "minimum", look: { colour: colours.second, dash: [3, 3] }, width: 2 },
] as const;

function curvesOf({ series, target }: GaugeMeasurement, end: number): Curve[] {
  const curves = lines.map(({ of, ...line }): Curve => {
    const points = series
      .filter(({ time }) => time <= end)
      .map((point) => ({ x: point.time, y: point[of] ?? Number.NaN }));
    // A step is drawn up to the next point, so a gap needs one at its start.
    const steps = points.flatMap((point, index) =>
      Number.isNaN(point.y) ? [{ x: point.x, y: points[index - 1]?.y ?? point.y }, point] : point,
    );
    return { ...line, kind: "steps", points: [...steps, { x: end, y: points.at(-1)?.y ?? Number.NaN }] };
  });
  if (target === null) return curves;
  const points = [0, end].map((x) => ({ x, y: target }));
  const look = { colour: colours.guide, dash: [2, 4] };
  return [{ label: "target", kind: "line", isGuide: true, look, points }, ...curves];
}
