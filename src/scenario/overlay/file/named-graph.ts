import { ScenarioError } from "../../scenario-error.ts";
import type { Edge } from "../../sites/graph-shapes.ts";

/** A graph with the names that its file gives the nodes. */
export class NamedGraph {
  /** The name of the file's format, such as "an edge list". */
  readonly format: string;
  /** In order of appearance. */
  readonly names: string[] = [];
  /** By index into `names`, in formats whose nodes have both an id and a label. */
  readonly labels = new Map<number, string>();
  /** Indices into `names`, with the file's loops and repeats. */
  readonly edges: Edge[] = [];
  /** Assumptions that the user should check. */
  readonly remarks: string[] = [];
  readonly #indices = new Map<string, number>();

  constructor(format: string) {
    this.format = format;
  }

  /** Returns the index of a node, and adds it if it is new. Names with the same `key` are one node. */
  node(name: string, key = name): number {
    const index = this.#indices.get(key) ?? this.names.push(name) - 1;
    this.#indices.set(key, index);
    return index;
  }

  connect(a: string, b: string): void {
    this.edges.push([this.node(a), this.node(b)]);
  }
}

/** Throws a `ScenarioError` at a line of a graph file, or for the file as a whole. */
export function refuseGraph(file: string, problem: string, line = 0, column = line === 0 ? 0 : 1): never {
  throw new ScenarioError({ file, line, column }, problem);
}

/** Each undirected edge once, without loops. */
export function distinctEdges(edges: readonly Edge[]): Set<string> {
  return new Set(edges.flatMap(([a, b]) => (a === b ? [] : a < b ? `${a} ${b}` : `${b} ${a}`)));
}
