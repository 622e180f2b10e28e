import { nodeKey } from "../../../gossip/keys.ts";
import { parseNode } from "../../../gossip/peers/address-book.ts";
import type { Tier } from "../../../gossip/wire/descriptors.ts";
import type { NodeParts } from "../parts.ts";

/** A member's tiers, the widest first. Empty if it has none, or its descriptor has yet to arrive. */
export function memberLocality({ replica }: NodeParts, id: number): readonly Tier[] {
  const info = replica.stored(nodeKey(id));
  return (info && parseNode(info.value.bytes)?.locality) ?? [];
}

/** How many leading tiers a member shares with this node. */
export function sharedTiers(parts: NodeParts, id: number): number {
  const [own, other] = [memberLocality(parts, parts.platform.id), memberLocality(parts, id)];
  const first = own.findIndex(({ key, value }, tier) => key !== other[tier]?.key || value !== other[tier]?.value);
  return first < 0 ? own.length : first;
}

/** The members that rank before this node, and so are not in its subtree. Those that share most tiers come first. */
export function possibleParents(parts: NodeParts, root: number): number[] {
  const succession = parts.roster.graph.succession(root);
  return succession
    .slice(0, succession.indexOf(parts.platform.id))
    .map((id) => ({ id, shared: sharedTiers(parts, id) }))
    .sort((a, b) => b.shared - a.shared)
    .map(({ id }) => id);
}
