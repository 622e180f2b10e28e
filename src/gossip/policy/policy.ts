import type { GossipOptions } from "../releases/options.ts";

/**
 * Decides whom a node connects to and whom it admits. The core does the rest: it dials and redials, keeps the streams, and sends every info on
 * every connection, so a policy can make a cluster slow or split it, but cannot corrupt it. Each node has a policy object of its own.
 *
 * Rules: T1, M2 to M4, N4, V4.1 (the decisions that they leave to a policy).
 */
export interface Policy {
  /** Addresses to stay connected to. The core dials them at the start, and again after each failure. */
  peers(): readonly string[];
  /** Whether the bootstrap loop should dial the next of the addresses that the node was given or has learned. */
  bootstraps(): boolean;
  /** Whether to dial the address that a full server has named instead of itself. */
  followsForward(address: string): boolean;
  /** An address to dial once, or null. Asked after nearly every message. */
  shortcut(): string | null;
  /** The id of a dialled peer to hang up on, or null. Asked once per cull interval. */
  cull(): number | null;
  /** The answer to a node that has dialled this one, and is not connected to it already. */
  admit(peer: Peer): Admission;
  /** The limits that the node reports and `NodeFacts` applies, when it knows of this many nodes. */
  limits(knownNodes: number): { readonly outgoing: number; readonly incoming: number };
}

/** Makes the policy of one node. It and `limits` are called while the node is being built, when only `options` can be read. */
export type PolicyFactory = (node: NodeFacts) => Policy;

export interface Peer {
  readonly peerId: number;
  readonly address: string;
}

/** `reject` ends the stream. `forwardTo` names an admitted peer for the caller to try instead. */
export type Admission = "accept" | "reject" | { readonly forwardTo: Peer };

/** What a policy may know: one node's own view, as a real node has it. Nothing here reveals the network or another node's state. */
export interface NodeFacts {
  readonly options: GossipOptions;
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
  hasSentinel(): boolean;
  /** An upper bound of the hops that `mostDistant` returns, in constant time. */
  mostHops(): number;
  /** The node whose descriptor came over the most hops, among those not skipped. */
  mostDistant(skip: (nodeId: number) => boolean): { readonly nodeId: number; readonly hops: number };
  /** The dialled peer that delivered infos of the fewest origins; 0 when no peer has answered yet. */
  leastUseful(): number;
}
