import type { SourcePosition } from "../scenario-error.ts";

/** What a file says of a graph, whatever its format. */
export interface WrittenGraph {
  readonly place: SourcePosition;
  readonly format: "GraphML" | "GML";
  /** The attributes of the graph as a whole. */
  readonly attributes: ReadonlyMap<string, string>;
  readonly nodes: readonly WrittenNode[];
  readonly edges: readonly WrittenEdge[];
}

/** The attributes of a node or an edge by their names in the file; values are text without the space around them. */
export interface WrittenElement {
  readonly attributes: ReadonlyMap<string, string>;
  /** Where an attribute stands, or else the element. */
  readonly placeOf: (attribute?: string) => SourcePosition;
}

export interface WrittenNode extends WrittenElement {
  readonly id: string;
}

export interface WrittenEdge extends WrittenElement {
  /** Indices of nodes. */
  readonly from: number;
  readonly to: number;
  readonly directed: boolean;
}
