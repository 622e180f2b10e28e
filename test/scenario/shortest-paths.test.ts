import { DirectedGraph } from "graphology";
import { singleSource } from "graphology-shortest-path/dijkstra.js";
import { expect, test } from "vitest";
import { shortestPaths } from "../../src/scenario/sites/shortest-paths.ts";
import fc from "../property.ts";

const count = 12;
const site = fc.nat(count - 1);
const links = fc.uniqueArray(fc.record({ from: site, to: site, latency: fc.integer({ min: 1, max: 50 }) }), {
  selector: ({ from, to }) => from * count + to,
  maxLength: 60,
  size: "max",
});

test("shortest paths are as long as those of graphology", async () => {
  await fc.assert(
    fc.property(links, (drawn) => {
      const graph = new DirectedGraph();
      const sites = Array.from({ length: count }, (_, index) => graph.addNode(index));
      for (const { from, to, latency } of drawn) graph.addDirectedEdge(from, to, { latency });
      const lengthOf = (path?: string[]) =>
        path?.slice(1).reduce((sum, to, step) => sum + graph.getEdgeAttribute(path[step], to, "latency"), 0) ??
        Infinity;
      const expected = sites.flatMap((from) => {
        const paths = singleSource(graph, from, "latency");
        return sites.map((to) => lengthOf(paths[to]));
      });
      const rated = drawn.map((link) => ({ ...link, rate: Infinity }));
      expect(shortestPaths(count, rated)).toEqual(expected);
    }),
  );
});
