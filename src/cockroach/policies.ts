import { customPolicy, type GossipPolicy } from "../gossip/policy/custom.ts";
import { fixedPolicy } from "../gossip/policy/fixed.ts";
import type { PolicyFactory } from "../gossip/policy/policy.ts";
import { regionalPolicy } from "../gossip/policy/regional/regional.ts";
import { shippedPolicy } from "../gossip/policy/shipped.ts";
import { present } from "../kernel/assert.ts";
import type { Time } from "../kernel/time.ts";
import type { ProtocolSettings } from "../scenario/cockroach/settings.ts";
import { overlayNeighbours } from "../scenario/overlay/graph.ts";
import type { CustomPolicy } from "../scenario/protocol/settings.ts";
import type { Scenario } from "../scenario/scenario.ts";
import { addressOf } from "../simulation/address.ts";

/** A user's policy, ready to run. Of its module a scenario has only the text: the runner makes this of it. */
export interface PolicyCode {
  /** For one more process, with module variables of its own. */
  load(): GossipPolicy;
  /** What to throw when an error of the policy ends the run. */
  failure(error: unknown, at: { readonly node: number; readonly time: Time }): unknown;
}

/** Beside the settings and not in them, so that a scenario stays plain data. */
const codeOfPolicy = new WeakMap<CustomPolicy, PolicyCode>();

/** A copy of the settings that runs this code. */
export function withPolicyCode(settings: CustomPolicy, code: PolicyCode): CustomPolicy {
  const copy = { ...settings };
  codeOfPolicy.set(copy, code);
  return copy;
}

/** Returns what gives a node's process its policy. */
export function policyChooser(scenario: Scenario): (node: number, settings: ProtocolSettings) => PolicyFactory {
  const { overlay, nodes } = scenario.cluster;
  if (overlay !== undefined) {
    const fixed = overlayNeighbours(overlay, nodes.length).map(({ dials, admits }) =>
      fixedPolicy({ dials: dials.map(addressOf), admits: admits.map(addressOf) }),
    );
    return (node) => present(fixed[node - 1]);
  }
  return (node, settings) => {
    if (settings.policy === "custom") return usersPolicy(present(scenario.customPolicy), node);
    return settings.policy === "regional" ? regionalPolicy(settings) : shippedPolicy;
  };
}

function usersPolicy(settings: CustomPolicy, node: number): PolicyFactory {
  const code = codeOfPolicy.get(settings);
  if (code === undefined) throw new Error("the policy of the scenario has not been loaded");
  return customPolicy(code.load(), settings.options, (error, facts) => {
    throw code.failure(error, { node, time: facts.elapsed() });
  });
}
