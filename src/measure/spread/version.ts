import type { Duration, Time } from "../../kernel/time.ts";
import type { ClockTime } from "../../simulation/traced.ts";
import type { Sample } from "../sample.ts";

/** Nodes that a version has to reach, in thousandths. */
export const thresholds = [500, 900, 990, 999, 1000] as const;
export type Threshold = (typeof thresholds)[number];

/**
 * Versions of the keys of one prefix: how many there were, and how long they took to reach half and 99 % of the nodes.
 */
export interface GroupSamples {
  readonly key: string;
  published: number;
  readonly t50: Sample;
  readonly t99: Sample;
}

/**
 * One published value of a key. Its audience is the nodes of its origin's cluster that have been live since the
 * publication.
 */
export interface SpreadVersion {
  /** Position among the versions of its key, from 1. */
  readonly index: number;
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
  /** Another node had published a value that is as new, so stores reject this one. */
  readonly isOutranked: boolean;
  /** The length of its entry in a delta, at the origin, where it is shortest. */
  readonly length: number;
  /** Null: it was published outside of the window, and is followed for the sake of others. */
  readonly group: GroupSamples | null;
  /** The size of its audience; of those, how many have it or a newer one, and how many had this very one. */
  audience: number;
  reached: number;
  exact: number;
  /** How long it took to each of `thresholds` that it has crossed. */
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
  /** Whether any of its deliveries was missed. */
  isMissed: boolean;
  /** Null unless a delivery was never made, or is still under way at the end. */
  shortfall: Shortfall | null;
}

export interface Shortfall {
  /** The longest that a node lacked the version. */
  age: Duration;
  /** The nodes that missed it: those still in its audience, those that went down, and those that started later. */
  awaited: number;
  departed: number;
  late: number;
  /** The longest of the shortest paths to those nodes, and one of them; 0 for none. */
  bound: Duration;
  node: number;
}

/** The index of the first of `thresholds` that a version cannot cross without the nodes that missed it. */
export function firstBlocked({ audience, lateNodes, shortfall }: SpreadVersion): number {
  if (shortfall === null) return thresholds.length;
  const [reachable, all] = [audience - shortfall.awaited, audience + shortfall.departed];
  const blocked = thresholds.findIndex(
    (_, at) => !crosses(reachable, all, at) || !crosses(reachable + lateNodes - shortfall.late, all + lateNodes, at),
  );
  return blocked < 0 ? thresholds.length : blocked;
}

/** Whether `reached` of `audience` nodes cross the threshold with this index. */
export function crosses(reached: number, audience: number, threshold: number): boolean {
  return 1000 * reached >= (thresholds[threshold] ?? 0) * audience;
}

export function isComplete({ times }: SpreadVersion): boolean {
  return times.length === thresholds.length;
}
