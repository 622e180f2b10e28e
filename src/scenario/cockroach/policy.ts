import { moduleAt } from "../module-code.ts";
import type { ScenarioReading } from "../protocol/rules.ts";
import type { Scenario } from "../scenario.ts";
import type { DeclaredRelease } from "./schema.ts";
import { type PolicyName, type ProtocolSettings, startingSettings } from "./settings.ts";

/**
 * Returns the settings with this policy. The shipped one is left out, as every default is that came after the
 * baselines.
 */
export function withPolicy(
  { policy: _, ...settings }: Omit<ProtocolSettings, "policy"> & { readonly policy?: unknown },
  policy: PolicyName,
): ProtocolSettings {
  return policy === "shipped" ? settings : { ...settings, policy };
}

/** The policies that any node runs at any time. */
export function policiesOf(scenario: Scenario): Set<PolicyName> {
  const upgrades = scenario.faults.flatMap((fault) => (fault.kind === "upgrade" ? (fault.policy ?? []) : []));
  return new Set([...startingSettings(scenario).map(({ policy }) => policy ?? "shipped"), ...upgrades]);
}

/** Reads the module of a user's policy, runs nothing, and finds what contradicts a policy. */
export function completePolicy(scenario: Scenario, { policy }: DeclaredRelease, reading: ScenarioReading): Scenario {
  const { problems } = reading.context;
  const policies = policiesOf(scenario);
  const at = ["protocol", "policy"];
  if (scenario.cluster.overlay !== undefined && (policies.has("regional") || policies.has("custom")))
    problems.add(["cluster", "overlay"], 'a fixed overlay is a policy itself; remove it, or every other "policy"');
  if (!scenario.cluster.descriptors && policies.has("regional"))
    problems.add(["cluster", "descriptors"], "the regional policy builds its overlay from descriptors");
  if (!policies.has("custom")) return scenario;
  if (typeof policy !== "object") return { ...scenario, customPolicy: { module: null, options: {} } };
  const named = { at: [...at, "module"], name: policy.module, example: "./policy.mjs" };
  const module = problems.attempt(() => moduleAt(named, reading.readFileAt, reading.context), null);
  return { ...scenario, customPolicy: { module, options: policy.options ?? {} } };
}
