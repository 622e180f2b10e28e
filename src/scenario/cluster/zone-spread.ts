import { type Regional, regionNameOf, regionNames, regionOfSite, zonesPerRegion } from "../network/regions.ts";
import { indexOfName } from "../spelling.ts";
import type { DeclaredCluster } from "./schema.ts";
import type { NodePlace } from "./settings.ts";

/**
 * Corrects the places of nodes that were dealt to zones as to any sites. Turns go from region to region, as they would
 * without zones, and all the nodes that are given one region share its zones evenly.
 */
export function spreadOverZones(
  nodes: readonly NodePlace[],
  { placement = "even", groups = [] }: DeclaredCluster,
  network: Regional,
): NodePlace[] {
  const regions = regionNames(network);
  const rules = [["", placement] as const, ...groups.map(({ name, site = "even" }) => [name, site] as const)];
  const regionFor = (group: string, rule: string): ((site: number) => number) | null => {
    const named = indexOfName(regions, rule);
    if (named >= 0) return () => named;
    if (rule === "round-robin" || rule === "spread") return (site) => site % regions.length;
    // Small groups would otherwise all meet in the first zones.
    return rule === "even" && group !== "" ? (site) => regionOfSite(network, site) : null;
  };
  const byGroup = new Map(rules.map(([group, rule]) => [group, regionFor(group, rule)]));
  const nextZone = zoneDealer(network);
  return nodes.map((place) => {
    const region = byGroup.get(place.group)?.(place.site);
    return region === undefined ? place : { ...place, site: nextZone(region) };
  });
}

/** Returns a function that gives the zones of a region in turn. */
export function zoneDealer(network: Regional): (region: number) => number {
  const [count, turns] = [zonesPerRegion(network), new Map<number, number>()];
  return (region) => {
    const turn = turns.get(region) ?? 0;
    turns.set(region, turn + 1);
    return region * count + (turn % count);
  };
}

export function withRegionNames(nodes: readonly NodePlace[], network: Regional): NodePlace[] {
  return nodes.map((place) => ({ ...place, region: regionNameOf(network, place.site) }));
}
