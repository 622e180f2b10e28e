import type { Stamp } from "../stamp.ts";
import type { NodeDescriptor } from "../wire/descriptors.ts";

/**
 * The node id under which the first message of a stream, each way, names the sender's policy among its stamps. No info
 * has this origin, and the original ignores its stamp (S8). Unlike a descriptor, it cannot be left over from before a
 * rollback.
 *
 * Rules: P1.
 */
export const announcingId = 0;

/** FNV-1a of the name. As a stamp it lies in 2018, below any real one, so it hides no info. */
export function announcementOf(policy: string): Stamp {
  let hash = 0x811c9dc5;
  for (let at = 0; at < policy.length; at++) hash = Math.imul(hash ^ policy.charCodeAt(at), 0x01000193);
  return hash >>> 0;
}

const label = "gossip-policy=";

/** The descriptor with an attribute that names the policy, for nodes that have no link to this one. */
export function withPolicyLabel(descriptor: NodeDescriptor, policy: string | undefined): NodeDescriptor {
  return policy === undefined ? descriptor : { ...descriptor, attrs: [...descriptor.attrs, label + policy] };
}

/** Null for the shipped policy. */
export function policyOf({ attrs }: NodeDescriptor): string | null {
  return attrs.find((attribute) => attribute.startsWith(label))?.slice(label.length) ?? null;
}
