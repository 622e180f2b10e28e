import type { Chart } from "chart.js";
import type { PanelScales } from "./labels.ts";
import type { Curve, Point } from "./picture.ts";
import type { CanvasContext } from "./style.ts";

export const keyWidth = 38;

/** What stands for a curve in a legend, from its left end on. */
export function drawKey(ctx: CanvasContext, curve: Curve, { x, y }: Point): void {
  const { look, kind, width = 2, radius = 0, area } = curve;
  ctx.save();
  ctx.strokeStyle = look.colour;
  ctx.fillStyle = area ?? look.colour;
  if (kind === "bars" || kind === "columns" || area !== undefined) {
    ctx.lineWidth = 0.5;
    const left = look.shape ? 16 : 8;
    ctx.fillRect(x + left, y - 6, keyWidth - left - 1, 12);
    ctx.strokeRect(x + left, y - 6, keyWidth - left - 1, 12);
    if (look.shape) drawMarker(ctx, curve, { x: x + 7, y });
  } else if (kind === "dots") drawMarker(ctx, curve, { x: x + keyWidth - 8, y });
  else {
    ctx.lineWidth = width;
    ctx.setLineDash([...(look.dash ?? [])]);
    ctx.beginPath();
    ctx.moveTo(x, y);
    ctx.lineTo(x + keyWidth, y);
    ctx.stroke();
    if (radius > 0 || look.shape) drawMarker(ctx, curve, { x: x + keyWidth / 2, y });
  }
  ctx.restore();
}

/** Above each bar, the marker that its series has in the other figures. */
export function drawBarMarkers(chart: Chart, curves: readonly Curve[]): void {
  const { ctx, chartArea } = chart;
  for (const [index, curve] of curves.entries()) {
    if (curve.kind !== "bars" || !curve.look.shape) continue;
    for (const [at, { x, y }] of chart.getDatasetMeta(index).data.entries()) {
      const sign = Math.sign(curve.points[at]?.y ?? 0);
      if (sign && y <= chartArea.bottom) drawMarker(ctx, curve, { x, y: Math.max(chartArea.top, y - 8 * sign) });
    }
  }
}

const markersPerLine = 3;

/** A few markers along each line tell it from the others without colour. They are staggered, since lines coincide. */
export function drawLineMarkers(ctx: CanvasContext, { x, y, area }: PanelScales, curves: readonly Curve[]): void {
  const lines = curves.filter(({ look, radius, kind }) => look.shape && !radius && kind !== "bars");
  const isInside = ({ x, y }: Point) => x >= area.left && x <= area.right && y >= area.top - 1 && y <= area.bottom + 1;
  for (const [index, curve] of lines.entries()) {
    const corners = curve.points.flatMap((point, at, all) => {
      const before = curve.kind === "steps" ? all[at - 1] : undefined;
      return [...(before ? [{ x: x(point.x), y: y(before.y) }] : []), { x: x(point.x), y: y(point.y) }];
    });
    const inside = evenlyAlong(corners).filter(isInside);
    // At 0 and 100 % all lines lie on each other.
    const apart = inside.filter(({ y }) => y > area.top + 1 && y < area.bottom - 1);
    const path = apart.length > 20 ? apart : inside;
    for (let marker = 0; marker < markersPerLine; marker++) {
      const place = path[Math.floor((path.length * (marker + (index + 0.5) / lines.length)) / markersPerLine)];
      if (place !== undefined) drawMarker(ctx, curve, place);
    }
  }
}

/** A place every few pixels. */
function evenlyAlong(corners: readonly Point[]): Point[] {
  const places: Point[] = [];
  let next = 0;
  for (const [index, to] of corners.entries()) {
    const from = corners[index - 1] ?? to;
    const length = Math.abs(to.x - from.x) + Math.abs(to.y - from.y) || 0;
    for (; next < length; next += Math.max(4, length / 1000))
      places.push({ x: from.x + ((to.x - from.x) * next) / length, y: from.y + ((to.y - from.y) * next) / length });
    next -= length;
  }
  return places;
}

// biome-ignore format: the corners of one shape on each line
const outlines = {
  rect: [[-3.5, -3.5], [3.5, -3.5], [3.5, 3.5], [-3.5, 3.5]],
  rectRot: [[0, -5], [5, 0], [0, 5], [-5, 0]],
  triangle: [[0, -5], [4.6, 3.2], [-4.6, 3.2]],
  crossRot: [[0, 0], [-4, -4], [4, 4], [0, 0], [4, -4], [-4, 4]],
} as const;

function drawMarker(ctx: CanvasContext, { look: { colour, shape }, caveat }: Curve, { x, y }: Point): void {
  ctx.beginPath();
  if (shape === undefined || shape.style === "circle") ctx.arc(x, y, 4, 0, 2 * Math.PI);
  else for (const [right, down] of outlines[shape.style]) ctx.lineTo(x + right, y + (shape.turn ? -down : down));
  ctx.closePath();
  ctx.setLineDash([]);
  ctx.lineWidth = 1.5;
  ctx.strokeStyle = colour;
  ctx.fillStyle = caveat ? "#ffffff" : colour;
  ctx.fill();
  ctx.stroke();
}
