import type { NodeNames } from "../cluster/node-names.ts";
import type { NamedNodes } from "../cluster/node-words.ts";
import type { NodePlace } from "../cluster/settings.ts";
import type { DeclaredFault } from "./schema.ts";

/**
 * The sites and regions that faults name. Reports prefer a group's name to another one for the same nodes, unless the
 * scenario has used that.
 */
export function namedTargets(
  faults: readonly DeclaredFault[],
  names: NodeNames,
  nodes: readonly NodePlace[],
): { readonly faultTargets?: readonly NamedNodes[] } {
  if (faults.length === 0) return {};
  const groups = new Set(["all", ...nodes.map(({ group }) => group)]);
  const faultTargets = [...new Set(textsIn(faults))].flatMap((name) => {
    const members = groups.has(name) || (/^[\d -]+$/.test(name) && !names.known.includes(name)) ? [] : names.seek(name);
    return typeof members === "string" || members.length === 0 ? [] : { name, members };
  });
  return faultTargets.length === 0 ? {} : { faultTargets };
}

function textsIn(value: unknown): string[] {
  if (typeof value === "string") return [value];
  return typeof value === "object" && value !== null ? Object.values(value).flatMap(textsIn) : [];
}
