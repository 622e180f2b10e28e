import { parseNode } from "../../gossip/address-book.ts";
import type { NodeDescriptor } from "../../gossip/descriptors.ts";
import type { Gossip } from "../../gossip/gossip.ts";
import { nodeIdOfKey } from "../../gossip/keys.ts";

/** Marks the descriptors of `gossipsim node`: as their build tag, and as an attribute, since those before 2.1 have no build tag. */
export const imitationMark = "gossipsim";

/**
 * Whether the cluster is known to consist of `gossipsim node` processes alone: one of them holds the first range, and nothing else has described
 * itself. Only there is it harmless to publish made-up stores and liveness records.
 */
export function isImitationCluster({ store }: Gossip): boolean {
  const descriptors = store
    .infos()
    .flatMap(({ key, value }) => (nodeIdOfKey(key) === null ? [] : (parseNode(value.bytes) ?? [])))
    .filter(({ address }) => address !== "");
  const holder = store.get("first-range")?.nodeId;
  return descriptors.some(({ nodeId }) => nodeId === holder) && descriptors.every(isOfImitation);
}

export function isOfImitation({ buildTag, attrs }: NodeDescriptor): boolean {
  return buildTag === imitationMark || attrs.includes(imitationMark);
}
