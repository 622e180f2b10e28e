import { plainName } from "../../spelling.ts";
import { show } from "../../written.ts";
import type { NamedGraph } from "./named-graph.ts";

/** How the nodes of a file become those of the cluster. */
export interface NodeMapping {
  /** For each of the file's nodes, its id - 1. */
  readonly indices: readonly number[];
  /** The rule in words, with at most `max` names. */
  readonly describe: (max: number) => string;
}

type Names = Pick<NamedGraph, "names" | "labels">;

/** The labels, if they tell all nodes apart, and otherwise the names. */
export function shownNames({ names, labels }: Names): readonly string[] {
  return new Set(labels.values()).size === names.length ? names.map((name, index) => labels.get(index) ?? name) : names;
}

/**
 * The file's nodes in an order that does not depend on its rows: alphabetical, with `n2` before `n10`. With `byIds`,
 * the numbers that it gives labelled nodes come first.
 */
export function nodeOrder(graph: Names, byIds = true): number[] {
  const { names } = graph;
  const isNumbered = (each: readonly string[]) => numberedIndices(each, names.length) !== null;
  const shown = shownNames(graph);
  const keys = (byIds && isNumbered(names) && !isNumbered(shown) ? names : shown).map(
    (name) => `${plainName(name).replace(/\d+/g, (digits) => digits.padStart(20, "0"))} ${name}`,
  );
  return [...keys.entries()].sort(([, a], [, b]) => (a < b ? -1 : 1)).map(([node]) => node);
}

/**
 * `joined` are the indices that names have decided, and `order` numbers the nodes if nothing else does. Null if the
 * graph does not have `count` nodes.
 */
export function mapNodes(
  graph: NamedGraph,
  count: number,
  joined?: readonly number[],
  order: "alphabetical" | "appearance" = "appearance",
): NodeMapping | null {
  const { names } = graph;
  const shown = shownNames(graph);
  const hasLabels = shown !== names;
  const numbered = numberedIndices(shown, count);
  if (numbered !== null) {
    const [first, last] = [0, count - 1].map((index) => show(shown[numbered.indexOf(index)]));
    const rule = `${hasLabels ? "labels" : "names"} ${first} to ${last} are nodes 1 to ${count}`;
    return { indices: numbered, describe: () => rule };
  }
  const byId = numberedIndices(names, count);
  if (byId === null && names.length !== count) return null;
  const indices = joined ?? byId ?? (order === "alphabetical" ? ranksIn(nodeOrder(graph)) : [...names.keys()]);
  const describe = (max: number) => {
    const nodes = indices.map((index, at) => ({ id: index + 1, name: shown[at] })).sort((a, b) => a.id - b.id);
    const listed = nodes.slice(0, max).map(({ id, name }) => `${show(name)} is ${id}`);
    const rest = nodes.length > max ? ", … (validate lists all)" : "";
    const otherwise = order === "alphabetical" ? "alphabetically" : "in order of appearance";
    const rule = joined ? "as follows" : byId ? "by their ids" : otherwise;
    return `nodes are numbered ${rule}: ${listed.join(", ")}${rest}`;
  };
  return { indices, describe };
}

export function ranksIn(order: readonly number[]): number[] {
  const ranks = [...order];
  for (const [rank, node] of order.entries()) ranks[node] = rank;
  return ranks;
}

/** The number in `7`, `n7` or `node-7`; NaN for any other name. */
export function nodeNumberIn(name: string): number {
  return Number(/^(?:n|node)?[-_ ]?(\d+)$/i.exec(name)?.[1]);
}

/**
 * For names that run from 0 to `count` - 1 or from 1 to `count`, also as n1 or node-1; otherwise null. A gap is an
 * isolated node, which an edge list cannot name.
 */
export function numberedIndices(names: readonly string[], count: number): number[] | null {
  const numbers = names.map(nodeNumberIn);
  const first = numbers.includes(0) ? 0 : 1;
  const indices = numbers.map((number) => number - first);
  const used = new Set(indices);
  const fits = used.size === names.length && used.has(0) && used.has(count - 1);
  return fits && indices.every((index) => index < count) ? indices : null;
}
