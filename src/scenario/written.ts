import type { SourcePosition } from "./scenario-error.ts";

/** The content of a file, each value with its place. Trees are immutable once built. */
export type Written = WrittenScalar | WrittenList | WrittenMapping;

export interface WrittenScalar {
  readonly kind: "scalar";
  readonly place: SourcePosition;
  readonly value: string | number | boolean | null;
}

export interface WrittenList {
  readonly kind: "list";
  readonly place: SourcePosition;
  readonly items: readonly Written[];
}

export interface WrittenMapping {
  readonly kind: "mapping";
  readonly place: SourcePosition;
  readonly entries: ReadonlyMap<string, Entry>;
}

export interface Entry {
  readonly keyPlace: SourcePosition;
  readonly value: Written;
  /** The path at which the entry was written, if that is a short form such as `network.latency`. */
  readonly shortKey?: string;
}

/** Keys and list indices from the root of a tree to a value. */
export type FieldPath = readonly (string | number)[];

/** The value at `path`; undefined when nothing is written there. */
export function writtenAt(tree: Written, path: FieldPath): Written | undefined {
  let node: Written | undefined = tree;
  for (const step of path) {
    if (node?.kind === "mapping") node = node.entries.get(String(step))?.value;
    else if (node?.kind === "list") node = node.items[Number(step)];
    else return undefined;
  }
  return node;
}

/** Where the value at `path` stands, or the innermost written thing around it. */
export function placeOf(tree: Written, path: FieldPath): SourcePosition {
  let length = path.length;
  while (length > 0 && writtenAt(tree, path.slice(0, length)) === undefined) length--;
  return writtenAt(tree, path.slice(0, length))?.place ?? tree.place;
}

/** The name of the field at `path` as its author wrote it, so that they can find it in their file. */
export function writtenName(tree: Written, path: FieldPath): string {
  const parent = writtenAt(tree, path.slice(0, -1));
  const entry = parent?.kind === "mapping" ? parent.entries.get(String(path.at(-1))) : undefined;
  return entry?.shortKey ?? path.join(".");
}

/** The node with the value under `key` changed; as it is, unless it is a mapping that has this key. */
export function mapEntry<Node extends Written>(node: Node, key: string, change: (value: Written) => Written): Node {
  if (node.kind !== "mapping") return node;
  const entry = node.entries.get(key);
  return entry ? { ...node, entries: new Map(node.entries).set(key, { ...entry, value: change(entry.value) }) } : node;
}

export function mappingAt(place: SourcePosition, entries: Iterable<readonly [string, Entry]> = []): WrittenMapping {
  return { kind: "mapping", place, entries: new Map(entries) };
}

/** The tree as plain values. Objects have no prototype, so that a key `__proto__` is a key like any other. */
export function plainValue(node: Written): unknown {
  switch (node.kind) {
    case "scalar":
      return node.value;
    case "list":
      return node.items.map(plainValue);
    case "mapping": {
      const plain: Record<string, unknown> = Object.create(null);
      for (const [key, { value }] of node.entries) plain[key] = plainValue(value);
      return plain;
    }
    default:
      return node satisfies never;
  }
}

/** A plain value as messages quote it: short and on one line. */
export function show(value: unknown): string {
  if (value === null || value === undefined) return "nothing";
  if (Array.isArray(value)) return "a list";
  if (typeof value === "object") return "a mapping";
  if (typeof value === "string") return JSON.stringify(value.length > 40 ? `${value.slice(0, 40)}…` : value);
  return String(value);
}
