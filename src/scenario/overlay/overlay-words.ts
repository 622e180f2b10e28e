import { formatCount, formatPercent } from "../../kernel/units.ts";
import type { FixedOverlay, OverlayShape } from "./settings.ts";

/** `fixed overlay: ring, 50 connections` */
export function formatOverlay({ shape, connections: { length } }: FixedOverlay): string {
  return `fixed overlay: ${formatShape(shape)}, ${formatCount(length)} connection${length === 1 ? "" : "s"}`;
}

export function formatShape(shape: OverlayShape): string {
  switch (shape.kind) {
    case "tree":
      return `tree with fan-out ${shape.children}`;
    case "grid":
      return `grid of width ${shape.columns}`;
    case "random":
      return `random graph of degree ${shape.degree} (seed ${shape.seed})`;
    case "small-world":
      return `small world of degree ${shape.degree} with ${formatPercent(shape.rewired)} rewired (seed ${shape.seed})`;
    case "scale-free":
      return `scale-free graph (seed ${shape.seed})`;
    case "file":
      return "graph from a file";
    default:
      return shape.kind;
  }
}
