import { Chart, type ChartDataset } from "chart.js";
import { formatMetric } from "../format.ts";
import type { CurvesData } from "../html/convergence-block.ts";
import { decadeTicks } from "./decade-ticks.ts";
import { make } from "./dom.ts";
import { onThemeChange, theme } from "./theme.ts";
import { binaryTicks } from "./ticks.ts";

type Panel = CurvesData["panels"][number];

/**
 * Draws the panels of the convergence picture side by side or, on a narrow screen, one below the other. A click in the
 * legend hides a series.
 */
export function startConvergence(root: HTMLElement, { panels, legendTitle }: CurvesData): void {
  const hidden = new Set<string>();
  const canvases = panels.map(({ y }) => make("canvas", { role: "img", "aria-label": `${y.title} over time` }));
  const series = new Map(
    panels.flatMap(({ curves }) => curves).flatMap(({ label, look }) => (label ? [[look.colour, label]] : [])),
  );
  const entries = [...series].map(([colour, label]) => {
    const entry = make(
      "button",
      { type: "button", "aria-pressed": "true" },
      make("span", { class: "key", style: `background: ${colour}` }),
      label,
    );
    entry.addEventListener("click", () => {
      if (!hidden.delete(colour)) hidden.add(colour);
      entry.setAttribute("aria-pressed", String(!hidden.has(colour)));
      draw();
    });
    return make("li", {}, entry);
  });
  const figures = panels.map(({ title = "" }, index) =>
    make("figure", {}, make("figcaption", {}, title), make("div", { class: "plot" }, canvases[index] ?? null)),
  );
  root.replaceChildren(
    make("ul", { class: "legend" }, legendTitle === undefined ? null : make("li", {}, `${legendTitle}:`), ...entries),
    make("div", { class: "curves" }, ...figures),
  );
  let charts: Chart<"line">[] = [];
  const draw = () => {
    for (const chart of charts) chart.destroy();
    charts = panels.map((panel, index) => {
      const curves = panel.curves.filter(({ look }) => !hidden.has(look.colour));
      return chartOf(canvases[index] as HTMLCanvasElement, { ...panel, curves });
    });
  };
  onThemeChange(draw);
  draw();
}

function chartOf(canvas: HTMLCanvasElement, { x, y, curves, bands = [] }: Panel): Chart<"line"> {
  return new Chart(canvas, {
    type: "line",
    data: { datasets: curves.flatMap(datasetsOf) },
    options: {
      animation: false,
      maintainAspectRatio: false,
      interaction: { mode: "nearest", intersect: false },
      scales: {
        x: {
          ...scaleOf(x),
          bounds: "data",
          min: x.from ?? 0,
          max: x.to ?? Math.max(1, ...curves.map(({ points }) => points.at(-1)?.x ?? 0)),
        },
        y: { ...scaleOf(y), min: 0, ...(y.quantity === "share" ? { max: 1 } : binaryTicks) },
      },
      plugins: {
        legend: { display: false },
        tooltip: {
          filter: ({ dataset }) => dataset.label !== undefined,
          callbacks: {
            title: ([item]) => (item === undefined ? "" : formatMetric(item.parsed.x ?? 0, x.quantity as "ns")),
            label: ({ dataset, parsed }) =>
              dataset.label
                ? `${dataset.label}: ${formatMetric(parsed.y ?? 0, y.quantity as "share" | "B")}`
                : "lower bound",
          },
        },
      },
    },
    plugins: [
      {
        id: "faults",
        beforeDatasetsDraw({ ctx, scales, chartArea: { top, height, right } }) {
          ctx.fillStyle = `${theme().refused}30`;
          for (const { from, to } of bands) {
            const [left = 0, end = 0] = [from, to].map((time) => scales.x?.getPixelForValue(time));
            ctx.fillRect(left, top, Math.max(2, Math.min(end, right) - left), height);
          }
        },
      },
    ],
  });
}

/** The line, and before it the two edges of its band. */
function datasetsOf({
  label,
  points,
  intervals,
  shaded,
  look,
  kind,
  radius = 0,
}: Panel["curves"][number]): ChartDataset<"line">[] {
  const shared = { stepped: kind === "steps", pointRadius: 0, clip: 8 };
  const edge = (end: 0 | 1): ChartDataset<"line"> => ({
    ...shared,
    data: points.map(({ x, y }, index) => ({ x, y: intervals?.[index]?.y?.[end] ?? y })),
    borderWidth: 0,
    pointHoverRadius: 0,
    backgroundColor: shaded ?? "",
    fill: end === 1 ? "-1" : false,
  });
  const line: ChartDataset<"line"> = {
    ...shared,
    label,
    data: [...points],
    borderColor: look.colour,
    backgroundColor: look.colour,
    borderWidth: 2,
    borderDash: [...(look.dash ?? [])],
    ...(kind === "dots" ? { pointRadius: radius - 1, pointStyle: "triangle", rotation: 180, pointBorderWidth: 0 } : {}),
  };
  return shaded === undefined ? [line] : [edge(0), edge(1), line];
}

function scaleOf({ title, quantity, logarithmic }: Panel["x"]) {
  const { muted, line } = theme();
  const callback = (value: number | string) => formatMetric(Number(value), quantity as "ns");
  return {
    ...(logarithmic ? { type: "logarithmic" as const, ...decadeTicks } : { type: "linear" as const }),
    title: { display: true, text: title, color: muted },
    ticks: { color: muted, maxTicksLimit: 6, maxRotation: 0, includeBounds: false, callback },
    grid: { color: line },
  };
}
