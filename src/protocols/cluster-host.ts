import type { PeerState } from "./protocol.ts";
import type { ThreadedHost } from "./threads.ts";

/** What a shipped protocol needs beyond `Host` to model DNS, and processes that change their name or address. */
export interface ClusterHost<Message = unknown> extends ThreadedHost<Message> {
  /** Whether `seeds` are the answer of a DNS lookup, which is repeated whenever they are read. */
  readonly joinsByDns: boolean;
  /** How often a node has started so far. */
  lifeOf(node: number): number;
  /** Like `sees`, for a member that an earlier life of the peer has left behind. */
  seesFormer(peer: number, life: number, state: PeerState): void;
  /** Reports how many gossip rounds it would take to send each queued broadcast once. */
  broadcastsWait(rounds: number): void;
}

export interface RestartRule<Options> {
  /** Whether a restarted node is a new member, to which its peers' views of the old one do not apply. */
  returnsAsNewMember?(options: Options): boolean;
}
