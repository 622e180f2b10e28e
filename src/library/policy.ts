import { checkedPolicy, type PolicyOptions } from "../gossip/policy/custom.ts";
import { withPolicy } from "../scenario/cockroach/policy.ts";
import { isCockroach } from "../scenario/protocol/settings.ts";
import type { Scenario } from "../scenario/scenario.ts";

interface Given {
  readonly policy?: unknown;
  readonly policyOptions?: PolicyOptions;
}

/** The scenario as it runs with these options. Throws if it cannot run the given policy. */
export function withGivenPolicy(caller: string, scenario: Scenario, given: Given): Scenario {
  const { protocol, customPolicy, groupReleases, cluster } = scenario;
  if (given.policy === undefined) {
    if (given.policyOptions !== undefined) throw new Error(`${caller}: policyOptions goes with policy`);
    return scenario;
  }
  checkedPolicy(given.policy);
  if (!isCockroach(protocol)) throw new Error(`${caller}: only CockroachDB's protocol can have a policy`);
  if (cluster.overlay !== undefined)
    throw new Error(`${caller}: the scenario has a fixed overlay, which is a policy itself`);
  const own = { module: null, options: given.policyOptions ?? customPolicy?.options ?? {} };
  if (customPolicy !== undefined) return { ...scenario, customPolicy: own };
  return {
    ...scenario,
    protocol: withPolicy(protocol, "custom"),
    groupReleases: groupReleases.map((group) =>
      group.protocol.policy === protocol.policy ? { ...group, protocol: withPolicy(group.protocol, "custom") } : group,
    ),
    customPolicy: own,
  };
}
