import type { Problems } from "../problems.ts";
import { type FieldPath, show } from "../written.ts";
import { placeholders, unknownPlaceholders } from "./placeholders.ts";
import type { DeclaredCluster } from "./schema.ts";
import type { Localities, NodePlace, Tiers } from "./settings.ts";

/** The locality of the cluster's nodes, and of the groups that have their own. */
export function resolveLocalities(
  { locality, groups = [] }: DeclaredCluster,
  nodes: readonly NodePlace[],
  problems: Problems,
): Localities {
  const known = placeholders(nodes);
  const own = groups.flatMap(({ name, locality }, index) =>
    locality === undefined
      ? []
      : { group: name, locality: tiersOf(locality, ["cluster", "groups", index, "locality"], known, problems) },
  );
  return {
    locality: locality === undefined ? [] : tiersOf(locality, ["cluster", "locality"], known, problems),
    ...(own.length === 0 ? {} : { groupLocalities: own }),
  };
}

function tiersOf(locality: string, path: FieldPath, known: readonly string[], problems: Problems): Tiers {
  const tiers = locality.split(",").map((tier) => {
    const [, key, value] = /^\s*([^={}\s]+)=([^=\s]+)\s*$/.exec(tier) ?? [];
    if (key === undefined || value === undefined) {
      problems.add(path, `expected tiers such as "region={site},zone={group}", found ${show(tier)}`);
      return { key: "", value: "" };
    }
    for (const problem of unknownPlaceholders(value, known)) problems.add(path, problem);
    return { key, value };
  });
  const repeated = tiers.find(({ key }, index) => key !== "" && tiers.findIndex((tier) => tier.key === key) < index);
  if (repeated !== undefined) problems.add(path, `duplicate tier ${show(repeated.key)}`);
  return tiers;
}
