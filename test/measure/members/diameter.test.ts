import Graph from "graphology";
import { undirectedSingleSourceLength } from "graphology-shortest-path/unweighted.js";
import { describe, expect, it } from "vitest";
import { diameterOf, exactUpTo } from "../../../src/measure/members/diameter.ts";
import fc from "../../property.ts";

type Edge = readonly [number, number];

/** Shortest paths between all, by relaxing every pair over every node (Floyd 1962). */
function byFloyd(nodes: number, edges: readonly Edge[]): number | null {
  const distance = Array.from({ length: nodes }, (_, a) =>
    Array.from({ length: nodes }, (_, b) => (a === b ? 0 : Number.POSITIVE_INFINITY)),
  );
  for (const [a, b] of edges) {
    if (a === b) continue;
    distance[a - 1]![b - 1] = 1;
    distance[b - 1]![a - 1] = 1;
  }
  for (let via = 0; via < nodes; via++) {
    for (const row of distance) {
      for (let to = 0; to < nodes; to++) row[to] = Math.min(row[to]!, row[via]! + distance[via]![to]!);
    }
  }
  const longest = Math.max(...distance.flat());
  return Number.isFinite(longest) ? longest : null;
}

const line = (nodes: number): Edge[] => Array.from({ length: nodes - 1 }, (_, index) => [index + 1, index + 2]);

describe("the diameter of the overlay", () => {
  it("equals the longest of all shortest paths", async () => {
    const graph = fc.integer({ min: 1, max: 12 }).chain((nodes) => {
      const node = fc.integer({ min: 1, max: nodes });
      return fc.tuple(fc.constant(nodes), fc.array(fc.tuple(node, node), { maxLength: 30 }));
    });
    const property = fc.property(graph, ([nodes, edges]) => {
      expect(exactDiameter(nodes, edges)).toBe(byFloyd(nodes, edges));
    });
    await fc.assert(property, { seed: 1 });
  });

  it("is exact when most nodes need no search of their own", async () => {
    const tree = fc.integer({ min: 20, max: 60 }).chain((nodes) => {
      const node = fc.integer({ min: 1, max: nodes });
      const parents = fc.tuple(
        ...Array.from({ length: nodes - 1 }, (_, index) => fc.integer({ min: 1, max: index + 1 })),
      );
      return fc.tuple(fc.constant(nodes), parents, fc.array(fc.tuple(node, node), { maxLength: 20 }));
    });
    const property = fc.property(tree, ([nodes, parents, more]) => {
      const edges = [...parents.map((parent, index) => [index + 2, parent] as const), ...more];
      expect(exactDiameter(nodes, edges)).toBe(byFloyd(nodes, edges));
    });
    await fc.assert(property, { seed: 1 });
  });

  it("is exact when every node needs a search, and these take several rounds", () => {
    // The repeated edge keeps it from being recognized as a ring.
    expect(exactDiameter(101, [...line(101), [101, 1], [1, 2]])).toBe(50);
  });

  it("is found from the ends of a graph that is too large to search from every node", () => {
    const nodes = exactUpTo + 1;
    // From the middle, where the search begins, it is half as far to either end.
    const renamed = (node: number) => ((node + nodes / 2 - 1.5) % nodes) + 1;
    const edges = line(nodes).map(([a, b]) => [renamed(a), renamed(b)] as const);
    expect(exactDiameter(nodes, edges)).toBe(nodes - 1);
  });

  it("is null if a node of a large graph cannot be reached", () => {
    expect(exactDiameter(exactUpTo + 2, line(exactUpTo + 1))).toBeNull();
  });
});

it("the diameter is found wherever its ends lie among the ids", () => {
  for (let shift = 0; shift < 80; shift++) {
    const edges = line(80).map((edge) => edge.map((node) => 1 + ((node + shift) % 80)));
    expect(exactDiameter(80, edges)).toBe(79);
  }
});

it.each([
  [3, 1],
  [7, 3],
  [8, 4],
  [10_000, 5000],
])("a ring of %i nodes has the diameter %i, unless it is cut", (nodes, diameter) => {
  const ring = [...line(nodes), [nodes, 1]];
  expect([exactDiameter(nodes, ring), exactDiameter(nodes, ring.slice(1))]).toEqual([diameter, nodes - 1]);
});

function exactDiameter(nodes, edges) {
  const bounds = diameterOf(nodes, edges);
  expect(bounds?.most).toBe(bounds?.least);
  return bounds?.least ?? null;
}

// All nodes of a circulant graph are alike: the worst case for the bounds, and one search gives the truth.
it.each([exactUpTo, 4000, 10_001])(
  "the bounds for %i nodes enclose what graphology finds",
  { tags: "slow" },
  (nodes) => {
    const edges = [1, 17, 301].flatMap((step) =>
      Array.from({ length: nodes }, (_, at) => [at + 1, ((at + step) % nodes) + 1]),
    );
    const graph = new Graph({ type: "undirected" });
    for (const [a, b] of edges) graph.mergeEdge(a, b);
    const truth = Math.max(...Object.values(undirectedSingleSourceLength(graph, 1)));
    const { least, most } = diameterOf(nodes, edges);
    expect(least).toBe(truth);
    // Closing the gap would take a search from every node.
    expect(Math.sign(most - truth)).toBe(Number(nodes > exactUpTo));
    expect(most).toBeLessThanOrEqual(2 * truth);
  },
);
