import { checkedPolicy, customPolicy, type GossipPolicy, type PolicyOptions } from "../../gossip/policy/custom.ts";
import type { PolicyFactory } from "../../gossip/policy/policy.ts";
import { regionalPolicy } from "../../gossip/policy/regional/regional.ts";
import type { RegionalSettings } from "../../gossip/policy/regional/settings.ts";
import { shippedPolicy } from "../../gossip/policy/shipped.ts";
import { quoted } from "../app/keys.ts";
import { asError } from "../app/listeners.ts";

/** A node's policy, given where its errors go. */
export type RealPolicy = (report: (error: Error) => void) => PolicyFactory;

/** One error for each different message, and so many at most: a policy is asked with every info. */
const maxErrors = 10;

/** Throws for what is no policy. `regional` is for that policy, and `options` are for a user's. */
export function realPolicyOf(
  policy: unknown,
  regional: Partial<RegionalSettings>,
  options?: PolicyOptions,
): RealPolicy {
  if (options !== undefined && typeof policy !== "object")
    throw new TypeError("policyOptions: goes with a policy of your own; the others take their settings in protocol");
  if (options !== undefined && (typeof options !== "object" || options === null))
    throw new TypeError(`policyOptions: expected an object, found ${quoted(options)}`);
  if (policy === "shipped") return () => shippedPolicy;
  if (policy === "regional") return () => regionalPolicy(regional);
  if (typeof policy !== "object")
    throw new TypeError(`policy: expected "shipped", "regional" or { name, start }, found ${quoted(policy)}`);
  try {
    return usersPolicy(checkedPolicy(policy), options ?? {});
  } catch (cause) {
    throw new TypeError(`policy: ${asError(cause).message}`, { cause });
  }
}

function usersPolicy(policy: GossipPolicy, options: PolicyOptions): RealPolicy {
  return (report) => {
    const reported = new Set<string>();
    return customPolicy(policy, options, (cause) => {
      const { message } = asError(cause);
      if (reported.size >= maxErrors || reported.has(message)) return;
      reported.add(message);
      report(new Error(`policy ${policy.name}: ${message}`, { cause }));
    });
  };
}
