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
  | { readonly kind: "line" | "ring" | "star" | "full-mesh" | "hypercube" | "spanning-tree" }
  | { readonly kind: "tree"; readonly children: number }
  | { readonly kind: "grid" | "torus"; readonly columns: number }
  | { readonly kind: "random"; readonly degree: number; readonly seed: number }
  | { readonly kind: "small-world"; readonly degree: number; readonly rewired: number; readonly seed: number }
  | { readonly kind: "scale-free"; readonly links: number; readonly seed: number }
  | { readonly kind: "nearest"; readonly neighbours: number; readonly randomLinks: number; readonly seed?: number }
  | { readonly kind: "two-level"; readonly seed?: number }
  /** A graph from a file, or from the edges that the scenario lists. */
  | { readonly kind: "file" | "edges" };
