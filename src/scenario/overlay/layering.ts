import type { Entry, Written } from "../written.ts";
import { keysOfForm } from "./schema.ts";
import { shapes } from "./shapes.ts";

/**
 * Mends an overlay after a layer was merged into `before` key by key. A word stands for `{ kind: word }`, so a setting
 * merges into it. A layer that changes the shape inherits only the settings that the new shape has too.
 */
export function layeredOverlay(before: Written | undefined, merged: Written): Written {
  if (before === undefined || before === merged || merged.kind !== "mapping") return merged;
  const old = entriesOf(before);
  const own = new Map([...merged.entries].filter(([key, entry]) => old.get(key) !== entry && scalarOf(entry) !== null));
  const [had, has] = [keysOf(old), keysOf(own) ?? keysOf(old)];
  const entries = new Map<string, Entry>();
  for (const [key, entry] of new Map([...(before.kind === "scalar" ? old : []), ...merged.entries])) {
    const isStale = had?.includes(key) && !has?.includes(key);
    if (own.has(key)) entries.set(key, { ...entry, value: layeredOverlay(old.get(key)?.value, entry.value) });
    else if (!isStale && scalarOf(entry) !== null) entries.set(key, entry);
  }
  return { ...merged, entries };
}

function entriesOf(node: Written): ReadonlyMap<string, Entry> {
  if (node.kind === "mapping") return node.entries;
  const isShape = node.kind === "scalar" && shapes.has(String(node.value));
  return new Map(isShape ? [["kind", { keyPlace: node.place, value: node }]] : []);
}

function keysOf(entries: ReadonlyMap<string, Entry>): string[] | undefined {
  return keysOfForm(Object.fromEntries([...entries].map(([key, entry]) => [key, scalarOf(entry)])));
}

function scalarOf({ value }: Entry): unknown {
  return value.kind === "scalar" ? value.value : undefined;
}
