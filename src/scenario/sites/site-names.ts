import type { Problems } from "../problems.ts";
import { show } from "../written.ts";
import type { GraphNode } from "./settings.ts";

/** Words that stand for several nodes or sites where a name could stand. */
export const reservedNames: readonly string[] = ["all", "even", "round-robin"];

export function checkName(name: string, at: readonly (string | number)[], problems: Problems): void {
  if (name.trim() === "") problems.add(at, "expected a name, found an empty one");
  if (reservedNames.includes(name)) problems.add(at, `${show(name)} is taken; choose another name`);
}

/** The labels, made different from each other. `given` are the names that the file does not have. */
export function siteNames(nodes: readonly GraphNode[]): { names: string[]; given: string[] } {
  const names = new Set<string>();
  const given: string[] = [];
  for (const { id, label } of nodes) {
    const own = cleaned(label ?? "");
    // An id that is a name is one; a number alone would mean a node of the cluster.
    const named = /^\d*$/.test(cleaned(id)) ? `node-${cleaned(id)}` : cleaned(id);
    const isName = own !== "" && !reservedNames.includes(own);
    const wanted = isName ? own : reservedNames.includes(named) ? `node-${named}` : named;
    let name = wanted;
    for (let copy = 2; names.has(name); copy++) name = `${wanted}-${copy}`;
    if (name !== own && name !== id) given.push(name);
    names.add(name);
  }
  return { names: [...names], given };
}

/** Names appear in messages, tables and descriptors. */
export function cleaned(label: string): string {
  return label
    .replace(/[\s\p{Cc}]+/gu, " ")
    .trim()
    .slice(0, 60)
    .trim();
}
