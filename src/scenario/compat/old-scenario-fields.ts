import { cockroach } from "../cockroach/registration.ts";
import { shippedWith } from "../protocol/registry.ts";
import { type Entry, mapEntry, mappingAt, type Written, type WrittenMapping, writtenAt } from "../written.ts";

/** They stood beside `use` in an item of the workload, and are now options within it. */
const besideUse: readonly string[] = ["storesPerNode", "storeSize"];

/**
 * A scenario with the fields of commit 2e5641a moved to where they belong today; values keep their places in the file.
 * An old field wins over the present one, since both are there only when an old `--set` meets a newer file.
 */
export function withPresentFields(tree: WrittenMapping): WrittenMapping {
  const withWorkload = mapEntry(tree, "workload", (workload) =>
    workload.kind === "list" ? { ...workload, items: workload.items.map(withOptionsInUse) } : workload,
  );
  const sections = hasMemberLists(tree) ? [] : ["expect", "scorecard", "baseline", "tune", "explore", "sweep"];
  const present = mapEntry(withWorkload, "sweep", withMetrics);
  return sections.reduce((all, key) => mapEntry(all, key, (node) => withClosed(node, key === "sweep")), present);
}

function hasMemberLists(tree: WrittenMapping): boolean {
  const [preset, workload] = [writtenAt(tree, ["protocol", "preset"]), writtenAt(tree, ["workload"])];
  const parts = [writtenAt(tree, ["protocol"]), ...(workload?.kind === "list" ? workload.items : [])];
  const hasCode = parts.some((part) => part && (writtenAt(part, ["module"]) ?? writtenAt(part, ["program"])));
  return hasCode || (preset?.kind === "scalar" && shippedWith(preset.value) !== cockroach);
}

/** Without member lists, `fault.noticed` stood for `fault.closed`. A sweep may vary the protocol, so it keeps both. */
function withClosed(node: Written, keepsBoth: boolean): Written {
  const present = <Name>(name: Name) => (name === "fault.noticed" ? "fault.closed" : name);
  if (node.kind === "scalar") return { ...node, value: present(node.value) };
  if (node.kind === "list") {
    const kept = node.items.filter((item) => keepsBoth && item.kind === "scalar" && item.value === "fault.noticed");
    return { ...node, items: [...node.items.map((item) => withClosed(item, keepsBoth)), ...kept] };
  }
  const entries = new Map<string, Entry>();
  for (const [key, one] of node.entries) entries.set(present(key), { ...one, value: withClosed(one.value, keepsBoth) });
  return { ...node, entries };
}

/** The steps of a path that a sweep varies, as the schema has them today. */
export function presentPath(steps: readonly string[]): readonly string[] {
  const [section, index = "", field = "", ...rest] = steps;
  return section === "workload" && besideUse.includes(field) ? [section, index, "use", field, ...rest] : steps;
}

function withOptionsInUse(item: Written): Written {
  if (item.kind !== "mapping" || !item.entries.has("use")) return item;
  const all = [...item.entries];
  const moved = all.filter(([key]) => besideUse.includes(key));
  if (moved.length === 0) return item;
  const rest = { ...item, entries: new Map(all.filter((entry) => !moved.includes(entry))) };
  return mapEntry(rest, "use", (use) => {
    const version: [string, Entry] = ["version", { keyPlace: use.place, value: use }];
    const options = use.kind === "mapping" ? [...use.entries] : [version];
    return mappingAt(use.place, [...options, ...moved]);
  });
}

function withMetrics(sweep: Written): Written {
  const figures = sweep.kind === "mapping" ? sweep.entries.get("figures") : undefined;
  if (sweep.kind !== "mapping" || figures === undefined) return sweep;
  const entries = new Map(sweep.entries).set("metrics", figures);
  entries.delete("figures");
  return { ...sweep, entries };
}
