import { Routes } from "../../network/fabric/routes.ts";
import { isCut, linksHit } from "../../scenario/faults/kinds.ts";
import type { LinkReach } from "../../scenario/faults/settings.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import type { FaultEffect } from "../../simulation/faults/fault-effect.ts";

/** Nothing passes between a node of one list and a node of the other, in at least one direction. */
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
  const members: number[][] = network.sites.map(() => []);
  for (const [index, { site }] of cluster.nodes.entries()) members[site]?.push(index + 1);
  const nodesOf = (sites: readonly number[]) => sites.flatMap((site) => members[site] ?? []);
  return sitesBeyond(reach, network)
    .map(({ from, to }): Cut => [nodesOf(from), nodesOf(to)])
    .filter(([from, to]) => from.length > 0 && to.length > 0);
}

/** The pairs of sites that reach each other over a link, those with the same destinations together. */
function sitesBeyond(
  link: { readonly from: number; readonly to: number },
  { sites, latency, links }: Scenario["network"],
): { readonly from: number[]; readonly to: number[] }[] {
  if (links === null) return [{ from: [link.from], to: [link.to] }];
  const routes = new Routes({ siteCount: sites.length, latency, links });
  const isOnLink = (index: number) => links[index]?.from === link.from && links[index]?.to === link.to;
  const byDestinations = new Map<string, { from: number[]; to: number[] }>();
  for (const from of sites.keys()) {
    const to = [...sites.keys()].filter((site) => routes.links(from, site).some(isOnLink));
    const group = byDestinations.get(to.join());
    if (group === undefined) byDestinations.set(to.join(), { from: [from], to });
    else group.from.push(from);
  }
  return [...byDestinations.values()];
}
