/**
 * Decides when infos leave on one link, and which stamps go with them. Times are `NodeFacts.elapsed`.
 *
 * Whatever it answers, no info is lost. A stamp covers all older infos of its origin, so the core sends an info
 * together with all that waits of the same origin; and nothing waits longer than `Policy.longestWait`. The first delta
 * of a stream does not wait.
 *
 * Rules: P2 to P4.
 */
export interface LinkPolicy {
  /** The latest moment to send an info that the peer lacks. It is not sent if the peer's stamps cover it by then. */
  dueAt(info: WaitingInfo): number;
  /** Whether an info that is not due yet goes with other infos that are. By default it does not. */
  goesAlong?(info: WaitingInfo): boolean;
  /** The info is due, the peer still lacks it, and it leaves now. */
  overdue?(info: WaitingInfo): void;
  /** The stamps for a message that leaves now; by default `changed`. Asked on shared links alone. */
  stamps?(): StampChoice;
  /**
   * When a message leaves even without infos, to carry stamps or as a heartbeat; by default never. Asked on shared
   * links alone.
   */
  heartbeatAt?(): number;
}

/**
 * `changed`: all that have changed since they were last sent. `unimplied`: those of these that no info on the link has
 * implied.
 */
export type StampChoice = "changed" | "unimplied" | "none";

export interface WaitingInfo {
  readonly key: string;
  /** The node that published it. */
  readonly origin: number;
  /** The peer from which it came; 0 for the node's own. */
  readonly from: number;
  /** When it began to wait on this link. */
  readonly since: number;
}

/** A live view of a stream to a node whose id is known. Times are `NodeFacts.elapsed`. */
export interface LinkFacts {
  readonly peerId: number;
  readonly address: string;
  /** Whether this node dialled. */
  readonly isOutgoing: boolean;
  /**
   * Whether both ends have announced the same policy. Only then may its stamps and heartbeats differ from the
   * release's.
   */
  readonly isShared: boolean;
  readonly since: number;
  /** When the last message came. */
  readonly heardAt: number;
  /** When the last message left. */
  readonly sentAt: number;
  /** When the last message with infos left. */
  readonly deltaSentAt: number;
}
