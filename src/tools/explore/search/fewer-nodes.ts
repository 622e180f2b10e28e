import { sumBy } from "../../../kernel/sum.ts";
import { assign } from "../../../scenario/layers.ts";
import { type FieldPath, type Written, type WrittenMapping, writtenAt } from "../../../scenario/written.ts";
import { scalarAt, withValue } from "./edits.ts";

/** The paths of all numbers of nodes in a scenario: that of the cluster, or those of its groups. */
export function nodeCounts(tree: WrittenMapping): FieldPath[] {
  const groups = writtenAt(tree, ["cluster", "groups"]);
  const paths: FieldPath[] =
    groups?.kind === "list"
      ? groups.items.map((_, index) => ["cluster", "groups", index, "nodes"])
      : [["cluster", "nodes"]];
  return paths.filter((path) => typeof countAt(tree, path) === "number");
}

export function countAt(tree: WrittenMapping, path: FieldPath): number | null {
  const value = scalarAt(tree, path);
  return typeof value === "number" ? value : null;
}

/**
 * The scenario with `count` nodes at one of `nodeCounts`. Ids of removed nodes are replaced by those of remaining ones;
 * otherwise every fault that refers to a removed node would become invalid.
 */
export function withNodes(tree: WrittenMapping, path: FieldPath, count: number): WrittenMapping {
  const fewer = withValue(tree, path, count);
  const total = totalNodes(fewer);
  const entries = new Map(fewer.entries);
  for (const section of ["cluster", "workload", "faults", "expect"]) {
    const entry = entries.get(section);
    if (entry !== undefined) entries.set(section, { ...entry, value: renumbered(entry.value, total, section) });
  }
  return { ...fewer, entries };
}

/**
 * Limits of the protocol at their lowest. Some problems need nodes that have all the connections that they may have, or
 * that are too far from each other: with lower limits, smaller clusters have such nodes. Whatever the options, a node
 * of two or more allows two connections (rule N5).
 */
export const lowLimits: readonly Readonly<Record<string, number>>[] = [{ minPeers: 2, maxHops: 1 }, { minPeers: 2 }];

/** In smaller clusters, no node can reach its limits. */
export const fewestWithLimits = 3;

export function withLimits(tree: WrittenMapping, limits: Readonly<Record<string, number>>): WrittenMapping {
  return Object.entries(limits).reduce(
    (changed, [name, value]) => assign(changed, ["protocol", name], { kind: "scalar", place: tree.place, value }),
    tree,
  );
}

export function totalNodes(tree: WrittenMapping): number {
  return sumBy(nodeCounts(tree), (path) => countAt(tree, path) ?? 0);
}

/** The keys under which a whole number is the id of a node. */
const idKeys = new Set([
  "crash",
  "powerOff",
  "stop",
  "pause",
  "partition",
  "node",
  "nodes",
  "from",
  "to",
  "of",
  "between",
  "join",
]);

/** `key` is the one that leads to `node`. */
function renumbered(node: Written, total: number, key: string): Written {
  if (node.kind === "mapping") {
    const entries = [...node.entries].map(
      ([name, entry]) =>
        [name, { ...entry, value: isCount(node, name) ? entry.value : renumbered(entry.value, total, name) }] as const,
    );
    return { ...node, entries: new Map(entries) };
  }
  if (node.kind === "list") return { ...node, items: distinct(node.items.map((item) => renumbered(item, total, key))) };
  const { value } = node;
  return typeof value === "number" && idKeys.has(key) && value > total
    ? { ...node, value: ((value - 1) % total) + 1 }
    : node;
}

/** `nodes` is a number of nodes in a cluster and in its groups, which have names or places, and ids elsewhere. */
function isCount({ entries }: WrittenMapping, key: string): boolean {
  return (
    key === "nodes" && ["name", "join", "overlay", "placement", "start", "groups"].some((other) => entries.has(other))
  );
}

/** Each id once, also where the sides of a partition are lists of their own. */
function distinct(items: readonly Written[], seen = new Set<unknown>()): Written[] {
  return items.flatMap((item): Written[] => {
    if (item.kind === "list") return [{ ...item, items: distinct(item.items, seen) }];
    if (item.kind === "mapping") return [item];
    if (seen.has(item.value)) return [];
    seen.add(item.value);
    return [item];
  });
}
