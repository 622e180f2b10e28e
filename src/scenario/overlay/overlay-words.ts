import { formatCount, formatPercent } from "../../kernel/units.ts";
import type { FixedOverlay } from "./settings.ts";

/** `fixed overlay: ring, 50 connections` */
export function formatOverlay(overlay: FixedOverlay): string {
  const { length } = overlay.connections;
  return `fixed overlay: ${formatShape(overlay)}, ${formatCount(length)} connection${length === 1 ? "" : "s"}`;
}

export function formatShape({ shape, perSeed }: FixedOverlay): string {
  const formatSeed = (seed: number) => (perSeed ? "one per seed" : `seed ${seed}`);
  switch (shape.kind) {
    case "tree":
      return `tree with fan-out ${shape.children}`;
    case "grid":
      return `grid of width ${shape.columns}`;
    case "random":
      return `random graph of degree ${shape.degree} (${formatSeed(shape.seed)})`;
    case "small-world":
      return `small world of degree ${shape.degree} with ${formatPercent(shape.rewired)} rewired (${formatSeed(shape.seed)})`;
    case "scale-free":
      return `scale-free graph (${formatSeed(shape.seed)})`;
    case "file":
      return "graph from a file";
    default:
      return shape.kind;
  }
}
