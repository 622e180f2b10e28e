import { visibleLine } from "../safe-text.ts";
import { briefLabel } from "./bands.ts";
import type { Curve, Panel, Point } from "./picture.ts";
import { type CanvasContext, colours, font } from "./style.ts";

/**
 * Labels of bands and marks are in rows above the panel, labels of points beside their points. No two labels overlap.
 */

/** Where the values of a panel are, in pixels. */
export interface PanelScales {
  readonly area: Box;
  x(value: number): number;
  y(value: number): number;
}

export interface Box {
  readonly left: number;
  readonly top: number;
  readonly right: number;
  readonly bottom: number;
}

export const rowHeight = 27;
const boxHeight = 21;
const padding = 6;

export interface MarkLabel {
  readonly kind: "band" | "line" | "cross";
  readonly text: string;
  readonly colour: string;
  readonly value: number;
  /** The position of its line. */
  readonly place: number;
  readonly left: number;
  readonly right: number;
  /** From the top. */
  readonly row: number;
}

/**
 * A label starts at its place, or ends there where it would leave the panel. Those that start there are put into the
 * highest free row from left to right and the others from right to left, so that no line crosses another's label on its
 * way down.
 */
export function markLabels(ctx: CanvasContext, panel: Panel, scales: Pick<PanelScales, "x" | "area">): MarkLabel[] {
  const width = scales.area.right - scales.area.left;
  // The labels of bands are cut rather than stacked so high that they squeeze the curves.
  const attempts = [1, 0.6, 0.4, 0.25].map((share) => labelsWithin(ctx, panel, scales, share * width));
  const rowsOf = (labels: MarkLabel[]) => Math.max(3, ...labels.map(({ row }) => row + 1));
  return attempts.reduce((best, other) => (rowsOf(other) < rowsOf(best) ? other : best));
}

function labelsWithin(
  ctx: CanvasContext,
  { marks = [], bands = [] }: Panel,
  { x, area }: Pick<PanelScales, "x" | "area">,
  bandWidth: number,
): MarkLabel[] {
  ctx.font = font(14);
  const named = [
    ...bands.map(({ from, label, colour = colours.faint }) => ({ x: from, label, kind: "band" as const, colour })),
    ...marks.map((mark) => ({ colour: colours.guide, ...mark })),
  ].filter(({ label }) => label !== "");
  const boxes = named.map(({ x: value, label, kind, colour }) => {
    const place = Math.max(area.left, x(value));
    const whole = area.right - area.left;
    const room = kind === "band" ? Math.min(bandWidth, Math.max(area.right - place, Math.min(whole, 200))) : whole;
    const isTooLong = kind === "band" && ctx.measureText(label).width > room - 2 * padding;
    const shown = cutToWidth(ctx, isTooLong ? briefLabel(label) : label, kind === "band", room - 2 * padding);
    const text = `${kind === "cross" ? "× " : ""}${shown}${place > area.right + 1 ? " →" : ""}`;
    const width = Math.ceil(ctx.measureText(text).width) + 2 * padding;
    const fits = place + width <= area.right;
    // A label that ended where its band begins would name the time before it.
    const end = kind === "band" ? area.right : Math.min(place, area.right);
    const left = fits ? place : Math.max(area.left, end - width);
    return { kind, text, colour, value, place, fits, left, right: left + width };
  });
  const starting = boxes.filter(({ fits }) => fits).sort((a, b) => a.place - b.place);
  const ending = boxes.filter(({ fits }) => !fits).sort((a, b) => b.place - a.place);
  const labels: MarkLabel[] = [];
  for (const box of [...starting, ...ending]) {
    const near = labels.filter(({ left, right }) => box.left < right + padding && left < box.right + padding);
    let row = 0;
    while (near.some((other) => other.row === row)) row += 1;
    labels.push({ ...box, row });
  }
  return labels;
}

/** A band's label begins with the kind of fault, and a mark's ends with its value. */
function cutToWidth(ctx: CanvasContext, text: string, isBand: boolean, width: number): string {
  const share = width / ctx.measureText(text).width;
  const length = Math.max(9, Math.floor(share * text.length) - 2);
  if (share >= 1 || length >= text.length) return text;
  return isBand ? `${text.slice(0, length).trimEnd()}…` : visibleLine(text, length);
}

/** Labels are laid out before the width of the axes is known. */
export function alignedLabel(label: MarkLabel, { x, area }: PanelScales): MarkLabel {
  const place = Math.max(area.left, x(label.value));
  const shift = Math.min(place - label.place, area.right - label.right);
  return { ...label, place, left: label.left + shift, right: label.right + shift };
}

/** Labels, and the lines that lead down from them: those of bands to the band, those of marks across the panel. */
export function drawMarkLabels(
  ctx: CanvasContext,
  { top, bottom, right: end }: Box,
  labels: readonly MarkLabel[],
): void {
  const rows = Math.max(...labels.map(({ row }) => row + 1));
  const topOf = ({ row }: MarkLabel) => top - (rows - row) * rowHeight;
  ctx.textAlign = "left";
  ctx.textBaseline = "middle";
  ctx.lineWidth = 1.2;
  for (const label of labels) {
    if (label.kind === "cross" || label.place > end) continue;
    ctx.strokeStyle = label.colour;
    ctx.setLineDash(label.kind === "line" ? [6, 4] : []);
    ctx.beginPath();
    ctx.moveTo(label.place, topOf(label) + boxHeight);
    ctx.lineTo(label.place, label.kind === "line" ? bottom : top);
    ctx.stroke();
  }
  ctx.setLineDash([]);
  for (const label of labels) {
    const { kind, colour, text, left, right } = label;
    if (kind !== "cross") {
      const box = [left + 0.5, topOf(label) + 0.5, right - left - 1, boxHeight] as const;
      ctx.fillStyle = kind === "band" && colour === colours.faint ? colours.bandLabel : "#ffffff";
      ctx.strokeStyle = colour;
      ctx.fillRect(...box);
      ctx.strokeRect(...box);
    }
    ctx.fillStyle = kind === "cross" ? colour : colours.ink;
    ctx.fillText(text, left + padding, topOf(label) + boxHeight / 2 + 1);
  }
}

/** Writes labels beside their points where there is room. Earlier labels take precedence. */
export function drawPointLabels(ctx: CanvasContext, { x, y, area }: PanelScales, { labels = [], curves }: Panel): void {
  if (labels.length === 0) return;
  const sized = labels.map(({ text, radius, isMain, ...point }) => {
    ctx.font = isMain ? font(13, "bold") : font(12);
    const { width } = ctx.measureText(text);
    return { x: x(point.x), y: y(point.y), radius, text, isMain, font: ctx.font, width, height: 15 };
  });
  ctx.textAlign = "left";
  ctx.textBaseline = "middle";
  const inPixels = (point: Point) => ({ x: x(point.x), y: y(point.y) });
  const lines = curves.flatMap(lineSegmentsOf).map(([from, to]): LineSegment => [inPixels(from), inPixels(to)]);
  const boxes = placeLabels(sized, area, lines);
  const placed = sized.flatMap((label, index) => (boxes[index] ? { label, box: boxes[index] } : []));
  ctx.strokeStyle = colours.ink;
  ctx.lineWidth = 0.8;
  for (const { label, box } of placed.filter(({ box }) => box.hasLeader)) {
    ctx.beginPath();
    ctx.moveTo(label.x, label.y);
    ctx.lineTo(...nearestIn(box, label));
    ctx.stroke();
  }
  for (const { label, box } of placed) {
    // Fades the grid, and any line that the label could not avoid.
    ctx.fillStyle = "rgba(255, 255, 255, 0.85)";
    ctx.fillRect(box.left - 1, box.top, label.width + 2, label.height);
    ctx.font = label.font;
    ctx.fillStyle = label.isMain ? colours.ink : colours.faint;
    ctx.fillText(label.text, box.left, (box.top + box.bottom) / 2);
  }
}

type LineSegment = readonly [from: Point, to: Point];

/** The straight pieces of a curve and of its error bars. */
export function lineSegmentsOf({ points, kind, intervals = [] }: Curve): LineSegment[] {
  return points.flatMap((point, index) => {
    const { x, y } = point;
    const [next, across, up] = [points[index + 1], intervals[index]?.x, intervals[index]?.y];
    const segments: LineSegment[] = [];
    if (next && kind === "line") segments.push([point, next]);
    if (next && kind === "steps") segments.push([point, { x: next.x, y }], [{ x: next.x, y }, next]);
    for (const end of across ?? []) segments.push([point, { x: end, y }]);
    for (const end of up ?? []) segments.push([point, { x, y: end }]);
    return segments;
  });
}

/** Whether the segment's bounding box overlaps the box, and the box has corners on both sides of it. */
function crosses([a, b]: LineSegment, box: Box): boolean {
  const [dx, dy] = [b.x - a.x, b.y - a.y];
  if (!overlap(box, around(a.x + dx / 2, a.y + dy / 2, Math.abs(dx) / 2, Math.abs(dy) / 2))) return false;
  const sides = [box.left, box.right].flatMap((x) => [box.top, box.bottom].map((y) => dx * (y - a.y) - dy * (x - a.x)));
  return Math.min(...sides) < 0 && Math.max(...sides) > 0;
}

/** The size of a text, and the position and radius of its point, in pixels. */
export interface SizedLabel {
  readonly x: number;
  readonly y: number;
  readonly radius: number;
  readonly width: number;
  readonly height: number;
}

/**
 * A box for each label in the area, on no point and no other label; null where there is no room. It is beside its own
 * point and clearly farther from all others, or else set apart with a leader line. It avoids `lines` if it can.
 */
export function placeLabels(
  labels: readonly SizedLabel[],
  area: Box,
  lines: readonly LineSegment[] = [],
): ((Box & { hasLeader: boolean }) | null)[] {
  const points = labels.map(({ x, y, radius }) => around(x, y, radius, radius));
  const taken = [...points];
  const place = (label: SizedLabel, lengths: readonly number[]) => {
    const isFree = (box: Box) => isWithin(box, area) && !taken.some((other) => overlap(box, other));
    const isApart = (box: Box) => labels.every((other) => other === label || gapBetween(box, other) > clearance);
    // A line cannot avoid the points that touch its own.
    const obstacles = taken.filter((other, index) => index >= points.length || gapBetween(other, label) > 0);
    const isReachable = (box: Box) => !leaderTo(box, label).some((dot) => obstacles.some((one) => overlap(dot, one)));
    const fitting = (length: number) => boxesAround(label, length).filter((box) => isFree(box) && isApart(box));
    const clearest = (boxes: Box[]) => boxes.find((box) => !lines.some((line) => crosses(line, box))) ?? boxes[0];
    const beside = clearest(fitting(0));
    const box = beside ?? clearest(lengths.flatMap(fitting).filter(isReachable));
    if (box === undefined) return null;
    // Two labels side by side would read as one.
    taken.push(
      { ...box, left: box.left - clearance, right: box.right + clearance },
      ...(beside ? [] : leaderTo(box, label)),
    );
    return { ...box, hasLeader: beside === undefined };
  };
  // Leader lines cut through the room beside other points, so all but that of the first label wait.
  const boxes = labels.map((label, index) => place(label, index === 0 ? leaderLengths : []));
  return labels.map((label, index) => boxes[index] ?? place(label, leaderLengths));
}

function boxesAround({ x, y, radius, width, height }: SizedLabel, distance: number): Box[] {
  return directions.map(([right, down]) => {
    const gap = radius + distance + (right !== 0 && down !== 0 ? 2 : 5);
    return around(x + right * (gap + width / 2), y + down * (gap + height / 2), width / 2, height / 2);
  });
}

/** Dots along the line from a point to its label. */
function leaderTo(box: Box, point: SizedLabel): Box[] {
  const [x, y] = nearestIn(box, point);
  return [0.2, 0.4, 0.6, 0.8].map((part) =>
    around(point.x + part * (x - point.x), point.y + part * (y - point.y), 1, 1),
  );
}

const leaderLengths = [12, 26, 44, 60];
/** A label that is nearer to another point could be taken for that point's. */
const clearance = 8;

function nearestIn({ left, right, top, bottom }: Box, { x, y }: SizedLabel): [x: number, y: number] {
  return [Math.max(left, Math.min(right, x)), Math.max(top, Math.min(bottom, y))];
}

function gapBetween(box: Box, point: SizedLabel): number {
  const [x, y] = nearestIn(box, point);
  return Math.sqrt((x - point.x) * (x - point.x) + (y - point.y) * (y - point.y)) - point.radius;
}

/** Prefers the right side to the left one, and the height of the point to any other. */
const directions = [1, 0, -1].flatMap((right) => [0, -1, 1].map((down) => [right, down] as const));

function around(x: number, y: number, halfWidth: number, halfHeight: number): Box {
  return { left: x - halfWidth, right: x + halfWidth, top: y - halfHeight, bottom: y + halfHeight };
}

function overlap(a: Box, b: Box): boolean {
  return a.left < b.right + 2 && b.left < a.right + 2 && a.top < b.bottom && b.top < a.bottom;
}

function isWithin(inner: Box, { left, top, right, bottom }: Box): boolean {
  return inner.left >= left && inner.right <= right && inner.top >= top && inner.bottom <= bottom;
}
