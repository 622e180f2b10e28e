import { sumBy } from "../../kernel/sum.ts";
import type { NodePlace } from "./settings.ts";

/** The nodes of one group on one site. */
export interface NodeSite {
  /** The empty string for a cluster without groups. */
  readonly group: string;
  /** Name of the site. */
  readonly site: string;
  /** Where that is a zone, the name of its region. */
  readonly region?: string;
  /** Node ids. */
  readonly nodes: readonly number[];
}

/** One entry for each pair of group and site that has nodes, in the order of their first node. */
export function nodeSitesOf(nodes: readonly NodePlace[], sites: readonly string[]): NodeSite[] {
  const found = new Map<string, NodeSite & { readonly nodes: number[] }>();
  let ids: number[] = [];
  nodes.forEach(({ group, site, region }, index) => {
    const before = nodes[index - 1];
    if (before?.site !== site || before.group !== group) {
      const place = { group, site: sites[site] ?? String(site), ...(region && { region }), nodes: [] };
      ids = found.getOrInsert(`${site} ${group}`, place).nodes;
    }
    ids.push(index + 1);
  });
  return [...found.values()];
}

export interface NamedNodes {
  readonly name: string;
  /** Node ids. */
  readonly members: readonly number[];
}

/** Describes a set of nodes, given by ids. */
export type NodeWords = (ids: readonly number[]) => string;

/**
 * As a scenario's author names nodes: `eu and node 7`, `all nodes`. Nodes that are neither a whole group nor a whole
 * site are named by their ids. The `preferred` names are tried first. The result is one line, whatever the names
 * contain.
 */
export function nodeWords(places: readonly NodeSite[], preferred: readonly NamedNodes[] = []): NodeWords {
  const sets = [...preferred.toSorted(largestFirst), ...namedSets(places)];
  const count = sumBy(places, ({ nodes }) => nodes.length);
  return (ids) => {
    const left = new Set(ids);
    if (left.size === count && count > 1) return "all nodes";
    const words: string[] = [];
    for (const { name, members } of sets) {
      if (!members.every((id) => left.has(id))) continue;
      words.push((members.length === 1 ? `${name} (node ${members[0]})` : name).replace(/\s+/g, " "));
      for (const id of members) left.delete(id);
    }
    if (left.size > 0) words.push(`${left.size === 1 ? "node" : "nodes"} ${formatIds([...left])}`);
    return words.length > 1 ? `${words.slice(0, -1).join(", ")} and ${words.at(-1)}` : words.join();
  };
}

/**
 * The largest first, and a group before a site with the same nodes, since the author named it. A single site is not
 * mentioned.
 */
function namedSets(places: readonly NodeSite[]): NamedNodes[] {
  const groups = setsBy(places, ({ group }) => group);
  const regions = setsBy(places, ({ region = "" }) => region);
  const sites = setsBy(places, ({ site }) => site);
  const sets = sites.length > 1 ? [...groups, ...regions, ...sites] : groups;
  return sets.filter(({ name }) => name !== "").sort(largestFirst);
}

function largestFirst(a: NamedNodes, b: NamedNodes): number {
  return b.members.length - a.members.length;
}

function setsBy(places: readonly NodeSite[], nameOf: (place: NodeSite) => string) {
  const sets = Map.groupBy(places, nameOf);
  return [...sets].map(([name, own]) => ({ name, members: own.flatMap(({ nodes }) => nodes) }));
}

/** Ascending ids in short: "1–15, 18". Beyond `most` ranges the rest is counted. */
export function formatIds(ids: readonly number[], most = 8): string {
  const ranges: { from: number; to: number }[] = [];
  for (const id of ids.toSorted((a, b) => a - b)) {
    const last = ranges.at(-1);
    if (last !== undefined && id === last.to + 1) last.to = id;
    else ranges.push({ from: id, to: id });
  }
  const shown = ranges.slice(0, most);
  const count = shown.reduce((sum, { from, to }) => sum + to - from + 1, 0);
  const words = shown.map(({ from, to }) => (from === to ? `${from}` : `${from}–${to}`));
  return ranges.length > most ? `${words.join(", ")} and ${ids.length - count} more` : words.join(", ");
}
