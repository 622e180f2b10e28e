import type { FixedOverlay } from "./settings.ts";
import { shapes } from "./shapes.ts";

export function formatShape(overlay: FixedOverlay): string {
  const { shape } = overlay;
  if (shape.kind === "file") return "graph from a file";
  if (shape.kind === "edges") return "graph of listed edges";
  const words = shapes.get(shape.kind)?.words?.(shape) ?? shape.kind;
  if (!("seed" in shape)) return words;
  return `${words} (${overlay.perSeed ? "drawn for each seed" : `seed ${shape.seed}`})`;
}
