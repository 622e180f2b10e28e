import { elidedList } from "../../../kernel/words.ts";
import { ScenarioError } from "../../scenario-error.ts";
import type { Edge } from "../../sites/graph-shapes.ts";
import type { WrittenGraph } from "../../sites/written-graph.ts";
import type { Grid } from "../../table/grid.ts";
import { show } from "../../written.ts";

/** By name, as the file writes them. */
export type Attributes = Iterable<readonly [name: string, text: string]>;

/** A graph with the names that its file gives the nodes. */
export class NamedGraph {
  /** The name of the file's format, such as "an edge list". */
  readonly format: string;
  /** In order of appearance. */
  readonly names: string[] = [];
  /** By index into `names`, in formats whose nodes have both an id and a label. */
  readonly labels = new Map<number, string>();
  /** By index into `names`: what else JSON calls a node. Unlike a label, it never decides the node's id. */
  readonly aliases = new Map<number, string>();
  /** Indices into `names`, with the file's loops and repeats. */
  readonly edges: Edge[] = [];
  /** By index into `edges`. The line is 0 where it is unknown. */
  readonly attributes = new Map<number, { readonly line: number; readonly values: ReadonlyMap<string, string> }>();
  /** The attributes of the graph as a whole. */
  properties: ReadonlyMap<string, string> = new Map();
  /** Undefined where the file does not say. */
  isDirected: boolean | undefined;
  /** Whether a log or a table of something else would have been read just as well. */
  mayBeOther = false;
  /** All that a GraphML or GML file says. */
  written: WrittenGraph | undefined;
  /** The table that it was read from, on which its numbers depend. */
  table: Grid | undefined;
  /** Assumptions that the user should check. */
  readonly remarks: string[] = [];
  readonly #indices = new Map<string, number>();

  constructor(format: string, isDirected?: boolean) {
    this.isDirected = isDirected;
    this.format = format;
  }

  /** Returns the index of a node, and adds it if it is new. Names with the same `key` are one node. */
  node(name: string, key = name): number {
    return this.#indices.getOrInsertComputed(key, () => this.names.push(name) - 1);
  }

  connect(a: string, b: string, attributes?: Attributes): void {
    this.link(this.node(a), this.node(b), attributes);
  }

  link(a: number, b: number, attributes: Attributes = [], line = 0): void {
    const values = new Map(attributes);
    this.attributes.set(this.edges.length, { line, values: values.size === 0 ? none : values });
    this.edges.push([a, b]);
  }

  /**
   * Whether errors may quote its names, since no list of secrets looks like it: it is GraphML or GML, its nodes are
   * numbers, or an edge begins where another ends.
   */
  get isQuotable(): boolean {
    if (this.written !== undefined || this.names.every((name) => /^\d{1,5}$/.test(name))) return true;
    const links = this.edges.filter(([a, b]) => a !== b);
    const targets = new Set(links.map(([, b]) => b));
    return links.some(([a]) => targets.has(a));
  }

  /** For a matrix: one of only zeros and ones has no weights. */
  withoutUnitWeights(): this {
    const isOne = (text = "1") => /^true$/i.test(text) || Number(text) === 1;
    if (this.attributes.values().every(({ values }) => values.values().every(isOne))) this.attributes.clear();
    return this;
  }

  /** How many edges lack their reverse. A file that never lists both directions is undirected, unless it says not. */
  oneWayEdges(): number {
    const arcs = new Set(this.edges.flatMap(([a, b]) => (a === b ? [] : a * this.names.length + b))).size;
    const oneWay = 2 * distinctEdges(this.edges).size - arcs;
    return (this.isDirected ?? oneWay < arcs) ? oneWay : 0;
  }
}

const none: ReadonlyMap<string, string> = new Map();

export function firstNames(names: readonly string[]): string {
  return elidedList(names.map(show), 4);
}

/** Throws a `ScenarioError` at a line of a graph file, or for the file as a whole. */
export function refuseGraph(file: string, problem: string, line = 0, column = line === 0 ? 0 : 1): never {
  throw new ScenarioError({ file, line, column }, problem);
}

/** Each undirected edge once, without loops. */
export function distinctEdges(edges: readonly Edge[]): Set<string> {
  return new Set(edges.flatMap(([a, b]) => (a === b ? [] : a < b ? `${a} ${b}` : `${b} ${a}`)));
}
