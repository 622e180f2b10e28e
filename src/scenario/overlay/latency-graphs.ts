import { assertDefined } from "../../kernel/assert.ts";
import type { Random } from "../../kernel/random.ts";
import type { Edge } from "../sites/graph-shapes.ts";
import { drawConnected } from "./random-graphs.ts";
import { type NodePlacement, nodesBySite, type ShapeInput } from "./shape.ts";

/**
 * The nodes of a site are interchangeable, so Prim's algorithm needs only the first of each, and every other node hangs
 * on the nearest of those. Ties go to the node that joined first, which keeps the tree shallow.
 */
export function minimumSpanningTree(placement: NodePlacement): Edge[] {
  const { roundTrip } = placement;
  const sites = [...nodesBySite(placement)].map(([site, [first = 0, ...rest]]) => ({ site, first, rest }));
  const edges: Edge[] = [];
  let outside = sites.map(({ site, first }) => ({ site, first, parent: 0, distance: Number.POSITIVE_INFINITY }));
  while (outside.length > 0) {
    const next = outside.reduce((a, b) => (b.distance < a.distance ? b : a));
    if (next.first > 0) edges.push([next.parent, next.first]);
    outside = outside.filter((other) => other !== next);
    for (const other of outside) {
      const distance = roundTrip(next.site, other.site);
      if (distance < other.distance) Object.assign(other, { parent: next.first, distance });
    }
  }
  for (const own of sites) {
    const { first } = sites.reduce((a, b) => (roundTrip(own.site, b.site) < roundTrip(own.site, a.site) ? b : a), own);
    for (const node of own.rest) edges.push([first, node]);
  }
  return edges;
}

/** Each node picks its nearest peers, and then some of the others. Ties are drawn, since any order would make hubs. */
export function nearestNeighbours(neighbours: number, randomLinks: number, input: ShapeInput): Edge[] {
  const bySite = nodesBySite(input);
  const tiersOf = new Map([...bySite.keys()].map((site) => [site, nearestTiers(site, neighbours + 1, bySite, input)]));
  const all = [...input.siteOf.keys()];
  return drawConnected(input, 'nearby nodes pick only each other, so raise "randomLinks" or "neighbours"', (random) =>
    input.siteOf.flatMap((site, node) => {
      const chosen = new Set([node]);
      for (const tier of assertDefined(tiersOf.get(site))) fillUp(chosen, 1 + neighbours, tier, random);
      fillUp(chosen, 1 + neighbours + randomLinks, all, random);
      return [...chosen].slice(1).map((peer): Edge => [node, peer]);
    }),
  );
}

/** Groups of nodes that are equally far from a site, the nearest first, until they hold `wanted` nodes. */
function nearestTiers(
  site: number,
  wanted: number,
  bySite: ReadonlyMap<number, number[]>,
  { roundTrip }: NodePlacement,
): number[][] {
  const tiers: number[][] = [];
  let left = Array.from(bySite, ([other, nodes]) => ({ nodes, distance: roundTrip(site, other) }));
  for (let found = 0; found < wanted && left.length > 0;) {
    const least = left.reduce((least, { distance }) => Math.min(least, distance), Number.POSITIVE_INFINITY);
    const tier = left.filter(({ distance }) => distance === least).flatMap(({ nodes }) => nodes);
    left = left.filter(({ distance }) => distance > least);
    tiers.push(tier);
    found += tier.length;
  }
  return tiers;
}

/** Adds random candidates until the set has this size, or all of them. */
function fillUp(chosen: Set<number>, size: number, candidates: readonly number[], random: Random): void {
  // Shuffling many candidates for each node would take quadratic time.
  if (candidates.length > 2 * size) {
    while (chosen.size < size) chosen.add(assertDefined(candidates[random.below(candidates.length)]));
    return;
  }
  const free = candidates.filter((node) => !chosen.has(node));
  for (const node of random.sample(free, size - chosen.size)) chosen.add(node);
}
