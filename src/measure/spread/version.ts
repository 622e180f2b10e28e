import { assertDefined } from "../../kernel/assert.ts";
import type { Duration, Time } from "../../kernel/time.ts";
import type { ClockTime } from "../../simulation/traced.ts";
import type { Sample } from "../stats/sample.ts";
import type { MissReason } from "../updates/account.ts";

/** The percentages of the nodes to which versions are timed, ascending up to 100. */
export type Thresholds = readonly number[];

/** The stage of a version. Those of the warm-up are `early`: they are owed, but timed only if there are no others. */
export type UpdateStage = "early" | "timed";

/** Versions of one kind of key: their number, their deliveries, and their times to half and 99 % of the nodes. */
export interface GroupSamples {
  readonly key: string;
  readonly pattern?: string;
  published: number;
  /** The number of versions that each node published under the user's keys. */
  readonly byUser: Map<number, number>;
  readonly deliveries: { done: number; missed: number; overtaken: number };
  /** The number of versions that were published in the warm-up. */
  early: number;
  readonly times: Readonly<Record<UpdateStage, { readonly t50: Sample; readonly t99: Sample }>>;
}

/**
 * One published value of a key. Its audience consists of the nodes of its origin's cluster that have been live since
 * the publication, and the nodes in `postponed`.
 */
export interface SpreadVersion {
  readonly sequence: Sequence;
  /** The version's position in its sequence, from 1. */
  readonly index: number;
  /** The last index that the version stands in for: its own, or that of a later version that ties with it. */
  coversUpTo: number;
  /** The version vector of a key with several writers: the last index that this version replaces in each sequence. */
  replaces: number[] | null;
  readonly key: string;
  readonly origin: number;
  readonly originUpSince: Time;
  /** When the origin first went down while the version was spreading, or infinity if it did not. */
  originDownAt: Time;
  readonly publishedAt: Time;
  /** The number of node starts before the publication, which orders events that happen at the same time. */
  readonly starts: number;
  readonly valueTime: ClockTime;
  readonly expiry: Time;
  readonly isTombstone: boolean;
  /** Whether the version is missed at a node that has neither it nor a newer one by its expiry. */
  readonly isPerishable: boolean;
  /** Whether another node's value is as new and was not published later, so that its holders reject this version. */
  isOutranked: boolean;
  /** The length of the version's entry in a delta, measured at the origin, where it is shortest. */
  length: number;
  /** The samples that count the version; null outside the window and the warm-up, where it only replaces others. */
  readonly group: GroupSamples | null;
  readonly stage: UpdateStage;
  lastReachedAt: Time;
  /** The size of the audience. `reached` of those have the version or a newer one, and `exact` had this very one. */
  audience: number;
  reached: number;
  exact: number;
  /** The nodes that will never take the version: its replacement came after its expiry, or was written earlier. */
  passedOverAt: Set<number> | null;
  /** The nodes that held the version, and went down while it was spreading. */
  formerHolders: Set<number> | null;
  /** The nodes that went down when they should have had the version. They may still get it after a restart. */
  postponed: Map<number, Postponement> | null;
  /** The time that the version took to each of the thresholds that it has crossed. */
  readonly times: Duration[];
  /** Whether a node other than the origin got the version, or lacked it for a while. If none did, it is not timed. */
  wasAwaited: boolean;
  /** Whether the version reached a node that started after its publication. */
  reachedLateNode: boolean;
  /** The least time in which the version could have reached the nodes that it did, and those that waited that long. */
  bound: Duration;
  /** The number of nodes that started after the publication, and were owed the version. */
  lateNodes: number;
  /** Why the version's last missed delivery was missed, or null if it has none. */
  missedFor: MissReason | null;
  /** The deliveries that were never made or are still under way at the end, or null if there are none. */
  shortfall: Shortfall | null;
}

/** The miss that a delivery becomes, unless its node returns and gets the version. */
export interface Postponement {
  readonly reason: MissReason;
  /** The deadline before the first outage, or the moment before that outage if it came sooner. */
  readonly due: Time;
  /** How long the node had lacked the version when it last went down. */
  readonly age: Duration;
  /** Whether the wait is timed as a delivery. `catchUp` times that of a node that started after the publication. */
  readonly isTimed: boolean;
}

export interface TrackedKey {
  readonly text: string;
  /**
   * Whether the key is the user's. Such a key has a sequence for each writer, and each value must arrive before it
   * expires. Housekeeping is renewed by whoever holds a lease, so it has one sequence, where any newer version will do.
   */
  readonly isUsers: boolean;
  readonly group: GroupSamples;
  readonly sequences: Sequence[];
  /**
   * The last version published before the end of the run. It becomes a sample only when the next one is published or
   * the probe closes, since nodes that start later are owed it too.
   */
  latest: SpreadVersion | null;
  /** The version with the newest value. Wrong clocks can make it differ from `latest`. */
  newest: SpreadVersion | null;
  /** The versions that the library has republished, by their new times; null unless an application writes the key. */
  republished: Map<ClockTime, SpreadVersion> | null;
}

/** A series of versions of one key, in which each version replaces all those before it. */
export interface Sequence {
  readonly key: TrackedKey;
  /** The id of the node that writes the sequence, or 0 if all writers share it. */
  readonly writer: number;
  /** The versions that some node of their audience still waits for, ascending by index. */
  readonly open: SpreadVersion[];
  /** The time of the value of each open version, in one array since each arrival searches them. */
  readonly valueTimes: ClockTime[];
  last: SpreadVersion | null;
  /** The index of the last version that each node holds or has a replacement for, at index `heldAt` + node id. */
  readonly held: Int32Array;
  readonly heldAt: number;
}

export interface Shortfall {
  /** The longest that a node lacked the version. */
  age: Duration;
  /** The numbers of nodes that lack the version: those in its audience, that went down, and that started later. */
  awaited: number;
  departed: number;
  late: number;
  /** The longest of the shortest paths to the nodes that lack the version; `node` is one of them, or 0 for none. */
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

/** Whether all nodes of the version's audience have stopped waiting for it. */
export function isSettled({ reached, passedOverAt, audience }: SpreadVersion): boolean {
  return reached + (passedOverAt?.size ?? 0) >= audience;
}

export function isComplete({ times }: SpreadVersion, thresholds: Thresholds): boolean {
  return times.length === thresholds.length;
}

/** The index of the last version of the sequence that the node holds, or 0 if it holds none. */
export function heldIndex({ held, heldAt }: Sequence, node: number): number {
  return held[heldAt + node] ?? 0;
}

/** Whether the node holds the version, or one that replaces it. */
export function hasVersion(node: number, { sequence, index }: SpreadVersion): boolean {
  return heldIndex(sequence, node) >= index;
}

/** The version with this value, if a node can still be owed it. Values with the same time differ by their writers. */
export function versionWith(key: TrackedKey, writer: number, valueTime: ClockTime): SpreadVersion | undefined {
  const sequence = sequenceOf(key, writer);
  if (sequence === undefined) return undefined;
  const { valueTimes, open, last } = sequence;
  // The search begins at the end, since nearly always one of the newest versions arrives.
  let position = valueTimes.length - 1;
  while (position >= 0 && valueTimes[position] !== valueTime) position--;
  for (let tied = position - 1; tied >= 0 && valueTimes[tied] === valueTime; tied--) {
    if (open[tied]?.origin === writer || open[position]?.origin !== writer) position = tied;
  }
  if (position >= 0) return open[position];
  if (last !== null && valueTime >= last.valueTime) return last;
  return key.latest?.sequence === sequence && valueTime >= key.latest.valueTime ? key.latest : undefined;
}

/**
 * The open versions just before a new one that other writers published at the same instant, with the same time. None of
 * them is newer than another, so a node that holds one is owed no other.
 */
export function tiedWith({ sequence: { open }, origin, publishedAt, valueTime }: SpreadVersion): SpreadVersion[] {
  const isTied = (other: SpreadVersion) =>
    other.valueTime === valueTime && other.publishedAt === publishedAt && other.origin !== origin;
  return open.slice(open.findLastIndex((other) => !isTied(other)) + 1);
}

/** The position of the first open version after `index`. */
export function positionAfter({ open }: Sequence, index: number): number {
  let position = open.length;
  while (position > 0 && assertDefined(open[position - 1]).index > index) position--;
  return position;
}

export function sequenceOf({ isUsers, sequences }: TrackedKey, writer: number): Sequence | undefined {
  if (!isUsers) return sequences[0];
  for (const sequence of sequences) if (sequence.writer === writer) return sequence;
  return undefined;
}

/** The version that a node holds now, if any node can still be owed it. */
export function versionAt({ sequences, latest }: TrackedKey, node: number): SpreadVersion | undefined {
  let newest: SpreadVersion | undefined;
  for (const sequence of sequences) {
    const index = heldIndex(sequence, node);
    const isHeld = (version: SpreadVersion | null) => version?.sequence === sequence && version.index === index;
    const held = [sequence.last, latest].find(isHeld) ?? sequence.open.findLast(isHeld);
    if (held != null && (newest === undefined || held.valueTime > newest.valueTime)) newest = held;
  }
  return newest;
}
