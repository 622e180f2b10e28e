import { Routes } from "../../network/fabric/routes.ts";
import { isCut, linksHit } from "../../scenario/faults/kinds.ts";
import type { LinkReach } from "../../scenario/faults/settings.ts";
import { regionLatency, regionNames, regionOfSite } from "../../scenario/network/regions.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import type { FaultEffect } from "../../simulation/faults/fault-effect.ts";

/** Two lists of nodes between which nothing passes, in at least one direction. */
export type Cut = readonly [a: readonly number[], b: readonly number[]];

type Cluster = Pick<Scenario, "cluster" | "network">;

/** The nodes that a fault cuts off from each other; empty for most kinds of faults. */
export function cutsOf(effect: FaultEffect, scenario: Cluster): Cut[] {
  return isCut(effect) ? (linksHit(effect) ?? []).flatMap((reach) => endsOf(reach, scenario)) : [];
}

/** The nodes whose packets take these links: from the first list to the second and, unless it is one way, back. */
export function endsOf(reach: LinkReach, { cluster, network }: Cluster): Cut[] {
  if (reach.kind === "between") return [[reach.from, reach.to]];
  if (reach.kind === "nodes") return [[reach.nodes, cluster.nodes.map((_, index) => index + 1)]];
  const { links } = network;
  if (links === null)
    return cutsBetweenSites((from, to) => from === reach.from && to === reach.to, { cluster, network });
  const routes = new Routes({ siteCount: regionNames(network).length, latency: regionLatency(network), links });
  const isOnLink = (index: number) => links[index]?.from === reach.from && links[index]?.to === reach.to;
  return cutsBetweenSites((from, to) => routes.links(from, to).some(isOnLink), { cluster, network });
}

/** The cuts between the nodes of all pairs of sites, or regions, that `isHit`. Senders with the same destinations share one cut. */
export function cutsBetweenSites(isHit: (from: number, to: number) => boolean, { cluster, network }: Cluster): Cut[] {
  const sites = [...regionNames(network).keys()];
  const members: number[][] = sites.map(() => []);
  for (const [index, { site }] of cluster.nodes.entries()) members[regionOfSite(network, site)]?.push(index + 1);
  const byDestinations = new Map<string, { from: number[]; to: number[] }>();
  for (const from of sites) {
    const to = sites.filter((site) => isHit(from, site));
    byDestinations.getOrInsert(to.join(), { from: [], to }).from.push(from);
  }
  const nodesOf = (some: readonly number[]) => some.flatMap((site) => members[site] ?? []);
  return [...byDestinations.values()]
    .map(({ from, to }): Cut => [nodesOf(from), nodesOf(to)])
    .filter(([from, to]) => from.length > 0 && to.length > 0);
}
