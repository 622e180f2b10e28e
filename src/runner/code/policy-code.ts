import { withPolicyCode } from "../../cockroach/policies.ts";
import { checkedPolicy, type GossipPolicy } from "../../gossip/policy/custom.ts";
import { UserError } from "../../kernel/user-error.ts";
import { asError } from "../../node/app/listeners.ts";
import type { CustomPolicy } from "../../scenario/protocol/settings.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { exportLoader } from "./default-export.ts";
import { describedError } from "./described.ts";

/** The scenario, able to run a user's policy: `given`, or else its module. Throws `UserError` if that does not load. */
export function withRunnablePolicy(scenario: Scenario, given?: GossipPolicy): Scenario {
  const settings = scenario.customPolicy;
  if (settings === undefined) return scenario;
  const failure = (thrown: unknown, at: Parameters<typeof describedError>[1]) => {
    const source = given === undefined ? (settings.module ?? "policy") : `policy ${given.name}`;
    return Object.assign(new UserError(describedError(asError(thrown), at, source)), { cause: thrown });
  };
  try {
    const load = given === undefined ? loaderOf(settings) : () => given;
    load();
    return { ...scenario, customPolicy: withPolicyCode(settings, { load, failure }) };
  } catch (error) {
    throw failure(error, null);
  }
}

const substitutes = { timer: "reviewInterval or dueAt", clock: "node.elapsed()", dice: "node.uniform()" };

function loaderOf({ module, isStrict }: CustomPolicy): () => GossipPolicy {
  if (module === null)
    throw new Error('"custom" needs protocol.policy.module, or runs from code: simulate(scenario, { policy })');
  const expected = 'a policy as the default export: export default { name: "…", start(node) { … } }';
  const load = exportLoader(module, isStrict === true, expected, substitutes);
  return () => checkedPolicy(load());
}
