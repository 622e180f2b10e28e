import type { Chart, ChartConfiguration, ChartDataset } from "chart.js";
import { wrap } from "../text-layout.ts";
import { type Extent, extentOf, formatOn, scaleOf } from "./axis.ts";
import { alignedLabel, drawMarkLabels, drawPointLabels, markLabels, type PanelScales, rowHeight } from "./labels.ts";
import { drawBarMarkers, drawLineMarkers } from "./markers.ts";
import type { Curve, Panel, Point } from "./picture.ts";
import { type CanvasContext, colours, font, fontStack } from "./style.ts";

/** All vertical axes are at least as wide, so that panels below each other are aligned. */
const axisWidth = 76;
const rightMargin = 18;

/** A panel with its layout, which has to be known before drawing: the rows of labels reduce its height. */
export function layOut(ctx: CanvasContext, panel: Panel, width: number) {
  const [x, y] = (["x", "y"] as const).map((axis) => extentOf(panel[axis], valuesOn(panel, axis))) as [Extent, Extent];
  const area = { left: axisWidth, right: width - rightMargin, top: 0, bottom: 0 };
  const at = panel.x.logarithmic ? Math.log : (value: number) => value;
  const across = (value: number) =>
    area.left + ((area.right - area.left) * (at(value) - at(x.min))) / (at(x.max) - at(x.min));
  const labels = markLabels(ctx, panel, { x: across, area });
  const above = rowHeight * labels.reduce((rows, { row }) => Math.max(rows, row + 1), 0);
  // A bold letter is about 9.5 pixels wide.
  return { panel, x, y, labels, above, titleLines: wrap(panel.title ?? "", Math.max(12, Math.floor(width / 9.5))) };
}

export function valuesOn({ curves }: Pick<Panel, "curves">, axis: "x" | "y"): number[] {
  return curves.flatMap(({ points }) => points.map((point) => point[axis]));
}

function hasPlace({ x, y }: Panel, point: Point): boolean {
  return !(x.logarithmic && point.x <= 0) && !(y.logarithmic && point.y <= 0);
}

function heldUntil({ points, until = 0 }: Curve, end: number): Curve["points"] {
  const [last, x] = [points.at(-1), Math.min(until, end)];
  return last === undefined || x <= last.x ? points : [...points, { ...last, x }];
}

/**
 * A logarithmic axis has no place for 0. Steps and markers go to its edge. A plain line has a gap instead, since it
 * would get a false slope, and a stack is left alone, since it would grow.
 */
function withZerosAtEdge(curve: Curve, panel: Panel, extents: Record<"x" | "y", Extent>): Curve {
  if (curve.stacked || curve.kind === "bars" || curve.kind === "columns") return curve;
  const withGap = (point: Point) => (hasPlace(panel, point) ? point : { ...point, y: Number.NaN });
  const placed = (on: "x" | "y", value: number) => (panel[on].logarithmic && value === 0 ? extents[on].min : value);
  const atEdge = (point: Point) => ({ ...point, x: placed("x", point.x), y: placed("y", point.y) });
  return { ...curve, points: curve.points.map(curve.kind === "steps" || curve.radius ? atEdge : withGap) };
}

/** The panel for Chart.js, with `above` pixels for labels between title and chart. */
export function panelConfig({ panel, x, y, labels, titleLines }: ReturnType<typeof layOut>, above: number) {
  const { title = "" } = panel;
  const curves = panel.curves.map((curve) =>
    withZerosAtEdge(
      { ...curve, points: heldUntil(curve, x.max).map((point) => (point.isOffScale ? { ...point, y: y.max } : point)) },
      panel,
      { x, y },
    ),
  );
  const withinScales = (curve: Curve) => ({ ...curve, points: curve.points.filter((one) => hasPlace(panel, one)) });
  const draw = (task: (ctx: CanvasContext, places: PanelScales, chart: Chart) => void) => (chart: Chart) => {
    const place =
      (axis: "x" | "y", { unit }: Extent) =>
      (value: number) =>
        chart.scales[axis]?.getPixelForValue((panel[axis].logarithmic ? Math.max(0, value) : value) / unit.size) ?? 0;
    chart.ctx.save();
    task(chart.ctx, { area: chart.chartArea, x: place("x", x), y: place("y", y) }, chart);
    chart.ctx.restore();
  };
  return {
    type: "line",
    data: { datasets: curves.map((_, index) => datasetOf(curves, index, [x.unit.size, y.unit.size])) },
    options: {
      responsive: false,
      animation: false,
      locale: "en",
      layout: { padding: { top: title === "" ? above + 10 : 2, right: rightMargin } },
      plugins: {
        legend: { display: false },
        title: {
          display: title !== "",
          text: titleLines,
          color: colours.ink,
          font: { family: fontStack, size: 15, weight: "bold" },
          padding: { top: 2, bottom: above + 8 },
        },
        tooltip: { enabled: false },
      },
      scales: {
        x: scaleOf(panel.x, x, false),
        y: {
          ...scaleOf(panel.y, y, true),
          stacked: curves.some(({ stacked }) => stacked),
          afterFit: (scale: { width: number }) => Object.assign(scale, { width: Math.max(axisWidth, scale.width) }),
        },
      },
    },
    plugins: [
      {
        id: "annotations",
        beforeDatasetsDraw: draw((ctx, places) => {
          clipTo(ctx, places.area);
          drawBands(ctx, places, panel);
          for (const curve of curves.filter(({ kind }) => kind !== "columns")) drawIntervals(ctx, places, curve);
        }),
        afterDatasetsDraw: draw((ctx, places, chart) => {
          drawBarMarkers(chart, curves);
          drawColumnValues(ctx, places, { ...panel, curves });
          for (const curve of curves) drawLowerBounds(ctx, places, curve);
          drawLineMarkers(ctx, places, curves.map(withinScales));
          const aligned = labels.map((label) => alignedLabel(label, places));
          drawMarkLabels(ctx, places.area, aligned);
          drawPointLabels(ctx, places, panel);
        }),
      },
    ],
  } as ChartConfiguration;
}

function datasetOf(curves: readonly Curve[], index: number, [xUnit, yUnit]: readonly [number, number]): ChartDataset {
  const { points, look, kind, width = 2, radius = 0, area, stacked = false, caveat } = curves[index] as Curve;
  const { colour, dash = [], shape = { style: "circle", turn: 0 } } = look;
  const isFirst = !curves.slice(0, index).some((other) => other.stacked);
  return {
    type: kind === "bars" || kind === "columns" ? "bar" : "line",
    ...(kind === "columns" && { grouped: false }),
    data: points.map(({ x, y }) => ({ x: x / xUnit, y: y / yUnit })),
    // Chart.js draws the highest first; it also stacks, and sets bars side by side, in this order.
    order: kind === "bars" || stacked ? 0 : -index,
    stack: stacked ? "all" : `${index}`,
    stepped: kind === "steps",
    showLine: kind !== "dots",
    borderColor: colour,
    backgroundColor: kind === "columns" && caveat ? "#ffffff" : (area ?? colour),
    borderWidth: width,
    borderDash: [...dash],
    pointRadius: radius,
    pointStyle: shape.style,
    pointRotation: shape.turn,
    ...(radius > 0 && {
      pointHoverRadius: radius + 1,
      pointBackgroundColor: points.map((point) => ((point.caveat ?? caveat) ? "#ffffff" : (point.colour ?? colour))),
      pointBorderColor: points.map((point) => point.colour ?? colour),
    }),
    pointBorderWidth: 1.5,
    fill: area === undefined ? false : stacked && !isFirst ? "-1" : "origin",
    maxBarThickness: 110,
    clip: radius + 2,
  } as ChartDataset;
}

function drawBands(ctx: CanvasContext, { x, area }: PanelScales, { bands = [] }: Panel): void {
  for (const { from, to, colour } of bands) {
    ctx.fillStyle = colour ?? colours.band;
    ctx.globalAlpha = colour ? 0.2 : 1;
    // A moment is a thin line.
    ctx.fillRect(x(from), area.top, Math.max(1.5, x(to) - x(from)), area.bottom - area.top);
  }
  ctx.globalAlpha = 1;
}

/** A line over each interval, with an arrow where it leaves the panel, or one shaded area. */
function drawIntervals(
  ctx: CanvasContext,
  { x, y, area }: PanelScales,
  { points, intervals = [], look, shaded, kind }: Curve,
): void {
  ctx.beginPath();
  const known = points.flatMap((point, index) =>
    Number.isNaN(point.y) ? [] : { ...point, across: intervals[index]?.x, up: intervals[index]?.y },
  );
  if (shaded) {
    const upright = known.flatMap(({ x: at, up }, index) => {
      const until = kind === "steps" ? known[index + 1]?.x : undefined;
      return up ? [{ at, up }, ...(until === undefined ? [] : [{ at: until, up }])] : [];
    });
    for (const { at, up } of upright) ctx.lineTo(x(at), y(up[0]));
    for (const { at, up } of upright.reverse()) ctx.lineTo(x(at), y(up[1]));
    ctx.fillStyle = look.colour;
    ctx.globalAlpha = 0.15;
    ctx.fill();
    ctx.globalAlpha = 1;
    return;
  }
  for (const { x: at, y: height, across, up } of known) {
    if (across) {
      line(ctx, [x(across[0]), y(height)], [x(across[1]), y(height)]);
      if (x(across[0]) < area.left - 1) arrow(ctx, [area.left, y(height)], [1, 0]);
      if (x(across[1]) > area.right + 1) arrow(ctx, [area.right, y(height)], [-1, 0]);
    }
    if (up) {
      line(ctx, [x(at), y(up[0])], [x(at), y(up[1])]);
      for (const end of up) line(ctx, [x(at) - 4, y(end)], [x(at) + 4, y(end)]);
      if (y(up[0]) > area.bottom + 1) arrow(ctx, [x(at), area.bottom], [0, -1]);
      if (y(up[1]) < area.top - 1) arrow(ctx, [x(at), area.top], [0, 1]);
    }
  }
  ctx.strokeStyle = look.colour;
  ctx.lineWidth = 1.2;
  ctx.stroke();
}

/** The range of each column in front of it, and its value above both where the neighbours leave room. */
function drawColumnValues(ctx: CanvasContext, places: PanelScales, { curves, y: { quantity } }: Panel): void {
  const { x, y, area } = places;
  ctx.save();
  Object.assign(ctx, { font: font(13), fillStyle: colours.ink, textAlign: "center", textBaseline: "bottom" });
  const columns = curves.filter(({ kind, isGuide }) => kind === "columns" && !isGuide);
  const textsOf = ({ points }: Curve) =>
    points.map((point) => (point.isLowerBound ? "> " : "") + formatOn(quantity, point.y));
  const hasRoom = columns.flatMap(textsOf).every((text) => ctx.measureText(text).width < x(1) - x(0) - 2);
  for (const curve of columns) {
    for (const [index, point] of hasRoom ? curve.points.entries() : []) {
      const top = Math.min(y(curve.intervals?.[index]?.y?.[1] ?? point.y), y(point.y) - (point.isLowerBound ? 14 : 0));
      if (top > area.top && top <= area.bottom) ctx.fillText(textsOf(curve)[index] ?? "", x(point.x), top - 4);
    }
    ctx.save();
    clipTo(ctx, area);
    drawIntervals(ctx, places, { ...curve, look: { colour: colours.ink } });
    ctx.restore();
  }
  ctx.restore();
}

function clipTo(ctx: CanvasContext, { left, top, right, bottom }: PanelScales["area"]): void {
  ctx.beginPath();
  ctx.rect(left, top, right - left, bottom - top);
  ctx.clip();
}

function drawLowerBounds(ctx: CanvasContext, { x, y, area }: PanelScales, { points, look, radius = 0 }: Curve): void {
  for (const point of points.filter(({ isLowerBound }) => isLowerBound)) {
    const [across, up] = [x(point.x), y(point.y)];
    if (!(across >= area.left && across <= area.right && up >= area.top && up <= area.bottom)) continue;
    const tip = [across, up - radius - 14] as const;
    ctx.beginPath();
    line(ctx, [across, up - radius], tip);
    arrow(ctx, tip, [0, 1]);
    ctx.strokeStyle = point.colour ?? look.colour;
    ctx.lineWidth = 1.5;
    ctx.stroke();
  }
}

function line(ctx: CanvasContext, from: readonly [number, number], to: readonly [number, number]): void {
  ctx.moveTo(...from);
  ctx.lineTo(...to);
}

/** An arrowhead with its tip at a place and its two sides going back from there. */
function arrow(ctx: CanvasContext, [x, y]: readonly [number, number], [right, down]: readonly [number, number]): void {
  const length = 9;
  for (const side of [-0.5, 0.5])
    line(ctx, [x, y], [x + length * (right + side * down), y + length * (down + side * right)]);
}
