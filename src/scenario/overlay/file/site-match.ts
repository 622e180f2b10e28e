import { isMissingValue } from "../../sites/graph-attributes.ts";
import { siteNameOf } from "../../sites/latencies/cells.ts";
import type { Sites } from "../../sites/settings.ts";
import { nameFinder } from "../../spelling.ts";
import { nodeNumberIn, numberedIndices, shownNames } from "./node-ids.ts";
import type { OverlayFile } from "./settings.ts";

/** For each of a graph's nodes, the index of the site that it is named after; -1 for none. */
export function matchSites({ source, graph }: OverlayFile, sites: Sites): number[] {
  const { names, labels, aliases } = graph;
  if (sites.names.length === 1) return names.map(() => -1);
  const written = sites.graphNodes ?? [];
  const ids = written.map(({ id }) => id);
  // Labels may repeat, as "None" does in the Topology Zoo; ids tell such nodes apart.
  const isSame = (theirs = "", own = "") => sites.file === source.file || theirs === (isMissingValue(own) ? "" : own);
  const same = names.map((id, node) =>
    written.findIndex((site) => site.id === id && isSame(site.label, labels.get(node))),
  );
  if (!same.includes(-1)) return same;
  const spellings = [
    shownNames(graph),
    names.map((name, node) => labels.get(node) ?? aliases.get(node) ?? name),
    names,
  ];
  const found = (homes: readonly number[]) => homes.filter((home) => home >= 0).length;
  const best = spellings
    .map((each) =>
      sites.naming === "invented"
        ? matchNames(each, sites.names)
        : (matchNumbers(each, sites.names) ?? matchNames(each.map(siteNameOf), sites.names)),
    )
    .reduce((a, b) => (found(b) > found(a) ? b : a));
  // An edge list may use the ids of a labelled map.
  if (labels.size > 0 || ids.length === 0) return best;
  const byNumber = matchNumbers(names, ids);
  if (byNumber !== null && ids.length !== names.length) return best;
  const byId = byNumber ?? matchNames(names, ids);
  return found(byId) > found(best) ? byId : best;
}

/** Null unless all names on both sides are numbers. Files that count the same nodes from 0 and from 1 agree. */
function matchNumbers(nodes: readonly string[], sites: readonly string[]): number[] | null {
  const plain = sites.map((site) => site.replace(/^site-/, ""));
  const [own, theirs] = [nodes.map(nodeNumberIn), plain.map(nodeNumberIn)];
  if ([...own, ...theirs].some(Number.isNaN)) return null;
  const [ownRanks, theirRanks] = [nodes, plain].map((names) => numberedIndices(names, sites.length));
  if (ownRanks && theirRanks) return ownRanks.map((rank) => theirRanks.indexOf(rank));
  // Nodes 1 to 20 beside sites 1 to 3 are not named after them.
  return own.map((number) => (nodes.length < 2 * sites.length ? theirs.indexOf(number) : -1));
}

/**
 * Finds each name among the `known` ones, in any spelling; -1 where it is not there. A host's name, such as `paris-2`,
 * `paris-b` or `db1.paris.example.com`, matches the longest known name in it.
 */
export function matchNames(names: readonly string[], known: readonly string[]): number[] {
  const find = nameFinder(known);
  return names.map((name) => {
    if (find(name) >= 0) return find(name);
    const words = [...name.matchAll(/[\p{L}\p{M}]+|\d+/gu)].slice(0, maxWords);
    for (let length = words.length - 1; length > 0; length--) {
      for (const [first, last] of words.slice(length - 1).entries()) {
        const [start, end] = [words[first]?.index, last.index + last[0].length];
        const [part, rest] = [name.slice(start, end), name.slice(0, start) + name.slice(end)];
        // "New York" is no host in York.
        if (/\p{L}/u.test(part) && /[\d._/:@-]|^ ?\p{L}$/u.test(rest) && find(part) >= 0) return find(part);
      }
    }
    return -1;
  });
}

const maxWords = 12;
