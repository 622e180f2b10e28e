// biome-ignore-all lint/style/noNonNullAssertion: indices are in range by construction, and this code runs for every edge, many times.

/** Up to this many nodes the diameter is exact; beyond that, computing it would take longer than the run. */
export const exactUpTo = 10_000;
/** So many searches, each from the node that was farthest in the one before, find a bound from below that is nearly always the diameter. */
const sweeps = 32;
/** One search starts from as many nodes as a word has bits. */
const maxSources = 32;

/**
 * Longest shortest path between nodes 1 to `nodes`, in hops; null when some node cannot be reached. Of more than `exactUpTo` nodes it is the longest
 * that was found, so it may be longer in truth.
 */
export function diameterOf(nodes: number, edges: readonly (readonly [number, number])[]): number | null {
  const graph = new Graph(nodes, edges);
  if (graph.search([1]).flatMap((level) => level.nodes).length < nodes) return null;
  return nodes > exactUpTo ? longestFound(graph) : longest(graph, nodes);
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
 * A search bounds the eccentricity of every other node, which is the distance to its own farthest one. A node whose upper bound is not above the longest
 * path so far needs no search, and that is most of them (Takes and Kosters 2011).
 */
function longest(graph: Graph, nodes: number): number {
  const atMost = new Int32Array(nodes + 1).fill(nodes);
  let candidates = Array.from({ length: nodes }, (_, index) => index + 1);
  let diameter = 0;
  while (candidates.length > 0) {
    // The most central ones rule out most others, and those farthest out may find a longer path.
    const levels = graph.search(candidates.toSpliced(maxSources / 2, candidates.length - maxSources));
    diameter = Math.max(diameter, levels.length - 1);
    lowerBounds(atMost, levels);
    candidates = candidates.filter((node) => atMost[node]! > diameter).sort((a, b) => atMost[a]! - atMost[b]!);
  }
  return diameter;
}

/** No node is farther from anything than its distance from a source plus the eccentricity of that source. */
function lowerBounds(atMost: Int32Array, levels: readonly Level[]): void {
  const active = levels.map(({ sources }) => sources.reduce((all, some) => all | some, 0));
  for (const [eccentricity, reaching] of active.entries()) {
    const ending = reaching & ~(active[eccentricity + 1] ?? 0);
    if (ending === 0) continue;
    for (const [distance, { nodes, sources }] of levels.entries()) {
      for (let at = 0; at < nodes.length; at++) {
        if ((sources[at]! & ending) !== 0) atMost[nodes[at]!] = Math.min(atMost[nodes[at]!]!, eccentricity + distance);
      }
    }
  }
}

/** The nodes at one distance from any of the sources. */
interface Level {
  readonly nodes: readonly number[];
  /** For each of them, a bit for each source that is so far from it. */
  readonly sources: readonly number[];
}

/** Both ways of all edges in one array, ordered by the node that they leave, so that a search reads on instead of jumping about. */
class Graph {
  /** Where the neighbours of each node begin. */
  readonly #begin: Int32Array;
  readonly #neighbours: Int32Array;
  // By node: the sources that have reached it, and those that do so in the next level.
  readonly #reached: Int32Array;
  readonly #arriving: Int32Array;

  constructor(nodes: number, edges: readonly (readonly [number, number])[]) {
    this.#begin = new Int32Array(nodes + 2);
    this.#neighbours = new Int32Array(2 * edges.length);
    this.#reached = new Int32Array(nodes + 1);
    this.#arriving = new Int32Array(nodes + 1);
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

  /** Breadth-first from up to `maxSources` nodes at once (Then and others 2014, "The More the Merrier"). Returns the levels by their distance. */
  search(from: readonly number[]): Level[] {
    let level: Level = { nodes: from, sources: from.map((_, bit) => 1 << bit) };
    this.#reached.fill(0);
    for (const [bit, node] of from.entries()) this.#reached[node] = 1 << bit;
    const levels = [];
    for (; level.nodes.length > 0; level = this.#after(level)) levels.push(level);
    return levels;
  }

  #after(level: Level): Level {
    const [begin, neighbours, reached, arriving] = [this.#begin, this.#neighbours, this.#reached, this.#arriving];
    const nodes: number[] = [];
    for (let at = 0; at < level.nodes.length; at++) {
      const node = level.nodes[at]!;
      for (let edge = begin[node]!; edge < begin[node + 1]!; edge++) {
        const neighbour = neighbours[edge]!;
        const fresh = level.sources[at]! & ~reached[neighbour]!;
        if (fresh === 0) continue;
        if (arriving[neighbour] === 0) nodes.push(neighbour);
        arriving[neighbour]! |= fresh;
        reached[neighbour]! |= fresh;
      }
    }
    const sources = nodes.map((node) => arriving[node]!);
    for (const node of nodes) arriving[node] = 0;
    return { nodes, sources };
  }
}
