import { Chart, type TooltipItem } from "chart.js";
import { formatDuration } from "../../kernel/units.ts";
import { arrivalScale } from "../charts/arrival-scale.ts";
import { graphConfig, headingHeight } from "../charts/graph.ts";
import { graphKey } from "../charts/graph-key.ts";
import type { DrawnNode, Graph } from "../charts/picture.ts";
import { graphGrid } from "../charts/style.ts";
import { make } from "./dom.ts";

/** Fills the width of `root` with the graphs and their key. */
export function drawGraphs(root: HTMLElement, graphs: readonly Graph[]): Chart[] {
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
