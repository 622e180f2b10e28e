import type { Band, Curve, Look, Panel, Picture } from "../charts/picture.ts";
import { categoryLooks } from "../charts/style.ts";
import {
  bytesPanel,
  type ConvergenceSeries,
  type DrawnSeries,
  detectionPanel,
  hasSlowTail,
  sharePanel,
  tailPanel,
} from "./curve-panels.ts";

export interface ConvergenceOptions {
  readonly heading: string;
  readonly notes: readonly string[];
  readonly legendTitle?: string;
  /** Faults that all series share. */
  readonly faults?: readonly Band[];
}

/** `convergence`, an overview of the curves of several series, followed by each of `curvePictures`. Empty without runs. */
export function convergencePictures(all: readonly ConvergenceSeries[], options: ConvergenceOptions): Picture[] {
  const { faults: _, notes, ...words } = options;
  const singles = curvePictures(all, options);
  const shown = all.filter(({ isSpare }) => !isSpare);
  const panels = (shown.length < all.length ? curvePictures(shown, options) : singles)
    .filter(({ isOffPage }) => !isOffPage)
    .flatMap(({ file, panels }) => panels.map((panel) => ({ ...panel, name: file, title: file })))
    .map((panel) => (panel.name === "dissemination" ? withBounds(panel, drawn(shown)) : panel));
  if (panels.length === 0) return [];
  const means = panels.some(({ name }) => name === "tail") ? "tail and bytes" : "bytes";
  const overview = {
    file: "convergence",
    hasSvg: true,
    isOffPage: true,
    title: `${panels.map(({ name }) => name).join(", ")} over time`,
    ...words,
    notes: [...notes, ...(hasSeeds(all) ? [`lines: median of the seeds (${means}: mean), bands: their range`] : [])],
    panels,
    columns: Math.min(2, panels.length),
  };
  return [overview, ...singles];
}

/** An optional figure for each kind of curve that the runs have. */
export function curvePictures(all: readonly ConvergenceSeries[], options: ConvergenceOptions): Picture[] {
  const { faults = [], notes, heading, ...words } = options;
  const series = drawn(all);
  const [median, mean] = ["median", "mean"].map((line) => `lines: ${line} of the seeds, bands: their range`);
  const figures = [
    {
      file: "dissemination",
      title: "update delivery latency",
      panel: sharePanel(series, "dissemination"),
      key: median,
    },
    { file: "tail", title: "the slowest deliveries", panel: tailPanel(series), key: "mean of the seeds" },
    { file: "detection", title: "failure detection", panel: detectionPanel(series), key: median },
    {
      file: "membership",
      title: "membership known over time",
      panel: sharePanel(series, "membership", faults),
      key: median,
    },
    { file: "bytes", title: "bytes sent", panel: bytesPanel(series, faults), key: mean },
  ];
  return figures
    .filter(({ panel }) => panel.curves.length > 0)
    .map(({ file, title, panel, key = "" }) => ({
      ...words,
      file,
      title,
      heading: heading && `${heading}: ${title}`,
      notes: [...notes, ...(hasSeeds(all) ? [key] : [])],
      panels: [panel],
      isOptional: true,
      isOffPage: file === "tail" && !hasSlowTail(panel),
    }));
}

function hasSeeds(all: readonly ConvergenceSeries[]): boolean {
  return all.some(({ runs }) => runs.length > 1);
}

function drawn(all: readonly ConvergenceSeries[]): DrawnSeries[] {
  const looks = categoryLooks(all.length);
  return all.map((one, index) => ({ ...one, look: looks[index] as Look }));
}

/** Marks the least time in which each series could have reached every node. */
function withBounds<Shown extends Panel>(panel: Shown, series: readonly DrawnSeries[]): Shown {
  const bounds = series.flatMap(({ bound, look, name, label }): Curve[] => {
    if (!bound || bound > (panel.x.to ?? 0)) return [];
    const points = [{ x: bound, y: 1, name: `lower bound of ${name ?? label}` }];
    const shape = { style: "crossRot", turn: 0 } as const;
    return [
      {
        label: "lower bound",
        name: name ?? label,
        isGuide: true,
        points,
        kind: "dots",
        radius: 7,
        look: { colour: look.colour, shape },
      },
    ];
  });
  const least = Math.min(...bounds.map(({ points }) => (points[0]?.x ?? 0) / 1.2));
  const x = panel.x.min === undefined ? panel.x : { ...panel.x, min: Math.min(panel.x.min, least) };
  return { ...panel, x, curves: [...panel.curves, ...bounds] };
}
