import { tidyName } from "../spelling.ts";
import { filledIn, tiersOfGroups } from "./placeholders.ts";
import type { Localities, NodePlace } from "./settings.ts";

/**
 * The sites that are zones of a region by their names: `eu-west-a` and `eu-west/b` of `eu-west`, `us-east-1a` of
 * `us-east-1`.
 */
export function zonesOf(region: string, sites: readonly string[]): number[] {
  const name = tidyName(region);
  const rest = /\d$/.test(name) ? /^(?:[-_/.: ].|[a-z]$)/ : /^[-_/.: ]./;
  const isZone = (site: string) => name !== "" && site.startsWith(name) && rest.test(site.slice(name.length));
  return sites.flatMap((site, index) => (isZone(tidyName(site)) ? index : []));
}

/** What the names of the sites suggest as names of regions. */
export function regionsAmong(sites: readonly string[]): string[] {
  return [...new Set(sites.flatMap((site) => /^(.+?)(?:[-_/.: ][^-_/.: ]+|(?<=\d)[a-z])$/.exec(site)?.[1] ?? []))];
}

/** Node ids by the tiers of their localities, each as `eu-west` and as `region=eu-west`. */
export function nodesByTier(
  nodes: readonly NodePlace[],
  sites: readonly string[],
  localities: Localities,
): Map<string, number[]> {
  const tiersOf = tiersOfGroups(localities);
  const found = new Map<string, number[]>();
  for (const [index, place] of nodes.entries()) {
    // A tier of one node is its id, by which it is selected anyway.
    const tiers = tiersOf(place.group).filter(({ value }) => !value.includes("{node}"));
    const names = tiers.flatMap(({ key, value }) => [value, `${key}=${value}`]);
    for (const name of new Set(names.map((each) => tidyName(filledIn(each, index + 1, place, sites)))))
      found.getOrInsert(name, []).push(index + 1);
  }
  return found;
}
