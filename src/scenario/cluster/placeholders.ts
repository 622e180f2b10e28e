import { suggestion } from "../nearest-name.ts";
import { show } from "../written.ts";
import type { Cluster, Localities, NodePlace, Tiers } from "./settings.ts";

/**
 * Placeholders in a text that differs between nodes: the node's id, its site and, where there are any, its group, region
 * and zone.
 */
export function placeholders(nodes: Cluster["nodes"]): string[] {
  const hasGroups = nodes.some(({ group }) => group !== "");
  const hasZones = nodes.some(({ region }) => region !== undefined);
  return ["{node}", "{site}", ...(hasGroups ? ["{group}"] : []), ...(hasZones ? ["{region}", "{zone}"] : [])];
}

/** The text for one node. `sites` are the names of the sites. */
export function filledIn(text: string, node: number, place: NodePlace, sites: readonly string[]): string {
  if (!text.includes("{")) return text;
  return withPlace(text, place, sites).replaceAll("{node}", String(node));
}

/** Fills in all but `{node}`. `{site}` is the one that the scenario lists, so adding zones changes no key or locality. */
export function withPlace(text: string, { site, region, group }: NodePlace, sites: readonly string[]): string {
  const name = sites[site] ?? "";
  const zoned = region === undefined ? text : text.replaceAll("{region}", region).replaceAll("{zone}", name);
  return zoned.replaceAll("{site}", region ?? name).replaceAll("{group}", group);
}

/** Returns a function that gives the tiers of a group's nodes, with their placeholders. */
export function tiersOfGroups({ locality, groupLocalities = [] }: Localities): (group: string) => Tiers {
  const own = new Map(groupLocalities.map((each) => [each.group, each.locality]));
  return (group) => own.get(group) ?? locality;
}

/** A message for each invalid `{…}` in `text`. */
export function unknownPlaceholders(text: string, known: readonly string[]): string[] {
  const found = [...text.matchAll(/\{[^{}]*\}?|\}/g)].map(([placeholder]) => placeholder);
  return found
    .filter((placeholder) => !known.includes(placeholder))
    .map((placeholder) => `unknown placeholder ${show(placeholder)}${suggestion(placeholder, known)}`);
}
