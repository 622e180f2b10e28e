import type { GossipOptions } from "../releases/options.ts";
import type { Tier } from "../wire/descriptors.ts";
import type { LinkFacts, LinkPolicy } from "./link-policy.ts";

/**
 * Decides whom a node connects to, whom it admits, and when an info is due on a link. The core does the rest: it dials
 * and redials, keeps the streams, and sends what each peer lacks, so a policy can make a cluster slow or split it, but
 * cannot corrupt it. Each node has a policy object of its own. Times and durations are nanoseconds.
 *
 * Rules: T1, M2 to M4, N4, V4.1 (the decisions that they leave to a policy), P1 to P5.
 */
export interface Policy {
  /** What the node announces. Only a policy with a name has reviews and links. */
  readonly name?: string;
  /**
   * How often `peers` and `keeps` are asked, besides when a link comes or goes; by default every second, and at most
   * every 10 ms.
   */
  readonly reviewInterval?: number;
  /** No info waits longer on a link; at most and by default 10 s. */
  readonly longestWait?: number;
  /**
   * Addresses to stay connected to, by a link in either direction. The core dials a new one at once, and again after
   * each failure.
   */
  peers(): readonly string[];
  /** Whether the bootstrap loop should dial the next of the addresses that the node was given or has learned. */
  bootstraps(): boolean;
  /** Whether that loop dials this address when its turn has come; by default it does. */
  bootstrapsAt?(address: string): boolean;
  /** Whether to dial the address that a full server has named instead of itself. */
  followsForward(address: string): boolean;
  /**
   * An address to dial once, or null. Asked after nearly every message; a user's policy not within 100 ms of its last
   * dial.
   */
  shortcut(): string | null;
  /** The id of a dialled peer to hang up on, or null. Asked once per cull interval. */
  cull(): number | null;
  /**
   * The answer to a node that has dialled this one, and is not connected to it already.
   *
   * This is no access control: a rejected client may still get the first delta, and then counts as ready. By default, a
   * node in a small cluster accepts three clients, or seven if it is a library node.
   */
  admit(peer: Peer): Admission;
  /** The limits that the node reports and `NodeFacts` applies, when it knows of this many nodes. */
  limits(knownNodes: number): { readonly outgoing: number; readonly incoming: number };
  /** Whether a link that this node has dialled stays; by default it does. */
  keeps?(link: LinkFacts): boolean;
  /** A dial has failed, or its link has ended. */
  hungUp?(address: string, reason: string): void;
  /** Called for each new link. Without it, infos leave after `batchDelay`, with the stamps of the release. */
  link?(link: LinkFacts): LinkPolicy;
}

const longestWait = 10_000_000_000;

/** How long an info may wait on a link of this policy, beyond `batchDelay`. */
export function longestWaitOf(policy: Policy): number {
  return policy.link === undefined ? 0 : Math.min(policy.longestWait ?? longestWait, longestWait);
}

/**
 * Makes the policy of one node. It and `limits` are called while the node is being built, when only `options`,
 * `elapsed` and `uniform` can be read.
 */
export type PolicyFactory = (node: NodeFacts) => Policy;

export interface Peer {
  readonly peerId: number;
  readonly address: string;
}

/** A node as its descriptor has it. */
export interface KnownNode {
  readonly nodeId: number;
  readonly address: string;
  /** From the widest tier to the narrowest. */
  readonly locality: readonly Tier[];
  /** The name of its policy; null for the shipped one. */
  readonly policy: string | null;
}

/** `reject` ends the stream. `forwardTo` names an admitted peer for the caller to try instead. */
export type Admission = "accept" | "reject" | { readonly forwardTo: Peer };

/**
 * What a policy may know: one node's own view, as a real node has it. Nothing here reveals the network or another
 * node's state.
 */
export interface NodeFacts {
  readonly options: GossipOptions;
  /** 0 until the cluster has assigned one. */
  nodeId(): number;
  /** Nanoseconds by the node's monotonic clock. */
  elapsed(): number;
  /** Uniform in [0, 1), from the node's own generator. */
  uniform(): number;
  /** Outgoing connections, including those still being dialled. */
  outgoingCount(): number;
  hasOutgoingSpace(): boolean;
  hasIncomingSpace(): boolean;
  /** The nodes that have dialled this one and were accepted. */
  admitted(): readonly Peer[];
  isDialled(address: string): boolean;
  /** From the node's descriptor; null while that has not arrived. */
  addressOf(nodeId: number): string | null;
  /**
   * Ascending by id, this one included: the nodes with an unexpired descriptor, less those that the application knows
   * to be dead.
   */
  nodes(): KnownNode[];
  /** One of these; null for any other id. */
  nodeOf(nodeId: number): KnownNode | null;
  /** Grows with each descriptor that arrives. */
  nodesVersion(): number;
  /** The streams whose peers are known, in both directions. */
  links(): readonly LinkFacts[];
  hasSentinel(): boolean;
  /** An upper bound of the hops that `mostDistant` returns, in constant time. */
  mostHops(): number;
  /** The node whose descriptor came over the most hops, among those not skipped. */
  mostDistant(skip: (nodeId: number) => boolean): { readonly nodeId: number; readonly hops: number };
  /** The dialled peer that delivered infos of the fewest origins; 0 when no peer has answered yet. */
  leastUseful(): number;
}
