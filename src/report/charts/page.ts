import type { Chart, ChartConfiguration, LegendItem } from "chart.js";
import { sumBy } from "../../kernel/sum.ts";
import { wrap } from "../text-layout.ts";
import { arrivalScale } from "./arrival-scale.ts";
import { withBandsNamedOnce } from "./figures.ts";
import { graphConfig, headingHeight } from "./graph.ts";
import { graphKey } from "./graph-key.ts";
import { legendOf, legendTitleOf } from "./legend.ts";
import { drawKey, keyWidth } from "./markers.ts";
import { layOut, panelConfig } from "./panel.ts";
import type { Curve, Picture } from "./picture.ts";
import {
  type CanvasContext,
  colours,
  font,
  fontStack,
  graphGrid,
  graphLayoutWidth,
  maxGraphColumns,
  pictureSize,
} from "./style.ts";

/** A wider picture is laid out at this width and magnified, so that it stays legible when shrunk to a column. */
const layoutWidth = 680;

/** A picture for Chart.js. If its size leaves too little room for the panels, it is laid out larger and scaled down. */
export function pageConfig(picture: Picture): ChartConfiguration {
  return frameConfig({ ...picture, heading: "", notes: [], panels: [] }, (chart) => drawScaled(chart, picture));
}

function drawScaled(chart: Chart, picture: Picture): void {
  const { ctx, width, height } = chart;
  const Page = chart.constructor as typeof Chart;
  const pageAt = (zoom: number, config: ChartConfiguration) =>
    new Page(canvasPart(ctx, Math.round(width * zoom), Math.round(height * zoom)) as never, config);
  const hasRoomAt = (zoom: number) => {
    const page = pageAt(zoom, {
      ...frameConfig(picture, drawPanels),
      plugins: [{ id: "layout-only", beforeRender: () => false }],
    });
    const { rows, width, free } = arrangePanels(page, picture);
    const ofGraphs = arrangeGraphs(page, picture)?.height ?? 0;
    const hasLegendRoom = legendBoxes(page).every((box) => box.width < page.width - 20);
    page.destroy();
    const needed = Math.max(ofGraphs + minPanel.height * rows.length, 0.55 * height * zoom);
    return hasLegendRoom && width >= minPanel.width && free >= needed;
  };
  // At the default size, every picture fits as well as it can.
  const max = Math.max(pictureSize.width / width, pictureSize.height / height);
  const isDense = picture.panels.some(({ labels = [], y }) => labels.length > 8 || y.ticks !== undefined);
  const usual = picture.graphs ? graphLayoutWidth : layoutWidth + 100 * ((picture.columns ?? 1) - 1);
  let zoom = Math.min(1, (isDense ? pictureSize.width : usual) / width);
  while (zoom < max && !hasRoomAt(zoom)) zoom *= 1.1;
  ctx.save();
  ctx.scale(1 / zoom, 1 / zoom);
  pageAt(zoom, frameConfig(picture, drawPanels)).destroy();
  ctx.restore();
}

/** An empty chart with heading and legend, whose area `fill` draws. */
function frameConfig(picture: Picture, fill: (chart: Chart, picture: Picture) => void): ChartConfiguration {
  const entries = legendOf(picture);
  const title = legendTitleOf(picture, entries);
  // An entry without a symbol: on a line of its own, the title would pass for that of the axis above it.
  const titles = title === null ? [] : [{ ...legendItem(title), fontColor: colours.guide }];
  const [headingSize, noteSize] = [16, 12];
  const text = (size: number, weight: "normal" | "bold" = "normal") => ({ family: fontStack, size, weight });
  return {
    type: "line",
    data: { datasets: [] },
    options: {
      responsive: false,
      animation: false,
      devicePixelRatio: 1,
      layout: { padding: { left: 4, right: 4, top: 4, bottom: 0 } },
      plugins: {
        title: {
          display: picture.heading !== "",
          text: fitted(picture.heading.split("\n"), font(headingSize, "bold")),
          color: colours.ink,
          font: text(headingSize, "bold"),
          padding: 3,
        },
        subtitle: {
          display: picture.notes.length > 0,
          text: fitted(picture.notes, font(noteSize)),
          color: colours.guide,
          font: text(noteSize),
          padding: { top: 0, bottom: 4 },
        },
        legend: {
          display: entries.length > 0,
          position: "bottom",
          labels: {
            font: text(14),
            usePointStyle: true,
            pointStyleWidth: keyWidth,
            boxWidth: keyWidth,
            padding: 10,
            generateLabels: () => [...titles, ...entries.map(({ label }) => legendItem(label))],
          },
        },
        tooltip: { enabled: false },
      },
      scales: { x: { type: "linear", display: false }, y: { display: false } },
    },
    plugins: [
      {
        id: "page",
        beforeDraw({ ctx, width, height }) {
          ctx.fillStyle = "#ffffff";
          ctx.fillRect(0, 0, width, height);
        },
        afterDraw(chart) {
          drawKeys(chart, entries);
          fill(chart, picture);
        },
      },
    ],
  };
}

/** Breaks lines to the width of the chart. Chart.js takes a function for a title's text, though its types do not. */
function fitted(lines: readonly string[], style: string): string[] {
  const broken = ({ chart: { ctx, width } }: { readonly chart: Chart }) => {
    ctx.save();
    ctx.font = style;
    const rooms = lines.map((line) => Math.floor((line.length * (width - 40)) / (ctx.measureText(line).width || 1)));
    ctx.restore();
    return lines.flatMap((line, index) =>
      (rooms[index] ?? 0) >= line.length ? line : balanced(line, rooms[index] ?? 0),
    );
  };
  return broken as unknown as string[];
}

/** Lines of about equal length, so that no word is left alone on the last. */
function balanced(text: string, room: number): string[] {
  const lines = wrap(text, room);
  const even = wrap(text, Math.min(room, text.length / lines.length + 10));
  return even.length > lines.length ? lines : even;
}

function legendItem(text: string): LegendItem {
  return { text, fontColor: colours.ink, pointStyle: false, lineWidth: 0 };
}

function legendBoxes({ legend }: Chart) {
  return (legend as { legendHitBoxes?: Record<"left" | "top" | "width" | "height", number>[] }).legendHitBoxes ?? [];
}

/** Chart.js lays the legend out, but cannot draw a line and its marker together. */
function drawKeys(chart: Chart, entries: readonly Curve[]): void {
  for (const [index, curve] of entries.entries()) {
    const box = legendBoxes(chart).at(index - entries.length);
    if (box !== undefined) drawKey(chart.ctx, curve, { x: box.left, y: box.top + box.height / 2 });
  }
}

/** The least size in pixels at which a panel's titles and ticks leave room for its curves. */
const minPanel = { width: 260, height: 200 };

/** In rows, each with the width of the picture and an equal share of the height, after the labels above its panels. */
function arrangePanels({ ctx, chartArea }: Chart, { panels: all, columns: wanted = 1 }: Picture) {
  const panels = withBandsNamedOnce(all);
  // In a narrow, tall picture the panels stand below each other.
  const isNarrow = chartArea.width / wanted < Math.min(minPanel.width, (1.4 * chartArea.height) / panels.length);
  const columns = isNarrow ? 1 : wanted;
  const width = Math.floor(chartArea.width / columns);
  // Panels of one kind keep one size, to be compared. Of different kinds, the first fills a row that would have a gap.
  const isMixed = new Set(panels.map(({ y }) => y.title)).size > 1;
  const gap = isMixed && panels.length % columns === 1 ? columns - 1 : 0;
  const rows = Array.from({ length: Math.ceil(panels.length / columns) }, (_, row) => {
    const each = row === 0 ? (1 + gap) * width : width;
    const inRow = panels
      .slice(Math.max(0, row * columns - gap), (row + 1) * columns - gap)
      .map((panel) => layOut(ctx, panel, each));
    return { inRow, width: each, above: Math.max(...inRow.map(({ above }) => above)) };
  });
  return { rows, width, free: chartArea.height - sumBy(rows, ({ above }) => above) };
}

/** Graphs get all the height, or what they need of its upper part if there are panels. */
function arrangeGraphs({ ctx, chartArea }: Chart, picture: Picture) {
  const { graphs, panels } = picture;
  if (graphs === undefined) return null;
  const isFlat = chartArea.width / graphs.length > chartArea.height / 2;
  const { rows, columns, aspect } = graphGrid(graphs, isFlat && picture.size?.height ? 8 : maxGraphColumns(picture));
  const width = Math.floor(chartArea.width / columns);
  const [key, above] = [graphKey(ctx, graphs, chartArea.width), headingHeight(ctx, graphs, width)];
  const room = (chartArea.height - key.height) / rows;
  const height = Math.floor(panels.length === 0 ? room : Math.min(0.62 * room, above + 20 + aspect * width));
  return { graphs, columns, key, frame: { width, height, above }, height: rows * height + key.height };
}

/** Returns the height that they take. */
function drawGraphs(chart: Chart, picture: Picture): number {
  const arranged = arrangeGraphs(chart, picture);
  if (arranged === null) return 0;
  const { graphs, columns, key, frame, height } = arranged;
  const { left, top } = chart.chartArea;
  const scale = arrivalScale(graphs);
  for (const [index, graph] of graphs.entries()) {
    const [x, y] = [left + (index % columns) * frame.width, top + Math.floor(index / columns) * frame.height];
    drawPart(chart, { x, y, ...frame }, graphConfig(graph, scale, frame));
  }
  key.draw(left, top + height - key.height);
  return height;
}

function drawPart(chart: Chart, box: Record<"x" | "y" | "width" | "height", number>, config: ChartConfiguration): void {
  const { ctx } = chart;
  const Part = chart.constructor as typeof Chart;
  ctx.save();
  ctx.translate(box.x, box.y);
  new Part(canvasPart(ctx, box.width, box.height) as never, config).destroy();
  ctx.restore();
}

function drawPanels(chart: Chart, picture: Picture): void {
  const { chartArea } = chart;
  const ofGraphs = drawGraphs(chart, picture);
  const { rows, free } = arrangePanels(chart, picture);
  let top = chartArea.top + ofGraphs;
  for (const { inRow, width, above } of rows) {
    const height = Math.floor(above + (free - ofGraphs) / rows.length);
    for (const [column, panel] of inRow.entries())
      drawPart(chart, { x: chartArea.left + column * width, y: top, width, height }, panelConfig(panel, above));
    top += height;
  }
}

/** A part of a canvas, from its current origin on, that Chart.js takes for a whole one. */
export function canvasPart(ctx: CanvasContext, width: number, height: number) {
  const nothing = () => {};
  // In a browser, Chart.js also treats it as an element.
  const element = {
    getAttribute: () => "1",
    setAttribute: nothing,
    addEventListener: nothing,
    removeEventListener: nothing,
  };
  const canvas = { width, height, style: {}, getContext: () => part, ...element };
  const own: Record<string | symbol, unknown> = {
    canvas,
    setTransform: nothing,
    resetTransform: nothing,
    clearRect: nothing,
  };
  const part: object = new Proxy(ctx, {
    get(target, name) {
      if (name in own) return own[name];
      const value: unknown = Reflect.get(target, name, target);
      return typeof value === "function" ? value.bind(target) : value;
    },
    set: (target, name, value) => Reflect.set(target, name, value, target),
  });
  return canvas;
}
