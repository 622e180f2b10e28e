import type { Scenario } from "../scenario/scenario.ts";
import type { WrittenMapping } from "../scenario/written.ts";

/** What a scenario was resolved from: a file with overrides, or fields that no file holds. */
export type Origin = { readonly file: string; readonly set: readonly string[] } | { readonly tree: WrittenMapping };

interface Resolution {
  readonly origin: Origin;
  readonly scenario: Scenario;
  readonly resolveWith: (set: readonly string[]) => Scenario;
}

/** Keyed by a member, which `{ ...scenario, seed }` shares with the scenario. */
const resolutions = new WeakMap<Scenario["cluster"], Resolution>();

export function rememberOrigin(scenario: Scenario, origin: Origin, resolveWith: Resolution["resolveWith"]): void {
  resolutions.set(scenario.cluster, { origin, scenario: { ...scenario }, resolveWith });
}

/** The scenario may have been edited since. */
export function originOf({ cluster }: Scenario): Origin | undefined {
  return resolutions.get(cluster)?.origin;
}

/** Resolves a scenario again with further overrides, and keeps the program's edits. One of unknown origin stays as it is. */
export function withSettings(given: Scenario, set: readonly string[]): Scenario {
  const resolution = resolutions.get(given.cluster);
  if (resolution === undefined || set.length === 0) return given;
  const edits = Object.entries(given).filter(
    ([field, value]) => value !== resolution.scenario[field as keyof Scenario],
  );
  return { ...resolution.resolveWith(set), ...Object.fromEntries(edits) };
}
