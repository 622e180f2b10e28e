import { type Entry, type WrittenMapping, writtenAt } from "../../written.ts";

/**
 * A layer that replaces a graph by a shape, as `--set cluster.overlay=ring` does, changes only the connections: a graph
 * that supplied the network goes on doing so, until a layer gives other sites.
 */
export function withKeptNetwork(before: WrittenMapping, after: WrittenMapping): WrittenMapping {
  const path = ["network", "sites"];
  const [old, sites] = [writtenAt(before, path), writtenAt(after, path)];
  if (old?.kind === "mapping" && old.entries.has("graph") && sites?.kind === "mapping") {
    const added = [...sites.entries].filter(([key, entry]) => entry !== old.entries.get(key));
    return added.some(([key]) => otherForms.includes(key)) ? withSites(after, sites, added) : after;
  }
  const overlay = writtenAt(before, ["cluster", "overlay"]);
  if (sites !== undefined || overlay?.kind !== "mapping" || !overlay.entries.has("file")) return after;
  if (writtenAt(after, ["cluster", "overlay", "file"]) !== undefined) return after;
  return withSites(
    after,
    overlay,
    [...overlay.entries].map(([key, entry]) => [key === "file" ? "graph" : key, entry]),
  );
}

const otherForms = ["latency", "rtt", "table", "graphml", "generate"];

function withSites(tree: WrittenMapping, { place }: WrittenMapping, entries: [string, Entry][]): WrittenMapping {
  const empty: WrittenMapping = { kind: "mapping", place, entries: new Map() };
  const set = (parent: WrittenMapping, key: string, value: WrittenMapping): WrittenMapping => ({
    ...parent,
    entries: new Map(parent.entries).set(key, { keyPlace: place, value }),
  });
  const network = writtenAt(tree, ["network"]) ?? empty;
  if (network.kind !== "mapping") return tree;
  return set(tree, "network", set(network, "sites", { ...empty, entries: new Map(entries) }));
}
