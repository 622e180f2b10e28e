import { UndirectedGraph } from "graphology";
import { countConnectedComponents } from "graphology-components";
import { singleSourceLength } from "graphology-shortest-path";
import { describe, expect, test } from "vitest";
import { Random } from "../../src/kernel/random.ts";
import { sumBy } from "../../src/kernel/sum.ts";
import { reportedScenario } from "../../src/report/run/reported-scenario.ts";
import { scenarioOfSeed } from "../../src/scenario/overlay/of-seed.ts";
import { formatShape } from "../../src/scenario/overlay/overlay-words.ts";
import { placementOf } from "../../src/scenario/overlay/placement.ts";
import { shapes } from "../../src/scenario/overlay/shapes.ts";
import { parseScenario } from "../../src/scenario/parse.ts";
import type { Scenario } from "../../src/scenario/scenario.ts";

const range = (count: number) => [...Array(count).keys()];

/** Random round trips with many ties. A site may be nearer to another than to itself. */
function matrix(sites: number, seed: number): string {
  const rtt = (a: number, b: number) => 1 + new Random(`${seed} ${[a, b].sort()}`).below(a === b ? 3 : 9);
  const rows = range(sites).map((a) => [`s${a}`, ...range(sites).map((b) => `${rtt(a, b)} ms`)]);
  return [["", ...range(sites).map((a) => `s${a}`)], ...rows].join("\n");
}

function parse(nodes: number, overlay: string, { sites = 3, seed = 0, set = [] as string[] } = {}): Scenario {
  const network =
    seed > 0 ? "rtt: rtt.csv" : `names: [${range(sites).map((a) => `s${a}`)}], latency: 9 ms, within: 1 ms`;
  const text = `name: s\nduration: 5 s\nnetwork: { sites: { ${network} } }\ncluster: { nodes: ${nodes}, overlay: ${overlay} }`;
  return parseScenario({ file: "s.yaml", text, read: () => matrix(sites, seed), overrides: set });
}

/** Nodes are counted from 0. It refuses loops and repeated edges. */
function graphOf({ cluster }: Scenario): UndirectedGraph {
  const graph = new UndirectedGraph({ allowSelfLoops: false });
  for (const node of cluster.nodes.keys()) graph.addNode(node);
  for (const [a, b] of cluster.overlay!.connections) graph.addEdge(a - 1, b - 1);
  return graph;
}

const edgesOf = ({ cluster }: Scenario) =>
  cluster
    .overlay!.connections.map((ends) => ends.toSorted((a, b) => a - b).join("-"))
    .sort()
    .join(" ");

const latencyIn =
  ({ cluster: { nodes }, network }: Scenario) =>
  (a: number, b: number) =>
    network.latency[nodes[a]!.site * network.sites.length + nodes[b]!.site]!;

function expectHops(scenario: Scenario, hops: (a: number, b: number) => number): void {
  const graph = graphOf(scenario);
  const nodes = range(graph.order);
  expect(nodes.map((a) => Object.values(singleSourceLength(graph, a)))).toEqual(
    nodes.map((a) => nodes.map((b) => hops(a, b))),
  );
}

test.each([
  [36, "torus", 6],
  [50, "torus", 10],
  [14, "{ kind: torus, columns: 2 }", 2],
])("%i nodes of a %s are as far apart as their wrapped coordinates", (nodes, overlay, width) => {
  const around = (a: number, b: number, length: number) => Math.min(Math.abs(a - b), length - Math.abs(a - b));
  expectHops(
    parse(nodes, overlay),
    (a, b) => around(a % width, b % width, width) + around(Math.floor(a / width), Math.floor(b / width), nodes / width),
  );
});

test.each([2, 21, 32])("%i nodes of a hypercube are their Hamming distance apart", (nodes) => {
  expectHops(parse(nodes, "hypercube"), (a, b) => (a ^ b).toString(2).replaceAll("0", "").length);
});

test("an incomplete shape is called so", () => {
  expect(formatShape(parse(23, "hypercube").cluster.overlay!)).toBe("incomplete hypercube of dimension 5");
  expect(formatShape(parse(23, "torus").cluster.overlay!)).toBe("torus of width 5 with a short last row");
});

describe.each(range(12).map((index) => ({ seed: index + 1, sites: 3 + index, nodes: 30 - 2 * index })))(
  "$nodes nodes in $sites random sites",
  ({ nodes, ...network }) => {
    test("the spanning tree weighs as much as Kruskal's over all pairs", () => {
      const scenario = parse(nodes, "spanning-tree", network);
      const latency = latencyIn(scenario);
      const pairs = range(nodes).flatMap((a) => range(a).map((b) => [a, b] as const));
      let [parts, least] = [range(nodes), 0];
      for (const [a, b] of pairs.sort((one, other) => latency(...one) - latency(...other))) {
        if (parts[a] !== parts[b]) least += latency(a, b);
        parts = parts.map((part, _, all) => (part === all[a] ? all[b]! : part));
      }
      expect(countConnectedComponents(graphOf(scenario))).toBe(1);
      expect(sumBy(scenario.cluster.overlay!.connections, ([a, b]) => latency(a - 1, b - 1))).toBe(least);
    });

    test("each node has its nearest peers, and the random ones besides", () => {
      const scenario = parse(nodes, "{ kind: nearest, neighbours: 4, randomLinks: 2 }", network);
      const graph = graphOf(scenario);
      for (const node of range(nodes)) {
        const nearest = (peers: number[]) =>
          peers
            .map((peer) => latencyIn(scenario)(node, peer))
            .sort((a, b) => a - b)
            .slice(0, 4);
        expect(nearest(graph.neighbors(node).map(Number))).toEqual(nearest(range(nodes).toSpliced(node, 1)));
        expect(graph.degree(node)).toBeGreaterThanOrEqual(6);
      }
      expect(graph.size).toBeLessThanOrEqual(6 * nodes);
    });
  },
);

test("a spanning tree follows `network.links`", () => {
  const set = ["network.links=[{ between: [s0, s2], latency: 50 ms }]"];
  expect(edgesOf(parse(3, "spanning-tree", { set }))).toBe("1-2 2-3");
});

test("shapes go by the round trip, even if its two directions differ", () => {
  const rows = [
    [1, 2],
    [30, 1],
  ];
  for (const latency of [rows.flat(), { kind: "matrix", rows }]) {
    const { roundTrip } = placementOf({ cluster: { nodes: [] }, network: { sites: ["a", "b"], latency } });
    expect([roundTrip(0, 1), roundTrip(1, 0)]).toEqual([32, 32]);
  }
});

test("a shape by latency says when all latencies are equal", () => {
  expect(parse(9, "nearest").remarks).toEqual([]);
  expect(parse(9, "nearest", { set: ["network.sites.within=9ms"] }).remarks).toEqual([
    expect.stringContaining("all are equal"),
  ]);
});

describe("a two-level overlay", () => {
  test("joins stars by a star, wherever the nodes are placed", () => {
    expect(edgesOf(parse(9, "two-level"))).toBe("1-2 1-3 1-4 1-7 4-5 4-6 7-8 7-9");
    expect(edgesOf(parse(7, "two-level", { set: ["cluster.placement=round-robin"] }))).toBe("1-2 1-3 1-4 1-7 2-5 3-6");
  });

  test("spaces the gateways evenly: of eight nodes, two gateways are the first and the fifth", () => {
    const { overlay } = parse(16, "{ kind: two-level, within: ring, gateways: 2 }", { sites: 2 }).cluster;
    const across = overlay!.connections.filter(([a, b]) => a <= 8 !== b <= 8);
    expect(across.map((ends) => ends.toSorted((a, b) => a - b).join("-")).sort()).toEqual(["1-9", "5-13"]);
  });

  test("of rings, with every node a gateway, is a torus", () => {
    const rings = parse(20, "{ kind: two-level, within: ring, between: ring, gateways: 5 }", { sites: 4 });
    expect(edgesOf(rings)).toBe(edgesOf(parse(20, "torus")));
  });

  test("of rings with two gateways outlasts any crash", () => {
    const scenario = parse(14, "{ kind: two-level, within: ring, gateways: 2 }");
    for (const node of range(14)) {
      const graph = graphOf(scenario);
      graph.dropNode(node);
      expect(countConnectedComponents(graph)).toBe(1);
    }
  });

  test.each([...shapes.keys()].filter((kind) => kind !== "two-level"))("takes %s on both levels", (kind) => {
    for (const nodes of [2, 9, 45]) {
      const scenario = parse(nodes, `{ kind: two-level, within: ${kind}, between: ${kind} }`, { sites: 6 });
      expect(countConnectedComponents(graphOf(scenario))).toBe(1);
    }
  });

  // Twelve nodes have billions of graphs of degree 4, so two draws do not coincide by chance.
  test("draws a separate graph for each site, and for each layer of gateways", () => {
    const graph = graphOf(
      parse(144, "{ kind: two-level, within: random, between: random, gateways: 2 }", { sites: 12 }),
    );
    const sites = range(12).map((site) => range(12).map((index) => 12 * site + index));
    const layers = [0, 6].map((index) => sites.map((nodes) => nodes[index]));
    const adjacency = (nodes: number[]) => nodes.map((a) => nodes.map((b) => graph.hasEdge(a, b))).join();
    expect(new Set([...sites, ...layers].map(adjacency)).size).toBe(14);
  });

  test("has a seed only if a level is random", () => {
    expect(parse(9, "{ kind: two-level, seed: run }").cluster).toEqual(parse(9, "two-level").cluster);
    expect(parse(9, "{ kind: two-level, within: random }").cluster.overlay!.shape).toHaveProperty("seed", 1);
  });

  test("says when there is only one site", () => {
    expect(parse(9, "two-level", { set: ["cluster.placement=s1"] }).remarks).toEqual([
      expect.stringContaining("in one site"),
    ]);
  });
});

test.each([
  ["nearest", 70],
  ["two-level, within: random, between: spanning-tree", 4],
])("a stored report gives each seed's graph of %s in %i sites", { tags: "slow" }, (kind, sites) => {
  const withSeed = (seed: number | string) => parse(80, `{ kind: ${kind}, seed: ${seed} }`, { sites, seed: 1 });
  const stored = JSON.parse(JSON.stringify(reportedScenario(withSeed("run"))));
  expect(edgesOf(scenarioOfSeed(stored, 5))).toBe(edgesOf(withSeed(5)));
  expect(edgesOf(scenarioOfSeed(stored, 5))).not.toBe(edgesOf(stored));
});

test("edges can be written in the scenario, by id or by name", () => {
  expect(edgesOf(parse(3, "{ edges: [[1, 2], [2, 3], [3, 1], [2, 1]] }"))).toBe("1-2 1-3 2-3");
  expect(edgesOf(parse(6, "{ edges: [[1, s2], [s0, 3], [s1, s1]] }"))).toBe("1-3 1-5 1-6 2-3 3-4");
});

test.each([
  ["{ edges: [[1, 2], [3, 4]] }", "no path leads from node 1 to nodes 3–12"],
  ["{ edges: [[1, 13]] }", "cluster.overlay.edges.0.1: "],
  ["{ edges: [[2, 2]] }", "node 2 cannot be connected to itself"],
  ["{ edges: [[1, 2, 5]] }", "expected two nodes, found 3"],
  ["[[1, 2]]", "expected { edges: "],
  ["{ kind: torus, columns: 5 }", "expected a divisor of the 12 nodes"],
  ["{ kind: nearest, randomLinks: 0 }", 'raise "randomLinks"'],
  ["{ kind: nearest, neighbours: 12 }", "expected less than the 12 nodes"],
  ["{ kind: nearest, randomLinks: 9 }", "expected at most 8"],
  ["{ kind: two-level, gateways: 5 }", "gateways: expected at most 4"],
  ["{ kind: two-level, within: { kind: random, degree: 4 } }", 'within.degree: in site "s0", expected less than the 4'],
  ["{ kind: two-level, between: mst }", 'did you mean "spanning-tree"?'],
  ["{ kind: two-level, within: { kind: random, seed: 2 } }", "the whole overlay has one"],
  ["{ within: tree }", "expected { kind: two-level, "],
])("refuses %s", (overlay, message) => {
  expect(() => parse(12, overlay)).toThrow(message);
});

test.each([...shapes].filter(([, { fields }]) => fields))(
  "%s has words and an example for its settings",
  (_, shape) => {
    expect(shape).toMatchObject({ words: expect.any(Function), example: expect.any(String) });
  },
);
