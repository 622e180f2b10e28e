/** A fixed set of gossip connections. */
export interface FixedOverlay {
  readonly shape: OverlayShape;
  /** Node ids: the node that dials, then the one that it dials, which is no farther from node 1. */
  readonly connections: readonly FixedConnection[];
  /**
   * Set if each run draws its own graph, with the run's seed. `connections` are then only those of `shape.seed`, which
   * is 1 in a scenario and in a report.
   */
  readonly perSeed?: true;
}

export type FixedConnection = readonly [from: number, to: number];

export type OverlayShape =
  | { readonly kind: "line" | "ring" | "star" | "full-mesh" }
  | { readonly kind: "tree"; readonly children: number }
  | { readonly kind: "grid"; readonly columns: number }
  | { readonly kind: "random"; readonly degree: number; readonly seed: number }
  | { readonly kind: "small-world"; readonly degree: number; readonly rewired: number; readonly seed: number }
  | { readonly kind: "scale-free"; readonly links: number; readonly seed: number }
  /**
   * Any other graph. This union gains no members, so later shapes have a `name`, such as `two-level`, `torus` or `edges`,
   * with their settings beside it. Only a graph from a file has none.
   */
  | { readonly kind: "file"; readonly name?: string };

/** The shape and its settings, with the kind that a scenario calls it by, or `file` or `edges`. */
export function shapeOf({ shape }: FixedOverlay): { readonly kind: string; readonly seed?: number } {
  if (shape.kind !== "file") return shape;
  const { name = shape.kind, ...settings } = shape;
  return { ...settings, kind: name };
}
