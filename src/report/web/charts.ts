import {
  Chart,
  type ChartDataset,
  Filler,
  LinearScale,
  LineController,
  LineElement,
  LogarithmicScale,
  PointElement,
  ScatterController,
  Tooltip,
} from "chart.js";
import type { Time } from "../../kernel/time.ts";
import { clockText, ticksOf } from "./clock-text.ts";
import { make, setText, swatch } from "./dom.ts";
import { downloadButtons } from "./downloads.ts";
import { drawFaults, type FaultSpan } from "./fault-spans.ts";
import { type Points, valueAt } from "./reported-series.ts";
import { theme } from "./theme.ts";
import { isEmpty, replayPicture, type Series, type TimePanel } from "./time-panel.ts";
import type { View } from "./view.ts";

Chart.register(
  Filler,
  LinearScale,
  LineController,
  LineElement,
  LogarithmicScale,
  PointElement,
  ScatterController,
  Tooltip,
);

/** A chart whose cursor and range follow the timeline, once it is drawn. */
export class PanelChart {
  readonly element: HTMLElement;
  readonly #panel: TimePanel;
  readonly #faults: readonly FaultSpan[];
  readonly #onSeek: (time: Time) => void;
  readonly #canvas: HTMLCanvasElement;
  readonly #cursor = make("div", { class: "cursor", hidden: true });
  readonly #values: HTMLElement[] = [];
  #view: View;
  #drawn: { readonly chart: Chart; readonly points: readonly Points[] } | null = null;

  constructor(panel: TimePanel, faults: readonly FaultSpan[], view: View, onSeek: (time: Time) => void) {
    this.#panel = panel;
    this.#faults = faults;
    this.#view = view;
    this.#onSeek = onSeek;
    this.#canvas = make("canvas", { role: "img", "aria-label": `${panel.title}: ${panel.about}` });
    this.element = make(
      "figure",
      { class: "panel" },
      make(
        "figcaption",
        { title: panel.about },
        panel.look === "points" ? `${panel.title} (log scale)` : panel.title,
        downloadButtons(panel.title, () => replayPicture(panel, faults, this.#view)),
      ),
      make(
        "ul",
        { class: "legend" },
        ...panel.series.map((series, index) => this.#legendEntry(index, series)),
        ...(panel.unmeasured ?? []).map(({ label }) =>
          make("li", { class: "fault-key unmeasured" }, make("span", { class: "swatch" }), label),
        ),
        faults.length === 0 ? null : make("li", { class: "fault-key" }, make("span", { class: "swatch" }), "fault"),
      ),
      make("div", { class: "plot" }, this.#canvas, this.#cursor),
    );
  }

  destroy(): void {
    this.#drawn?.chart.destroy();
    this.#drawn = null;
  }

  /** The element has to be on the page. */
  draw(): void {
    if (this.#drawn !== null) return;
    const points = this.#panel.series.map((series) => series.points());
    if (isEmpty(points)) {
      this.element.remove();
      return;
    }
    this.#drawn = { points, chart: this.#makeChart(points) };
    this.showValues();
  }

  /** The range and the cursor. */
  show(view: View): void {
    this.#view = view;
    if (this.#drawn === null) return;
    const { chart } = this.#drawn;
    const { from, to } = view;
    const { x } = chart.options.scales ?? {};
    if (x !== undefined && (x.min !== from || x.max !== to)) {
      x.min = from;
      x.max = to;
      chart.update("none");
    }
    this.#placeCursor(chart);
  }

  /** The values at the cursor. */
  showValues(): void {
    if (this.#drawn === null || this.#panel.look === "points" || this.#panel.hidesValues) return;
    for (const [index, points] of this.#drawn.points.entries()) {
      const value = valueAt(points, this.#view.time);
      const shown = this.#values[index];
      if (shown !== undefined) setText(shown, value === undefined ? "–" : this.#panel.format(value));
    }
  }

  #makeChart(points: readonly Points[]): Chart {
    const panel = this.#panel;
    const { muted, line } = theme();
    const look = { ticks: { color: muted }, grid: { color: line } };
    return new Chart(this.#canvas, {
      type: "line",
      plugins: [
        // The chart may have become another size by itself.
        { id: "cursor", afterRender: (chart) => this.#placeCursor(chart) },
        {
          id: "faults",
          afterDatasetsDraw: ({ ctx, scales, chartArea }) => {
            const x = (time: Time) => scales.x?.getPixelForValue(time) ?? 0;
            drawFaults(ctx, panel.unmeasured ?? [], x, chartArea, theme().muted);
            drawFaults(ctx, this.#faults, x, chartArea);
          },
        },
      ],
      data: {
        datasets: panel.series.map((series, place) => ({
          ...datasetOf(series, points[place], panel.look, place),
          ...coloursOf(panel, place),
        })),
      },
      options: {
        animation: false,
        responsive: true,
        maintainAspectRatio: false,
        parsing: false,
        normalized: true,
        interaction: { mode: panel.look === "points" ? "nearest" : "index", intersect: panel.look === "points" },
        onClick: (event, _, chart) => {
          const time = chart.scales.x?.getValueForPixel(event.x ?? 0);
          if (time !== undefined) this.#onSeek(time);
        },
        scales: {
          x: {
            type: "linear",
            min: this.#view.from,
            max: this.#view.to,
            grid: look.grid,
            afterBuildTicks: (scale) => Object.assign(scale, { ticks: ticksOf(this.#view, 6) }),
            ticks: { ...look.ticks, maxRotation: 0, callback: (_, index) => ticksOf(this.#view, 6)[index]?.label },
          },
          y: {
            type: panel.look === "points" ? "logarithmic" : "linear",
            stacked: panel.look === "stacked",
            ...(panel.look === "points" ? {} : { min: 0 }),
            ...(panel.max === undefined ? {} : { max: panel.max }),
            grid: look.grid,
            ticks: { ...look.ticks, maxTicksLimit: 5, callback: (value) => panel.format(Number(value)) },
            ...(panel.y.quantity === "B/s" ? binaryTicks : {}),
          },
        },
        plugins: {
          legend: { display: false },
          tooltip: {
            callbacks: {
              title: ([item]) => clockText(item?.parsed.x ?? 0, this.#view),
              label: ({ dataset, parsed }) => `${dataset.label}: ${panel.format(parsed.y ?? 0)}`,
            },
          },
        },
      },
    });
  }

  #placeCursor({ scales, chartArea }: Chart): void {
    const pixel = scales.x?.getPixelForValue(this.#view.time) ?? 0;
    const { left = 0, right = 0 } = chartArea ?? {};
    this.#cursor.hidden = pixel < left - 1 || pixel > right + 1;
    this.#cursor.style.transform = `translateX(${pixel}px)`;
  }

  #legendEntry(index: number, { label, colour }: Series): HTMLElement {
    const value = make("span", { class: "value" });
    this.#values[index] = value;
    const toggle = make("button", { type: "button", "aria-pressed": "true" }, swatch(colour), label, " ", value);
    toggle.addEventListener("click", () => {
      const chart = this.#drawn?.chart;
      if (chart === undefined) return;
      const isShown = !chart.isDatasetVisible(index);
      chart.setDatasetVisibility(index, isShown);
      toggle.setAttribute("aria-pressed", String(isShown));
      chart.update("none");
    });
    return make("li", {}, toggle);
  }

  applyTheme(): void {
    if (this.#drawn === null) return;
    const { chart } = this.#drawn;
    const { muted, line } = theme();
    for (const [index, dataset] of chart.data.datasets.entries()) Object.assign(dataset, coloursOf(this.#panel, index));
    for (const scale of Object.values(chart.options.scales ?? {})) {
      if (scale === undefined) continue;
      scale.ticks = { ...scale.ticks, color: muted };
      scale.grid = { color: line };
    }
    chart.update("none");
  }
}

function coloursOf({ series, look }: TimePanel, place: number) {
  const { series: colours, muted } = theme();
  const colour = colours[series[place]?.colour ?? 0] ?? muted;
  return { borderColor: colour, backgroundColor: look === "stacked" ? colour : `${colour}55` };
}

function datasetOf(
  { label, isDashed }: Series,
  { times, values }: Points = { times: [], values: [] },
  look: TimePanel["look"],
  place: number,
): ChartDataset<"line"> {
  const data = Array.from(times, (x, index) => ({ x, y: values[index] ?? 0 }));
  return {
    label,
    data,
    // Later series on top: dashes let the line below them through.
    order: look === "stacked" ? place : -place,
    stepped: look !== "points" && "before",
    showLine: look !== "points",
    pointRadius: look === "points" ? 2 : 0,
    pointHitRadius: 6,
    borderWidth: look === "stacked" ? 0 : 1.6,
    borderDash: isDashed ? [5, 3] : [],
    fill: look === "stacked" ? (true as const) : false,
  };
}

/** Most charts are never opened or scrolled to. */
export function drawWhenSeen(charts: readonly PanelChart[], signal: AbortSignal): void {
  const observer = new IntersectionObserver((entries) => {
    for (const { target, isIntersecting } of entries)
      if (isIntersecting) charts.find(({ element }) => element === target)?.draw();
  });
  for (const { element } of charts) observer.observe(element);
  signal.addEventListener("abort", () => observer.disconnect());
}

/** What of a scale of Chart.js its callbacks read and set. */
interface Scale {
  max: number;
  ticks: { value: number }[];
}

/** For linear scales of bytes. Chart.js counts in tens; these ticks go up by powers of two. */
const binaryTicks = {
  bounds: "data" as const,
  afterDataLimits(scale: Scale) {
    const step = binaryStep(scale.max);
    scale.max = Math.max(1, Math.ceil(scale.max / step)) * step;
  },
  afterBuildTicks(scale: Scale) {
    const step = binaryStep(scale.max);
    scale.ticks = Array.from({ length: Math.round(scale.max / step) + 1 }, (_, index) => ({ value: index * step }));
  },
};

/** A power of two, of which two to four reach up to `max`. */
function binaryStep(max: number): number {
  return 2 ** Math.ceil(Math.log2(Math.max(1, max) / 4.001));
}
