import type { FieldPath, Written, WrittenMapping } from "../../scenario/written.ts";

/** The tree without what stands at `path`, which must not be empty. */
export function without(tree: WrittenMapping, path: FieldPath): WrittenMapping {
  return edited(tree, path, () => null) as WrittenMapping;
}

/** The tree with another value in place of the one at `path`. */
export function withValue(tree: WrittenMapping, path: FieldPath, value: string | number): WrittenMapping {
  return edited(tree, path, ({ place }) => ({ kind: "scalar", place, value })) as WrittenMapping;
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
