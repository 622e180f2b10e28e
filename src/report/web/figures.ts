import { type ActiveElement, Chart, type TooltipItem } from "chart.js";
import { formatDuration } from "../../kernel/units.ts";
import { arrivalScale } from "../charts/arrival-scale.ts";
import { formatTick } from "../charts/axis.ts";
import { figureTables } from "../charts/csv.ts";
import { withBandsNamedOnce } from "../charts/figures.ts";
import { graphConfig, headingHeight } from "../charts/graph.ts";
import { graphKey } from "../charts/graph-key.ts";
import { legendOf, legendTitleOf } from "../charts/legend.ts";
import { drawKey, keyWidth } from "../charts/markers.ts";
import { layOut, panelConfig } from "../charts/panel.ts";
import type { Curve, DrawnNode, Graph, Panel, Picture } from "../charts/picture.ts";
import { graphGrid } from "../charts/style.ts";
import { make } from "./dom.ts";
import { downloadButtons } from "./downloads.ts";

/** Text on a page is smaller than in a picture. */
const scale = 0.82;

/** Draws figures with the code that draws their files, each panel in the size that the page gives it. */
export function showFigures(
  root: HTMLElement,
  pictures: readonly Picture[],
  signal?: AbortSignal,
  picker?: Picker,
): void {
  root.classList.add("charts");
  root.replaceChildren(...pictures.map((picture) => figureOf(picture, signal, { picker })));
}

/** Like `showFigures`, with one legend above all figures for the series that several of them have. */
export function showWithOneLegend(root: HTMLElement, pictures: readonly Picture[]): void {
  const all = pictures.flatMap((picture) => legendOf(picture).map((curve) => ({ picture, curve })));
  // The series of a comparison have names, unlike guides and the lines of a gauge.
  const series = all.filter(({ curve: { name, isGuide, caveat } }) => (name && !isGuide) || caveat);
  const common = series.filter(({ curve }, index) => {
    const places = series.flatMap((other, place) => (isSameEntry(other.curve, curve) ? place : []));
    return places.length > 1 && places[0] === index;
  });
  const shared: SharedLegend = { entries: common.map(({ curve }) => curve), hidden: new Set(), redraws: [] };
  const title = common[0] ? legendTitleOf(common[0].picture, shared.entries) : null;
  const legend = legendList(title, shared.entries, shared.hidden, () => {
    for (const draw of shared.redraws) draw();
  });
  legend.classList.add("shared");
  const figures = pictures.map((picture) => figureOf(picture, undefined, { shared }));
  root.replaceChildren(legend, make("div", { class: "charts" }, ...figures));
}

interface SharedLegend {
  readonly entries: readonly Curve[];
  /** The labels that the reader has switched off. */
  readonly hidden: Set<string>;
  /** Each figure adds the function that draws it. */
  readonly redraws: (() => void)[];
}

function isSameEntry(a: Curve, b: Curve): boolean {
  return a.label === b.label && a.look.colour === b.look.colour;
}

/** Makes the points of a figure that have an `index` selectable. */
export interface Picker {
  /** Drawn behind the curves, and left out of downloads. */
  readonly highlights: readonly Curve[];
  /** The lines of a point's tooltip, below its values. */
  describe(index: number): string[];
  pick(index: number): void;
}

export function figureOf(
  picture: Picture,
  signal: AbortSignal | undefined,
  { picker, shared }: { readonly picker?: Picker | undefined; readonly shared?: SharedLegend } = {},
): HTMLElement {
  const { file, title, notes, graphs = [] } = picture;
  const hidden = new Set<string>();
  const highlighted = withBandsNamedOnce(picture.panels).map((panel) => ({
    ...panel,
    curves: [...(picker?.highlights ?? []), ...panel.curves],
  }));
  const isShown = ({ label }: Curve) => !hidden.has(label) && !shared?.hidden.has(label);
  const shown = (panels: readonly Panel[]) =>
    panels.map((panel) => ({ ...panel, curves: panel.curves.filter(isShown) }));
  const plots = picture.panels.map(() => make("div", { class: "plot" }));
  const ofGraphs = graphs.length === 0 ? null : make("div", { class: "graphs" });
  // Drawing the graphs changes their height, so an empty element reports changes of the width.
  const ruler = make("div", {});
  let charts: Chart[] = [];
  const clear = () => {
    for (const chart of charts) chart.destroy();
  };
  const draw = () => {
    clear();
    charts = shown(highlighted).flatMap((panel, index) =>
      plots[index]?.clientWidth ? drawPanel(plots[index], panel, picker) : [],
    );
    if (ofGraphs?.clientWidth) charts.push(...drawGraphs(ofGraphs, graphs));
  };
  shared?.redraws.push(draw);
  const entries = legendOf({ panels: highlighted }).filter(
    (curve) => !shared?.entries.some((entry) => isSameEntry(entry, curve)),
  );
  const observer = new ResizeObserver(draw);
  for (const plot of [ruler, ...plots]) observer.observe(plot);
  signal?.addEventListener("abort", () => {
    observer.disconnect();
    clear();
  });
  return make(
    "figure",
    { class: plots.length + graphs.length > 1 ? "chart wide" : "chart", "data-figure": file },
    make(
      "figcaption",
      {},
      title,
      " ",
      make("code", {}, file),
      downloadButtons(
        title,
        () => ({ ...picture, panels: shown(picture.panels) }),
        figureTables(picture).map(({ rows }) => rows),
      ),
    ),
    ruler,
    ofGraphs,
    make("div", { class: "curves" }, ...plots),
    legendList(legendTitleOf(picture, entries), entries, hidden, draw),
    notes.length === 0
      ? null
      : make(
          "p",
          { class: "note" },
          ...notes.map((note, index) => make("span", {}, index < notes.length - 1 ? `${note} · ` : note)),
        ),
  );
}

/** A click on an entry adds its label to `hidden`, or takes it out. */
function legendList(title: string | null, curves: readonly Curve[], hidden: Set<string>, draw: () => void) {
  const entries = curves.map((curve) =>
    legendEntry(curve, () => {
      if (!hidden.delete(curve.label)) hidden.add(curve.label);
      draw();
    }),
  );
  return make("ul", { class: "legend curve-legend" }, title === null ? null : make("li", {}, title), ...entries);
}

function legendEntry(curve: Curve, toggle: () => void): HTMLElement {
  const key = make("canvas", { class: "key", width: 2 * keyWidth, height: 28, "aria-hidden": "true" });
  const context = key.getContext("2d") as CanvasRenderingContext2D;
  context.scale(2, 2);
  drawKey(context, curve, { x: 0, y: 7 });
  if (curve.points.length === 0) return make("li", {}, key, curve.label);
  const entry = make("button", { type: "button", "aria-pressed": "true" }, key, curve.label);
  entry.addEventListener("click", () => {
    entry.setAttribute("aria-pressed", String(entry.getAttribute("aria-pressed") === "false"));
    toggle();
  });
  return make("li", {}, entry);
}

function drawPanel(plot: HTMLElement, panel: Panel, picker: Picker | undefined): Chart {
  const [width, height] = [Math.floor(plot.clientWidth / scale), Math.floor(plot.clientHeight / scale)];
  const label = `${panel.y.title} against ${panel.x.title}`;
  const canvas = make("canvas", { width, height, role: "img", "aria-label": label, style: `scale: ${scale}` });
  plot.replaceChildren(canvas);
  const laidOut = layOut(canvas.getContext("2d") as CanvasRenderingContext2D, panel, width);
  const { options, ...config } = panelConfig(laidOut, laidOut.above);
  const valueOn = (on: "x" | "y", { parsed }: TooltipItem<"line">) => {
    const value = parsed[on] ?? 0;
    const tick = panel[on].ticks?.find((tick) => tick.value === (tick.name === undefined ? value : Math.round(value)));
    return [tick?.label ?? [formatTick(value), laidOut[on].unit.name]].flat().join(" ");
  };
  const indexOf = (hits: readonly ActiveElement[]) =>
    hits.flatMap(({ datasetIndex, index }) => panel.curves[datasetIndex]?.points[index]?.index ?? []).slice(0, 1);
  const isPickable = picker !== undefined && panel.curves.some(({ points }) => points[0]?.index !== undefined);
  const callbacks = {
    title: ([item]: TooltipItem<"line">[]) => (item ? valueOn("x", item) : ""),
    label: (item: TooltipItem<"line">) => {
      const curve = panel.curves[item.datasetIndex];
      const point = curve?.points[item.dataIndex];
      return `${curve?.label || panel.y.title}: ${point?.isOffScale ? point.caveat : valueOn("y", item)}`;
    },
    footer: () => indexOf(chart.getActiveElements()).flatMap((index) => picker?.describe(index) ?? []),
  };
  // A highlight repeats the point above it.
  const filter = ({ datasetIndex }: TooltipItem<"line">) =>
    !picker?.highlights.some((one) => one === panel.curves[datasetIndex]);
  const chart: Chart = new Chart(canvas, {
    ...config,
    options: {
      ...options,
      devicePixelRatio: 2 * scale * devicePixelRatio,
      elements: { point: { hitRadius: 10 } },
      interaction: { mode: "nearest", intersect: isPickable },
      plugins: { ...options?.plugins, tooltip: { callbacks, filter } as object },
      onHover: (_, hits) => canvas.style.setProperty("cursor", isPickable && indexOf(hits).length > 0 ? "pointer" : ""),
    },
  });
  // Picking may destroy the chart, which its own `onClick` would not survive.
  canvas.addEventListener("click", (event) => {
    for (const index of indexOf(chart.getElementsAtEventForMode(event, "nearest", { intersect: true }, false)))
      picker?.pick(index);
  });
  return chart;
}

/** Fills the width of `root` with the graphs and their key. */
function drawGraphs(root: HTMLElement, graphs: readonly Graph[]): Chart[] {
  const full = root.clientWidth - 1;
  const { columns, aspect } = graphGrid(graphs, Math.min(4, Math.floor(full / 260)));
  const width = Math.floor(full / columns);
  const ratio = 2 * devicePixelRatio;
  const legend = make("canvas", { role: "img", "aria-label": "the scale of arrival times", style: `width: ${full}px` });
  const ctx = legend.getContext("2d") as CanvasRenderingContext2D;
  const above = headingHeight(ctx, graphs, width);
  const height = Math.round(above + 32 + Math.min(440, width * aspect));
  const key = graphKey(ctx, graphs, full);
  Object.assign(legend, { width: ratio * full, height: ratio * Math.max(1, key.height) });
  ctx.scale(ratio, ratio);
  key.draw(0, 0);
  root.replaceChildren(legend);
  const scale = arrivalScale(graphs);
  const hasSites = graphs.some(({ sites }) => sites.length > 1);
  const callbacks = {
    title: () => "",
    label: ({ raw }: TooltipItem<"scatter">) => describe(raw as DrawnNode, hasSites),
  };
  return graphs.map((graph) => {
    const canvas = make("canvas", { width, height, role: "img", "aria-label": `${graph.name}: ${graph.caption}` });
    legend.before(canvas);
    const { options, ...config } = graphConfig(graph, scale, { width, height, above });
    const plugins = {
      ...options?.plugins,
      tooltip: { mode: "nearest" as const, intersect: false, callbacks: callbacks as object },
    };
    return new Chart(canvas, { ...config, options: { ...options, devicePixelRatio: ratio, plugins } });
  });
}

function describe({ id, site, state, arrival = 0 }: DrawnNode, hasSites: boolean): string {
  const outcome = state === "reached" ? formatDuration(arrival) : state;
  return [`node ${id}`, hasSites && site, outcome].filter(Boolean).join(", ");
}
