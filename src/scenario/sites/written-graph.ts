import { readAll, ScenarioError, type SourcePosition } from "../scenario-error.ts";
import { show } from "../written.ts";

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

interface WrittenNode extends WrittenElement {
  readonly id: string;
}

interface WrittenEdge extends WrittenElement {
  /** Indices of nodes. */
  readonly from: number;
  readonly to: number;
  readonly directed: boolean;
}

/** The ids by which a file names a node, or the ends of an edge. Any of them may be missing. */
type Ids<Name extends string> = Readonly<Record<Name, string | undefined>>;

/** Finds the nodes that the edges name. `place` is that of the graph. Throws `ScenarioError` with all mistakes. */
export function joinElements(
  place: SourcePosition,
  writtenNodes: readonly (WrittenElement & Ids<"id">)[],
  writtenEdges: readonly (WrittenElement & Ids<"source" | "target"> & Pick<WrittenEdge, "directed">)[],
): Pick<WrittenGraph, "place" | "nodes" | "edges"> {
  const indices = new Map<string, number>();
  const nodes = readAll(writtenNodes, ({ id, ...node }, index) => {
    if (id === undefined) throw new ScenarioError(node.placeOf(), "expected a node with an id");
    if (indices.has(id)) throw new ScenarioError(node.placeOf("id"), `duplicate node ${show(id)}`);
    indices.set(id, index);
    return { ...node, id };
  });
  if (nodes.length === 0) throw new ScenarioError(place, "expected nodes, found none");
  const edges = readAll(writtenEdges, ({ source, target, ...edge }) => {
    const end = (name: string, id: string | undefined): number => {
      if (id === undefined) throw new ScenarioError(edge.placeOf(), `expected an edge with a ${name}`);
      const index = indices.get(id);
      if (index !== undefined) return index;
      throw new ScenarioError(edge.placeOf(name), `the ${name} of this edge, ${show(id)}, is no node`);
    };
    return { ...edge, from: end("source", source), to: end("target", target) };
  });
  return { place, nodes, edges };
}
