import type { Time } from "../../kernel/time.ts";
import type { Box } from "../charts/labels.ts";
import { theme } from "./theme.ts";

export interface FaultSpan {
  readonly from: Time;
  /** Null: until the end of the run. */
  readonly to: Time | null;
}

/**
 * Shades the time of each fault, with a line where it begins. Overlapping faults are shaded once, so that many do not
 * hide the curves.
 */
export function drawFaults(
  context: CanvasRenderingContext2D,
  faults: readonly FaultSpan[],
  x: (time: Time) => number,
  { left, right, top, bottom }: Box,
  colour = theme().refused,
): void {
  const [spans, beginnings] = [new Path2D(), new Path2D()];
  for (const { from, to } of faults) {
    const [start, end] = [Math.max(left, x(from)), Math.min(right, to === null ? right : x(to))];
    if (end < start) continue;
    spans.rect(start, top, end - start, bottom - top);
    if (x(from) >= left) beginnings.rect(start, top, 1, bottom - top);
  }
  context.save();
  context.fillStyle = colour;
  context.globalAlpha = 0.1;
  context.fill(spans);
  context.globalAlpha = faults.length > 20 ? 0.25 : 0.8;
  context.fill(beginnings);
  context.restore();
}
