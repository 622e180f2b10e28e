import type { Entry, Written } from "../written.ts";
import { keysOfForm } from "./schema.ts";
import { shapes } from "./shapes.ts";

/**
 * Mends an overlay after a layer was merged into `before` key by key. A word stands for `{ kind: word }`, so a setting
 * merges into it. A layer that changes the shape inherits only the settings that the new shape has too.
 */
export function layeredOverlay(before: Written | undefined, merged: Written): Written {
  if (before === undefined || before === merged) return merged;
  if (merged.kind !== "mapping") return withAssignedSettings(entriesOf(before), merged);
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

/**
 * A word replaces the shape of a file, but keeps what `--set` gave it. Varied values are applied last, so
 * `--vary cluster.overlay=random,small-world` would otherwise undo `--set cluster.overlay.degree=6`.
 */
function withAssignedSettings(old: ReadonlyMap<string, Entry>, word: Written): Written {
  const kind = entriesOf(word);
  const has = keysOf(kind);
  const assigned = [...old].filter(
    ([key, { keyPlace }]) => key !== "kind" && assignedPath(keyPlace.file).includes(key),
  );
  if (has === undefined || assigned.length === 0) return word;
  // A misspelt setting stays, so that it is reported.
  const known = [keysOf(old), ...Array.from(shapes.keys(), (kind) => keysOfForm({ kind }))].flat();
  const kept = assigned.filter(([key]) => has.includes(key) || !known.includes(key));
  return kept.length === 0 ? word : { kind: "mapping", place: word.place, entries: new Map([...kind, ...kept]) };
}

function assignedPath(origin: string): string[] {
  return /^--set ([^=]*)=/.exec(origin)?.[1]?.split(".") ?? [];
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
