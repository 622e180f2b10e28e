import type { Duration } from "../../kernel/time.ts";
import type { View } from "./view.ts";

type Span = Pick<View, "time" | "from" | "to">;

const columns = 160;

/** A value for each column of a sparkline over the visible part of the run. */
export function sampled({ from, to }: Span, valueAt: (time: number) => number): Float64Array {
  return Float64Array.from({ length: columns }, (_, column) =>
    valueAt(from + ((column + 0.5) / columns) * (to - from)),
  );
}

/** Bytes per second from sums over frames. Of frames that share a column the busiest counts. */
export function rates({ from, to }: Span, byFrame: ArrayLike<number>, frame: Duration): Float64Array {
  const width = (to - from) / columns;
  return Float64Array.from({ length: columns }, (_, column) => {
    const first = Math.floor((from + column * width) / frame);
    const end = Math.max(first + 1, Math.floor((from + (column + 1) * width) / frame));
    let most = 0;
    for (let at = first; at < end; at++) most = Math.max(most, byFrame[at] ?? 0);
    return (most * 1e9) / frame;
  });
}

/**
 * A small chart over the visible part of the run, with a line at its moment; a second series hangs down. `max`: the
 * value at full height.
 */
export function sparkline(
  { time, from, to }: Span,
  { up, down, max }: { readonly up: Float64Array; readonly down?: Float64Array; readonly max: number },
): SVGElement {
  const height = down === undefined ? 20 : 40;
  const path = (values: Float64Array, sign: number) => {
    const steps = [...values].map((value, column) => `L${column} ${(20 - (sign * 19 * value) / max).toFixed(2)}h1`);
    return `M0 20${steps.join("")}L${columns} 20Z`;
  };
  const place = ((time - from) / (to - from)) * columns;
  const chart = svg("svg", {
    viewBox: `0 0 ${columns} ${height}`,
    preserveAspectRatio: "none",
    class: "sparkline",
    "aria-hidden": "true",
  });
  chart.append(svg("path", { d: path(up, 1), class: "up" }));
  if (down !== undefined) chart.append(svg("path", { d: path(down, -1), class: "down" }));
  chart.append(svg("line", { x1: place, x2: place, y1: 0, y2: height }));
  return chart;
}

function svg(tag: string, attributes: Readonly<Record<string, string | number>>): SVGElement {
  const element = document.createElementNS("http://www.w3.org/2000/svg", tag);
  for (const [name, value] of Object.entries(attributes)) element.setAttribute(name, String(value));
  return element;
}
