import type { DeclaredCluster } from "../cluster/schema.ts";
import type { Context } from "../context.ts";
import { publishedKeys } from "../protocol/choice.ts";
import type { Scenario } from "../scenario.ts";
import { checkKeys } from "../workload/published-keys.ts";
import type { DeclaredHost } from "./schema.ts";
import type { GroupHost, HostSettings } from "./settings.ts";

export function resolveHost({ callbacks, ...rest }: DeclaredHost): HostSettings {
  return { ...rest, callbacks: callbacks.map(({ late = null, ...callback }) => ({ ...callback, late })) };
}

/** Finds the groups that have a `host` of their own. Fields that a group does not set are those of the cluster. */
export function resolveGroupHosts(
  groups: NonNullable<DeclaredCluster["groups"]>,
  { processing }: HostSettings,
): GroupHost[] {
  return groups.flatMap(({ name, host }) => {
    if (host === undefined) return [];
    const { processing: own, ...rates } = host;
    return [{ group: name, rates, processing: { ...processing, ...own } }];
  });
}

/** A callback for keys that no node publishes would never be called. */
export function checkCallbacks(scenario: Scenario, { problems }: Context): void {
  if (scenario.host.callbacks.length === 0) return;
  const published = publishedKeys(scenario);
  for (const [index, { keys }] of scenario.host.callbacks.entries()) {
    checkKeys(keys, published, ["host", "callbacks", index, "keys"], problems);
  }
}
