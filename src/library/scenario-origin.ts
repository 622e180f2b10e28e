import type { Scenario } from "../scenario/scenario.ts";
import type { WrittenMapping } from "../scenario/written.ts";

/** What a scenario was resolved from: a file with overrides, or fields that no file holds. */
export type Origin = { readonly file: string; readonly set: readonly string[] } | { readonly tree: WrittenMapping };

/** Keyed by a member, which `{ ...scenario, seed }` shares with the scenario. */
const origins = new WeakMap<Scenario["cluster"], Origin>();

export function rememberOrigin({ cluster }: Scenario, origin: Origin): void {
  origins.set(cluster, origin);
}

/** The scenario may have been edited since. */
export function originOf({ cluster }: Scenario): Origin | undefined {
  return origins.get(cluster);
}
