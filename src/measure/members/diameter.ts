// biome-ignore-all lint/style/noNonNullAssertion: indices are in range by construction, and this code runs for every edge, many times.
import { sumBy } from "../../kernel/sum.ts";

/** One search starts from as many nodes as a word has bits. */
const maxSources = 32;
/** A fixed number of searches keeps the work linear in the size of the graph. */
const maxSearches = 64;
/** The number of nodes up to which the diameter is exact. */
export const exactUpTo = maxSearches * maxSources;
/** Above this many nodes, `maxSearches` searches would take longer than the run, so a few small ones must do. */
const manyNodes = 10_000;
/** This many searches, each from the farthest node of the previous one, nearly always find the diameter. */
const sweeps = 32;

/** Bounds on the diameter in hops. They are equal if it is known exactly, as it is up to `exactUpTo` nodes. */
export interface DiameterBounds {
  readonly least: number;
  readonly most: number;
}

/** Bounds the longest shortest path between nodes 1 to `nodes`; null when some node cannot be reached. */
export function diameterOf(nodes: number, edges: readonly (readonly [number, number])[]): DiameterBounds | null {
  const graph = new Graph(nodes, edges);
  if (sumBy(graph.search([1]), (level) => level.nodes.length) < nodes) return null;
  // All nodes of a ring are equally central, so no search would rule out another.
  if (graph.isRing()) return { least: nodes >> 1, most: nodes >> 1 };
  const found = nodes > exactUpTo ? longestFound(graph) : 0;
  // In a tree, the second sweep already runs along a longest path.
  if (found > 0 && edges.length === nodes - 1) return { least: found, most: found };
  return narrowed(graph, nodes, found);
}

function longestFound(graph: Graph): number {
  let diameter = 0;
  let next = 1;
  for (let count = 0; count < sweeps; count++) {
    const levels = graph.search([next]);
    diameter = Math.max(diameter, levels.length - 1);
    next = levels.at(-1)!.nodes.at(-1)!;
  }
  return diameter;
}

/**
 * A search bounds the eccentricity of every other node, which is the distance to its own farthest one. A node whose
 * upper bound is not above the longest path so far needs no search, and that is most of them (Takes and Kosters 2011).
 */
function narrowed(graph: Graph, nodes: number, found: number): DiameterBounds {
  const [searches, sources] = nodes > manyNodes ? [4, 2] : [maxSearches, maxSources];
  const atMost = new Int32Array(nodes + 1).fill(nodes - 1);
  let candidates = Array.from({ length: nodes }, (_, index) => index + 1);
  let least = found;
  for (let count = 0; count < searches && candidates.length > 0; count++) {
    // The most central nodes rule out most others, and those farthest out may find a longer path.
    const levels = graph.search(candidates.toSpliced(sources / 2, candidates.length - sources));
    least = Math.max(least, levels.length - 1);
    lowerBounds(atMost, levels);
    candidates = sortedAbove(least, candidates, atMost);
  }
  return { least, most: candidates.length === 0 ? least : atMost[candidates.at(-1)!]! };
}

/** A bucket sort of the nodes whose bound is above `least`. */
function sortedAbove(least: number, nodes: readonly number[], atMost: Int32Array): number[] {
  const buckets: number[][] = [];
  for (const node of nodes) {
    const excess = atMost[node]! - least;
    if (excess <= 0) continue;
    buckets[excess] ??= [];
    buckets[excess].push(node);
  }
  return buckets.flat();
}

/** No node is farther from anything than its distance from a source plus the eccentricity of that source. */
function lowerBounds(atMost: Int32Array, levels: readonly Level[]): void {
  let farther = 0;
  for (let eccentricity = levels.length - 1; eccentricity >= 0; eccentricity--) {
    const ending = levels[eccentricity]!.reaching & ~farther;
    farther |= ending;
    if (ending === 0) continue;
    for (const [distance, level] of levels.entries()) lowerTo(eccentricity + distance, atMost, level, ending);
  }
}

/** Lowers `atMost` to `bound` for each node that a source in `mask` has reached at this level. */
function lowerTo(bound: number, atMost: Int32Array, { nodes, sources }: Level, mask: number): void {
  for (let at = 0; at < nodes.length; at++) {
    if ((sources[at]! & mask) !== 0) atMost[nodes[at]!] = Math.min(atMost[nodes[at]!]!, bound);
  }
}

/** The nodes at one distance from any of the sources. */
interface Level {
  readonly nodes: Int32Array;
  /** A bit mask for each of `nodes`, with the sources that are at this distance from it. */
  readonly sources: Int32Array;
  /** A bit mask of the sources that have any node at this distance. */
  readonly reaching: number;
}

/** An undirected graph in compressed sparse row form, so that a search reads memory in order. */
class Graph {
  /** The index in `#neighbours` at which each node's neighbours begin. */
  readonly #begin: Int32Array;
  readonly #neighbours: Int32Array;
  // These bit masks hold the sources that have reached each node, and those that reach it in the next level.
  readonly #reached: Int32Array;
  readonly #arriving: Int32Array;
  // The levels of the last search, one after the other. A node is in at most one for each source; pages that are never
  // written take no memory.
  readonly #found: Int32Array;
  readonly #sources: Int32Array;
  #count = 0;

  constructor(nodes: number, edges: readonly (readonly [number, number])[]) {
    this.#begin = new Int32Array(nodes + 2);
    this.#neighbours = new Int32Array(2 * edges.length);
    this.#reached = new Int32Array(nodes + 1);
    this.#arriving = new Int32Array(nodes + 1);
    this.#found = new Int32Array(maxSources * nodes + 1);
    this.#sources = new Int32Array(maxSources * nodes);
    for (const [a, b] of edges) {
      this.#begin[a + 1]!++;
      this.#begin[b + 1]!++;
    }
    for (let node = 1; node <= nodes; node++) this.#begin[node + 1]! += this.#begin[node]!;
    const free = this.#begin.slice();
    for (const [a, b] of edges) {
      this.#neighbours[free[a]!++] = b;
      this.#neighbours[free[b]!++] = a;
    }
  }

  /** Whether every node has two neighbours, which makes a connected graph a ring. */
  isRing(): boolean {
    return this.#begin.every((begin, node) => node === 0 || begin === 2 * (node - 1));
  }

  /**
   * Searches breadth-first from up to `maxSources` nodes at once (Then and others 2014, "The More the Merrier").
   * Returns the levels by their distance, valid until the next search.
   */
  search(from: readonly number[]): Level[] {
    this.#reached.fill(0);
    for (const [bit, node] of from.entries()) {
      this.#found[bit] = node;
      this.#arriving[node] = 1 << bit;
    }
    this.#count = from.length;
    const levels = [];
    for (let first = 0; first < this.#count;) {
      const level = this.#levelFrom(first);
      levels.push(level);
      first = this.#count;
      this.#spread(level);
    }
    return levels;
  }

  /** Makes a level of the nodes that were found last. */
  #levelFrom(first: number): Level {
    const nodes = this.#found.subarray(first, this.#count);
    const sources = this.#sources.subarray(first, this.#count);
    let reaching = 0;
    for (let at = 0; at < nodes.length; at++) {
      const node = nodes[at]!;
      const arriving = this.#arriving[node]!;
      this.#arriving[node] = 0;
      this.#reached[node]! |= arriving;
      sources[at] = arriving;
      reaching |= arriving;
    }
    return { nodes, sources, reaching };
  }

  /** Finds the nodes of the next level. */
  #spread({ nodes, sources }: Level): void {
    const [begin, neighbours, reached, arriving] = [this.#begin, this.#neighbours, this.#reached, this.#arriving];
    let count = this.#count;
    for (let at = 0; at < nodes.length; at++) {
      const node = nodes[at]!;
      for (let edge = begin[node]!; edge < begin[node + 1]!; edge++) {
        const neighbour = neighbours[edge]!;
        const fresh = sources[at]! & ~reached[neighbour]!;
        // The node is appended without a branch, which the processor could not predict.
        this.#found[count] = neighbour;
        count += Number(fresh !== 0) & Number(arriving[neighbour] === 0);
        arriving[neighbour]! |= fresh;
      }
    }
    this.#count = count;
  }
}
