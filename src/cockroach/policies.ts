import { customPolicy, type GossipPolicy } from "../gossip/policy/custom.ts";
import { fixedPolicy } from "../gossip/policy/fixed.ts";
import type { PolicyFactory } from "../gossip/policy/policy.ts";
import { regionalPolicy } from "../gossip/policy/regional/regional.ts";
import { shippedPolicy } from "../gossip/policy/shipped.ts";
import { assertDefined } from "../kernel/assert.ts";
import type { ProtocolSettings } from "../scenario/cockroach/settings.ts";
import { overlayNeighbours } from "../scenario/overlay/graph.ts";
import type { CustomPolicy } from "../scenario/protocol/settings.ts";
import type { Scenario } from "../scenario/scenario.ts";
import { addressOf } from "../simulation/address.ts";
import type { CodeMoment } from "../simulation/hosted/code.ts";

/** A user's policy, ready to run. Of its module a scenario has only the text: the runner makes this of it. */
export interface PolicyCode {
  /** For one more process, with module variables of its own. */
  load(): GossipPolicy;
  /** What to throw when an error of the policy ends the run. */
  failure(error: unknown, at: CodeMoment): unknown;
}

/** Returns what gives a node's process its policy. */
export function policyChooser(
  scenario: Scenario,
  code: PolicyCode | undefined,
): (node: number, settings: ProtocolSettings) => PolicyFactory {
  const { overlay, nodes } = scenario.cluster;
  if (overlay !== undefined) {
    const fixed = overlayNeighbours(overlay, nodes.length).map(({ dials, admits }) =>
      fixedPolicy({ dials: dials.map(addressOf), admits: admits.map(addressOf) }),
    );
    return (node) => assertDefined(fixed[node - 1]);
  }
  return (node, settings) => {
    if (settings.policy === "custom")
      return usersPolicy(assertDefined(code), assertDefined(scenario.customPolicy), node);
    return settings.policy === "regional" ? regionalPolicy(settings) : shippedPolicy;
  };
}

function usersPolicy(code: PolicyCode, settings: CustomPolicy, node: number): PolicyFactory {
  return customPolicy(code.load(), settings.options, (error, facts) => {
    throw code.failure(error, { node, time: facts.elapsed() });
  });
}
