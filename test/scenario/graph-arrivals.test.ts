import { UndirectedGraph } from "graphology";
import { dijkstra } from "graphology-shortest-path";
import { expect, test } from "vitest";
import { Random } from "../../src/kernel/random.ts";
import { millisecond } from "../../src/kernel/time.ts";
import { measure, run } from "../running.ts";
import { isRelease, sampleSeeds } from "../tier.ts";
import { numberedWriters, unweightedWriters, type WeightedEdge, weightedWriters } from "./graph-writers.ts";
import { parse } from "./support.ts";

const cities = ["Paris", "osaka", "Zürich", "lima", "eu-west-1", "eu-west-10", "seoul", "Berlin", "accra"];
const fromOne = (index: number) => `${index + 1}`;
const namings = [(index: number) => cities[index]!, String, fromOne, (index: number) => `${7 * index + 3}`];

/** A random tree with a few more edges, some of which are slower than a detour. */
function randomGraph(random: Random, nameOf: (index: number) => string): UndirectedGraph {
  const graph = new UndirectedGraph();
  const count = 5 + random.below(5);
  for (let edge = 1; edge < count + 3; edge++) {
    const node = edge < count ? edge : 1 + random.below(count - 1);
    graph.mergeEdge(nameOf(node), nameOf(random.below(node)), { weight: 2.5 + random.below(60) });
  }
  return graph;
}

function shuffled(graph: UndirectedGraph, random: Random, spelling = (name: string) => name) {
  const edges = graph.mapEdges((_, { weight }, ...ends): WeightedEdge => {
    const [a, b] = random.sample([ends[0], ends[1]], 2).map(spelling);
    return [a!, b!, weight];
  });
  return [random.sample(graph.nodes().map(spelling), graph.order), random.sample(edges, edges.length)] as const;
}

function expectShortestPaths(graph: UndirectedGraph, files: Record<string, string>, network = ""): void {
  const text = `name: x
duration: 4 s
protocol: { preset: cockroach-25.4, batchDelay: 0 s }
host: { processing: { message: 1 us, info: 0 us } }
cluster: { overlay: { file: overlay }, descriptors: false }
workload: [{ key: news, from: 1, at: 3 s, size: 10 B }]
${network}`;
  const scenario = parse(text, { file: "x.yaml", files });
  const names = scenario.cluster.nodes.map(({ site }) => scenario.network.sites[site]!.replace(/^(site|node)-/, ""));
  const { probes, measurements } = measure(scenario);
  run(scenario, { seed: 1, probes });
  const { node, delay } = measurements().topology!.update!.arrivals;
  expect(names.toSorted()).toEqual(graph.nodes().sort());
  const paths = dijkstra.singleSource(graph, names[0]);
  for (const [index, name] of [...names.entries()].slice(1)) {
    const path = paths[name]!;
    const length = path.slice(1).reduce((sum, next, at) => sum + graph.getEdgeAttribute(path[at], next, "weight"), 0);
    const context = [name, network, ...Object.values(files)].join("\n");
    expect(delay[node.indexOf(index + 1)]! / millisecond, context).toBeCloseTo(length, 1);
  }
}

const latencyFiles = [
  ["csv", "rtt: sites, values: one-way"],
  ["round trips in µs", "rtt: sites"],
  ["matrix", "rtt: sites, values: one-way"],
  ["node-link JSON", "rtt: sites, values: one-way"],
  ["JSON map", "rtt: sites, values: one-way"],
  ["GML", "graphml: sites"],
  ["GraphML", "graphml: sites, weightUnit: ms"],
  ["DOT", "graph: sites"],
] as const;

test.each(Object.entries({ ...weightedWriters, ...numberedWriters, ...unweightedWriters }))(
  "over a shuffled graph in the format %s, each node gets an update when Dijkstra says",
  { tags: "slow" },
  (format, write) => {
    for (const seed of sampleSeeds(isRelease ? 40 : namings.length)) {
      const random = new Random(`${format} ${seed}`);
      const graph = randomGraph(random, format in numberedWriters ? fromOne : namings[seed % namings.length]!);
      if (!(format in unweightedWriters)) expectShortestPaths(graph, { overlay: write(...shuffled(graph, random)) });
      const [other, settings] = latencyFiles[random.below(latencyFiles.length)]!;
      const files = {
        overlay: write(...shuffled(graph, random, (name) => name.toUpperCase())),
        sites: weightedWriters[other](...shuffled(graph, random)),
      };
      expectShortestPaths(graph, files, `network: { sites: { ${settings} } }`);
    }
  },
);
