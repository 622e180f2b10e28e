import { parseDuration } from "../../../kernel/units.ts";
import { writtenValue } from "../../../scenario/definition.ts";
import { assign } from "../../../scenario/layers.ts";
import { type FieldPath, type Written, type WrittenMapping, writtenAt } from "../../../scenario/written.ts";

/** The tree without what stands at `path`, which must not be empty. */
export function without(tree: WrittenMapping, path: FieldPath): WrittenMapping {
  return edited(tree, path, () => null) as WrittenMapping;
}

/** The tree with another value in place of the one at `path`. */
export function withValue(tree: WrittenMapping, path: FieldPath, value: string | number): WrittenMapping {
  return edited(tree, path, ({ place }) => ({ kind: "scalar", place, value })) as WrittenMapping;
}

/** The tree with a field that it may have lacked. */
export function withField(tree: WrittenMapping, path: FieldPath, value: unknown): WrittenMapping {
  return assign(tree, path.map(String), writtenValue(value));
}

export function itemsAt(tree: WrittenMapping, path: FieldPath): readonly Written[] {
  const node = writtenAt(tree, path);
  return node?.kind === "list" ? node.items : [];
}

export function scalarAt(tree: Written, path: FieldPath): unknown {
  const node = writtenAt(tree, path);
  return node?.kind === "scalar" ? node.value : undefined;
}

/** Null where no time is written. */
export function timeAt(tree: Written, path: FieldPath): number | null {
  const value = scalarAt(tree, path);
  return typeof value === "string" && /^[\d.]+ ?(?:ns|[uµμm]?s|min|h|d)$/.test(value) ? parseDuration(value) : null;
}

export function stepsIn(node: Written | undefined): (string | number)[] {
  if (node?.kind === "mapping") return [...node.entries.keys()];
  return node?.kind === "list" ? [...node.items.keys()] : [];
}

export function inFlowStyle(node: Written): string {
  if (node.kind === "scalar") return String(node.value);
  if (node.kind === "list") return `[${node.items.map(inFlowStyle).join(", ")}]`;
  return `{ ${[...node.entries].map(([key, { value }]) => `${key}: ${inFlowStyle(value)}`).join(", ")} }`;
}

/** `edit` gives what replaces the value at `path`; null removes it. */
function edited(node: Written, path: FieldPath, edit: (node: Written) => Written | null): Written | null {
  const [step, ...rest] = path;
  if (step === undefined) return edit(node);
  if (node.kind === "list") {
    const items = node.items.flatMap((item, index) => (index === step ? (edited(item, rest, edit) ?? []) : item));
    return { ...node, items };
  }
  if (node.kind === "scalar") return node;
  const entries = new Map(node.entries);
  const entry = entries.get(String(step));
  if (entry === undefined) return node;
  const value = edited(entry.value, rest, edit);
  if (value === null) entries.delete(String(step));
  else entries.set(String(step), { ...entry, value });
  return { ...node, entries };
}
