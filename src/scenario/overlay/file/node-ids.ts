import { show } from "../../written.ts";
import type { NamedGraph } from "./named-graph.ts";

/** How the nodes of a file become those of the cluster. */
export interface NodeMapping {
  /** For each of the file's nodes, its id - 1. */
  readonly indices: readonly number[];
  /** The rule in words, with at most `max` names. */
  readonly describe: (max: number) => string;
}

/** Null if the graph does not have `count` nodes. */
export function mapNodes({ names, labels }: NamedGraph, count: number): NodeMapping | null {
  const hasLabels = new Set(labels.values()).size === names.length;
  const shown = hasLabels ? names.map((name, index) => labels.get(index) ?? name) : names;
  const numbered = numberedIndices(shown, count);
  if (numbered !== null) {
    const [first, last] = [0, count - 1].map((index) => show(shown[numbered.indexOf(index)]));
    const rule = `${hasLabels ? "labels" : "names"} ${first} to ${last} are nodes 1 to ${count}`;
    return { indices: numbered, describe: () => rule };
  }
  const byId = numberedIndices(names, count);
  if (byId === null && names.length !== count) return null;
  const indices = byId ?? [...names.keys()];
  const describe = (max: number) => {
    const nodes = indices.map((index, at) => ({ id: index + 1, name: shown[at] })).sort((a, b) => a.id - b.id);
    const listed = nodes.slice(0, max).map(({ id, name }) => `${show(name)} is ${id}`);
    const rest = nodes.length > max ? ", … (validate lists all)" : "";
    return `nodes are numbered ${byId === null ? "in order of appearance" : "by their ids"}: ${listed.join(", ")}${rest}`;
  };
  return { indices, describe };
}

/**
 * For names that run from 0 to `count` - 1 or from 1 to `count`, also as n1 or node-1; otherwise null. A gap is an
 * isolated node, which an edge list cannot name.
 */
export function numberedIndices(names: readonly string[], count: number): number[] | null {
  const numbers = names.map((name) => Number(/^(?:n|node)?[-_ ]?(\d+)$/i.exec(name)?.[1]));
  const first = numbers.includes(0) ? 0 : 1;
  const indices = numbers.map((number) => number - first);
  const used = new Set(indices);
  const fits = used.size === names.length && used.has(0) && used.has(count - 1);
  return fits && indices.every((index) => index < count) ? indices : null;
}
