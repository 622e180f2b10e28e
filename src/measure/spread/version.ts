import type { Duration, Time } from "../../kernel/time.ts";
import type { ClockTime } from "../../simulation/traced.ts";
import type { Sample } from "../stats/sample.ts";
import type { MissReason } from "../updates/account.ts";

/** The percentages of the nodes to which versions are timed, ascending up to 100. */
export type Thresholds = readonly number[];

/** Versions of the warm-up are `early`. Their deliveries count, but their times only stand in for lack of others. */
export type UpdateStage = "early" | "timed";

/** Versions of one kind of key: their number, their deliveries, and their times to half and 99 % of the nodes. */
export interface GroupSamples {
  readonly key: string;
  readonly pattern?: string;
  published: number;
  /** By node: how many of `published` it wrote under keys of the user's. */
  readonly byUser: Map<number, number>;
  readonly deliveries: { done: number; missed: number; overtaken: number };
  /** How many of `published` were in the warm-up. */
  early: number;
  readonly times: Readonly<Record<UpdateStage, { readonly t50: Sample; readonly t99: Sample }>>;
}

/**
 * One published value of a key. Its audience is the nodes of its origin's cluster that have been live since the
 * publication, and its `postponed`.
 */
export interface SpreadVersion {
  readonly sequence: Sequence;
  /** Position in its sequence, from 1. */
  readonly index: number;
  /** The last index that it stands in for: its own, or that of a later version that ties with it. */
  coversUpTo: number;
  /** With several writers, a version vector: for each of the key's sequences, the last index that this replaces. */
  replaces: number[] | null;
  readonly key: string;
  readonly origin: number;
  readonly originUpSince: Time;
  /** Infinity unless the origin went down while this was spreading. */
  originDownAt: Time;
  readonly publishedAt: Time;
  /** How many starts of nodes came before it; several things can happen at one time. */
  readonly starts: number;
  readonly valueTime: ClockTime;
  readonly expiry: Time;
  readonly isTombstone: boolean;
  /** Whether it is missed at a node that has neither it nor a newer one by its expiry. */
  readonly isPerishable: boolean;
  /** Another node's value is as new and was not published later, so stores that hold it reject this one. */
  isOutranked: boolean;
  /** The length of its entry in a delta, at the origin, where it is shortest. */
  length: number;
  /** Null: it was published outside of the window and the warm-up, and is followed for the sake of others. */
  readonly group: GroupSamples | null;
  readonly stage: UpdateStage;
  lastReachedAt: Time;
  /** The size of its audience; of those, how many have it or a newer one, and how many had this very one. */
  audience: number;
  reached: number;
  exact: number;
  /** The nodes of its audience that will never take it: its replacement came after its expiry, or was written earlier. */
  passedOverAt: Set<number> | null;
  /** The nodes that went down with it while it was spreading. */
  formerHolders: Set<number> | null;
  /** By node: those that went down when they should have had it. They may still get it after a restart. */
  postponed: Map<number, Postponement> | null;
  /** How long it took to each of the thresholds that it has crossed. */
  readonly times: Duration[];
  /**
   * Whether a node other than its origin got it, or lacked it for a while. Otherwise it had nobody to reach, and is no
   * sample.
   */
  wasAwaited: boolean;
  /** Whether a node got it that started after the publication. */
  reachedLateNode: boolean;
  /**
   * The least time in which it could have reached the nodes that it did, and those that went down when it could have.
   */
  bound: Duration;
  /** How many nodes that started after the publication were owed it. */
  lateNodes: number;
  /** Why the last of its missed deliveries was missed; null if none was. */
  missedFor: MissReason | null;
  /** Null unless a delivery was never made, or is still under way at the end. */
  shortfall: Shortfall | null;
}

/** The miss that a delivery becomes, unless its node returns and gets the version. */
export interface Postponement {
  readonly reason: MissReason;
  /** The deadline before the first outage, or the moment before that outage if it came sooner. */
  readonly due: Time;
  /** How long the node had lacked the version when it last went down. */
  readonly age: Duration;
  /** False for a node that started after the publication, whose wait `catchUp` times. */
  readonly isTimed: boolean;
}

/** What is known of a measured key. */
export interface TrackedKey {
  readonly text: string;
  /**
   * A user's key has a sequence for each writer, and each value must arrive before it expires. Housekeeping is renewed
   * by whoever holds a lease, so it has one sequence, in which any newer version will do.
   */
  readonly isUsers: boolean;
  readonly group: GroupSamples;
  readonly sequences: Sequence[];
  /**
   * The last one before the end of the run. It becomes a sample only when the next one is published or the probe
   * closes, since nodes that start later are owed it too.
   */
  latest: SpreadVersion | null;
  /** The version whose value is the newest, which wrong clocks can make another than the latest. */
  newest: SpreadVersion | null;
  /**
   * Only for an application's key: the versions that the library has published again on behalf of their writers, by
   * their new times.
   */
  republished: Map<ClockTime, SpreadVersion> | null;
}

/** Versions of a key of which each replaces all before it. */
export interface Sequence {
  readonly key: TrackedKey;
  /** 0 if all writers share it. */
  readonly writer: number;
  /** The versions that some node of their audience still waits for, ascending by index. */
  readonly open: SpreadVersion[];
  /** The time of the value of each open version, in one array since each arrival searches them. */
  readonly valueTimes: ClockTime[];
  last: SpreadVersion | null;
  /** By node id, from `heldAt` on: the index of the last version that it holds, or holds a replacement for. */
  readonly held: Int32Array;
  readonly heldAt: number;
}

export interface Shortfall {
  /** The longest that a node lacked the version. */
  age: Duration;
  /** The nodes at which it is overdue: those in its audience, those that went down, and those that started later. */
  awaited: number;
  departed: number;
  late: number;
  /** The longest of the shortest paths to those nodes, and one of them; 0 for none. */
  bound: Duration;
  node: number;
}

/** The index of the first of `thresholds` that a version cannot cross without the nodes that missed it. */
export function firstBlocked({ audience, lateNodes, shortfall }: SpreadVersion, thresholds: Thresholds): number {
  if (shortfall === null) return thresholds.length;
  const [reachable, all] = [audience - shortfall.awaited, audience + shortfall.departed];
  const blocked = thresholds.findIndex(
    (at) => !crosses(reachable, all, at) || !crosses(reachable + lateNodes - shortfall.late, all + lateNodes, at),
  );
  return blocked < 0 ? thresholds.length : blocked;
}

/** Whether `reached` of `audience` nodes are at least this percentage. */
export function crosses(reached: number, audience: number, percent: number): boolean {
  // The quotient rounds as the decimal does. A product would not: 1.1 × 3,000 is above 3,300.
  return reached >= audience || (100 * reached) / audience >= percent;
}

/** Whether no node of its audience waits for it any more. */
export function isSettled({ reached, passedOverAt, audience }: SpreadVersion): boolean {
  return reached + (passedOverAt?.size ?? 0) >= audience;
}

export function isComplete({ times }: SpreadVersion, thresholds: Thresholds): boolean {
  return times.length === thresholds.length;
}
