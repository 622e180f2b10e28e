import { formatPercent } from "../../kernel/units.ts";
import { countOf } from "../../kernel/words.ts";
import { defaults } from "../defaults.ts";
import {
  barabasiAlbert,
  fullMesh,
  grid,
  hypercube,
  line,
  ring,
  star,
  torus,
  torusColumns,
  tree,
  wattsStrogatz,
} from "../sites/graph-shapes.ts";
import { minimumSpanningTree, nearestNeighbours } from "./latency-graphs.ts";
import { connectedRegular, drawConnected, regularDegree } from "./random-graphs.ts";
import { defineShape, type ShapeDefinition, type ShapeFields } from "./shape.ts";
import { twoLevel } from "./two-level.ts";

/** Each connection takes several kibibytes in a run. */
export const maxConnections = 1_000_000;

const columns = (field: ShapeFields) =>
  field.count().exactOptional().describe("Width of a `grid` or `torus`; by default nearly square.");

const degree = (field: ShapeFields) =>
  field
    .count()
    .exactOptional()
    .describe(
      `Connections of each \`random\` or \`small-world\` node (default ${defaults.overlayDegree}, fewer in a smaller cluster).`,
    );

const oneLevel = {
  line: defineShape({
    description: "Each node to the next.",
    synonyms: ["chain", "path"],
    edges: (_, { count }) => line(count),
  }),
  ring: defineShape({
    description: "A line whose ends are joined.",
    synonyms: ["cycle"],
    edges: (_, { count }) => ring(count),
  }),
  star: defineShape({
    description: "Node 1 to all others.",
    synonyms: ["hub"],
    edges: (_, { count }) => star(count),
  }),
  "full-mesh": defineShape({
    description: "Every pair of nodes.",
    synonyms: ["mesh", "full", "complete"],
    mostEdges: (_, { count }) => (count * (count - 1)) / 2,
    edges: (_, { count }) => fullMesh(count),
  }),
  tree: defineShape({
    description: "A balanced tree, filled level by level from node 1.",
    synonyms: ["binary-tree"],
    fields: (field) => ({ children: field.count().prefault(defaults.treeChildren).describe("Fan-out of a `tree`.") }),
    example: "children: 3",
    edges: ({ children }, { count }) => tree(count, children),
    words: ({ children }) => `tree with fan-out ${children}`,
  }),
  grid: defineShape({
    description: "A grid, filled row by row from node 1.",
    synonyms: ["lattice"],
    fields: (field) => ({ columns: columns(field) }),
    example: "columns: 10",
    complete: ({ columns }, { count }) => ({ columns: columns ?? Math.ceil(Math.sqrt(count)) }),
    edges: ({ columns }, { count }) => grid(count, columns),
    words: ({ columns }) => `grid of width ${columns}`,
  }),
  torus: defineShape({
    description: "A grid whose rows and columns are rings. If no nearly square grid fits, the last row is short.",
    fields: (field) => ({ columns: columns(field) }),
    example: "columns: 10",
    complete({ columns: given }, { count, fail }) {
      if (given !== undefined && count % given > 0)
        fail(["columns"], `expected a divisor of the ${count} nodes, found ${given}`);
      const columns = given ?? torusColumns(count);
      return { columns, isComplete: count % columns === 0 };
    },
    edges: ({ columns }, { count }) => torus(count, columns),
    words: ({ columns, isComplete }) => `torus of width ${columns}${isComplete ? "" : " with a short last row"}`,
  }),
  hypercube: defineShape({
    description:
      "Nodes whose numbers, counted from 0, differ in one bit. Incomplete unless the size is a power of two.",
    synonyms: ["cube"],
    complete: (_, { count }) => ({ dimensions: 32 - Math.clz32(count - 1), isComplete: (count & (count - 1)) === 0 }),
    mostEdges: ({ dimensions }, { count }) => Math.floor((count * dimensions) / 2),
    edges: (_, { count }) => hypercube(count),
    words: ({ dimensions, isComplete }) => `${isComplete ? "" : "incomplete "}hypercube of dimension ${dimensions}`,
  }),
  random: defineShape({
    description: "A connected random regular graph.",
    synonyms: ["random-regular"],
    fields: (field) => ({ degree: degree(field) }),
    isRandom: true,
    example: "degree: 3",
    complete: ({ degree }, input) => ({ degree: regularDegree(degree, input) }),
    mostEdges: ({ degree }, { count }) => (count * degree) / 2,
    edges: ({ degree }, input) => connectedRegular(degree, input),
    words: ({ degree }) => `random graph of degree ${degree}`,
  }),
  "small-world": defineShape({
    description: "A Watts-Strogatz graph: a ring lattice of even degree, with some connections rewired.",
    synonyms: ["watts-strogatz"],
    fields: (field) => ({
      degree: degree(field),
      rewired: field
        .share()
        .prefault(defaults.overlayRewired)
        .describe("Share of `small-world` connections that are rewired at random."),
    }),
    isRandom: true,
    example: "degree: 4, rewired: 10 %",
    complete({ degree, rewired }, input) {
      if (degree !== undefined && degree % 2 === 1)
        input.fail(["degree"], `expected an even number, half of the neighbours on either side, found ${degree}`);
      return { degree: regularDegree(degree, input), rewired };
    },
    mostEdges: ({ degree }, { count }) => (count * degree) / 2,
    edges: ({ degree, rewired }, input) =>
      degree === input.count - 1
        ? fullMesh(input.count)
        : drawConnected(input, 'raise "degree"', (random) => wattsStrogatz(input.count, degree, rewired, random)),
    words: ({ degree, rewired }) => `small world of degree ${degree} with ${formatPercent(rewired)} rewired`,
  }),
  "scale-free": defineShape({
    description: "A Barabási-Albert graph, grown from node 1 by preferential attachment.",
    synonyms: ["barabasi-albert"],
    fields: (field) => ({
      links: field.count().prefault(defaults.scaleFreeLinks).describe("Connections per new `scale-free` node."),
    }),
    isRandom: true,
    example: "links: 2",
    mostEdges: ({ links }, { count }) => links * Math.max(0, count - links),
    edges: ({ links }, { count, random }) => barabasiAlbert(count, links, random.fork("graph 1")),
    words: ({ links }) => `scale-free graph with ${countOf(links, "link")} per new node`,
  }),
  "spanning-tree": defineShape({
    description: "A minimum spanning tree by round-trip time. Equally distant nodes form a star.",
    synonyms: ["mst", "minimum-spanning-tree"],
    follows: "latencies",
    edges: (_, input) => minimumSpanningTree(input),
    words: () => "minimum spanning tree",
  }),
  nearest: defineShape({
    description: "Each node picks its nearest peers by round-trip time, and some others at random. Ties are drawn.",
    synonyms: ["knn", "k-nearest", "nearest-neighbours", "nearest-neighbors", "proximity"],
    fields: (field) => ({
      neighbours: field
        .count()
        .exactOptional()
        .describe(`Nearby peers that each \`nearest\` node picks (default ${defaults.nearestNeighbours}).`),
      randomLinks: field
        .count(0)
        .exactOptional()
        .describe(`Random peers that each \`nearest\` node adds (default ${defaults.randomLinks}).`),
    }),
    isRandom: true,
    example: "neighbours: 3, randomLinks: 1",
    follows: "latencies",
    complete(declared, { count, fail }) {
      const { neighbours = Math.min(defaults.nearestNeighbours, count - 1) } = declared;
      const others = count - 1 - neighbours;
      const { randomLinks = Math.min(defaults.randomLinks, others) } = declared;
      if (others < 0) fail(["neighbours"], `expected less than the ${count} nodes, found ${neighbours}`);
      if (randomLinks > others)
        fail(
          ["randomLinks"],
          `expected at most ${others} with ${count} nodes and ${neighbours} neighbours, found ${randomLinks}`,
        );
      return { neighbours, randomLinks };
    },
    mostEdges: ({ neighbours, randomLinks }, { count }) => count * (neighbours + randomLinks),
    edges: ({ neighbours, randomLinks }, input) => nearestNeighbours(neighbours, randomLinks, input),
    words: ({ neighbours, randomLinks }) => `${neighbours} nearest and ${randomLinks} random peers per node`,
  }),
};

/** Every shape that `cluster.overlay` can name. The schema, the manual, the playground and random worlds read it. */
export const shapeTable = { ...oneLevel, "two-level": twoLevel(oneLevel) };

export const shapes: ReadonlyMap<string, ShapeDefinition> = new Map(Object.entries(shapeTable));
