import type { Tier } from "../../../gossip/wire/descriptors.ts";

export interface TreeMember {
  readonly id: number;
  /** The next member towards the root; 0 for the root. */
  readonly parent: number;
  readonly locality: readonly Tier[];
}

/**
 * The new parents that make each region, and each zone within it, one subtree. The first member of such a *domain* is
 * its gateway, and the only one with a parent outside it. All members compute the same plan, so they overfill no
 * parent. Each moves to one that ranks before it, so they form no cycle.
 *
 * `members` are in the order of succession. `limit` is the number of callers that a server accepts.
 */
export function planMoves(members: readonly TreeMember[], limit: number): Map<number, number> {
  const moves = new Map<number, number>();
  const domains = new Map<string, number[]>();
  const depths = new Map<number, number>();
  const children = new Map<number, number>();
  const depthOf = (id: number) => depths.get(id) ?? 0;
  const addChild = (id: number) => children.set(id, (children.get(id) ?? 0) + 1);
  for (const { parent } of members) addChild(parent);
  for (const { id, parent, locality } of members) {
    const names = domainsOf(locality);
    const shared = names.findLastIndex((name) => domains.has(name));
    const nearest = domains.get(names[shared] ?? "") ?? [];
    const isGateway = shared < locality.length && children.has(id);
    // A server takes twice as many callers that have children. Its own parent may be one of its callers.
    const room = (isGateway ? 2 * limit : limit) - 1;
    const target = nearest.find((other) => (children.get(other) ?? 0) < room) ?? nearest.at(-1);
    // A gateway also moves up, or regions would form a chain.
    if (target !== undefined && (!nearest.includes(parent) || (isGateway && depthOf(target) < depthOf(parent)))) {
      moves.set(id, target);
      addChild(target);
    }
    depths.set(id, depthOf(moves.get(id) ?? parent) + 1);
    for (const name of names) domains.getOrInsert(name, []).push(id);
  }
  return moves;
}

/** From the whole cluster to the narrowest tier. */
function domainsOf(locality: readonly Tier[]): string[] {
  const names = [""];
  for (const { key, value } of locality) names.push(`${names.at(-1)},${key}=${value}`);
  return names;
}
