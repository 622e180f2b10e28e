import { maxPeers } from "../peers/node-set.ts";
import type { Admission, NodeFacts, Policy, PolicyFactory } from "./policy.ts";

/**
 * CockroachDB's own policy, by which the overlay organizes itself: bootstrap from any known address, forward callers
 * when full, dial nodes that are too many hops away, and cull the least useful connection.
 *
 * Rules: T1, M2 to M4, N4, V4.1, V7.
 */
export const shippedPolicy: PolicyFactory = (node) => new ShippedPolicy(node);

/** A full server forwards the caller to a random one of its clients (V4.1). */
export function forwardToAny(node: NodeFacts): Admission {
  // The caller is not among them, or it would be a duplicate; nor are loopbacks (V7).
  const admitted = node.admitted();
  const forwardTo = admitted[Math.floor(node.uniform() * admitted.length)];
  if (forwardTo === undefined) throw new Error("a full server without connected nodes (V7)");
  return { forwardTo };
}

const nobody: readonly string[] = [];

class ShippedPolicy implements Policy {
  readonly #node: NodeFacts;
  #tightenNotBefore = Number.NEGATIVE_INFINITY;

  constructor(node: NodeFacts) {
    this.#node = node;
  }

  peers(): readonly string[] {
    return nobody;
  }

  /** A node looks for a peer while it has dialled nobody or lacks the sentinel (T1). */
  bootstraps(): boolean {
    return this.#node.outgoingCount() === 0 || !this.#node.hasSentinel();
  }

  followsForward(): boolean {
    return true;
  }

  /** Tighten: the most distant node, if it is more than `maxHops` away (M3). */
  shortcut(): string | null {
    const node = this.#node;
    const { maxHops, tightenInterval } = node.options;
    const now = node.elapsed();
    if (now < this.#tightenNotBefore) return null;
    this.#tightenNotBefore = now + tightenInterval;
    if (!node.hasOutgoingSpace() || node.mostHops() <= maxHops) return null;
    const { nodeId, hops } = node.mostDistant(this.#isDialled.bind(this));
    if (hops <= maxHops) return null;
    // The next search need not wait, even when the node's address is unknown.
    this.#tightenNotBefore = Number.NEGATIVE_INFINITY;
    return node.addressOf(nodeId);
  }

  #isDialled(nodeId: number): boolean {
    const address = this.#node.addressOf(nodeId);
    return address !== null && this.#node.isDialled(address);
  }

  /** Only a full node gives up a connection (M4). */
  cull(): number | null {
    return this.#node.hasOutgoingSpace() ? null : this.#node.leastUseful();
  }

  admit(): Admission {
    return this.#node.hasIncomingSpace() ? "accept" : forwardToAny(this.#node);
  }

  /** The limits grow with a root of the cluster's size (N4). */
  limits(knownNodes: number): ReturnType<Policy["limits"]> {
    const { options } = this.#node;
    const outgoing = maxPeers(knownNodes, options);
    return { outgoing, incoming: outgoing + options.incomingSlack };
  }
}
