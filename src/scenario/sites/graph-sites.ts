import { DirectedGraph } from "graphology";
import { stronglyConnectedComponents } from "graphology-components";
import { assertDefined } from "../../kernel/assert.ts";
import type { Duration } from "../../kernel/time.ts";
import type { Link } from "./settings.ts";
import { shortestPaths } from "./shortest-paths.ts";

/** Latencies are kept for every pair of sites. */
export const maxSites = 1000;

/** Each direction counts; shortest paths are looked for from every site over all of them. */
export const maxLinks = 10_000;

/**
 * Mean one-way latency between any two sites along the shortest path over the links, row-major; `within` from a site to
 * itself, and Infinity where no path leads.
 */
export function latencyAlong(siteCount: number, links: readonly Link[], within: Duration): Duration[] {
  const latency = shortestPaths(siteCount, links);
  for (let site = 0; site < siteCount; site++) latency[site * (siteCount + 1)] = within;
  return latency;
}

/**
 * The parts in which every site can reach every other: the largest first, equal ones by their first site; sites in
 * ascending order.
 */
export function partsOf(siteCount: number, links: readonly Pick<Link, "from" | "to">[]): number[][] {
  const graph = new DirectedGraph();
  for (let site = 0; site < siteCount; site++) graph.addNode(site);
  for (const { from, to } of links) graph.addDirectedEdge(from, to);
  const parts = stronglyConnectedComponents(graph).map((part) => part.map(Number).sort((a, b) => a - b));
  return parts.sort((a, b) => b.length - a.length || assertDefined(a[0]) - assertDefined(b[0]));
}
