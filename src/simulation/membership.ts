import { assertDefined } from "../kernel/assert.ts";
import { sumBy } from "../kernel/sum.ts";
import type { Time } from "../kernel/time.ts";
import type { PeerState } from "../protocols/protocol.ts";
import type { TracedInfo } from "./traced.ts";

/**
 * Tracks which nodes know each other: the (holder, subject) pairs of live nodes in which the holder has the subject's
 * unexpired `node:` info, sees it alive or suspect, or lists it in `members()`. All holders of one version of an info
 * lose it at the same moment, so only versions are watched for expiry.
 *
 * Nodes that have not had their start yet count as missing. After that a node that is down counts no more, whether it
 * was ever up or not.
 */
export class Membership {
  readonly #listeners: ((time: Time) => void)[] = [];
  readonly #nodeCount: number;
  /** By node id. */
  readonly #isUp: Uint8Array;
  #live = 0;
  /** Nodes that have been up, until all have had their start. */
  #started: Set<number> | null = new Set();
  readonly #pairs: Pairs;
  /**
   * By subject: the expiry that was last set, if it is watched for, or else NaN. Nothing for one that nobody ever held.
   */
  readonly #watched: (Time | undefined)[];
  /** By expiry: the subjects of which a version ends then. */
  readonly #expiries = new Map<Time, Set<number>>();
  #nextExpiry = Number.POSITIVE_INFINITY;
  /** The pairs of live nodes in which the holder knows the subject. */
  #known = 0;
  /** Nodes that have announced a stop and are not back yet, each with the peers that have dropped it since. */
  readonly #leaving = new Map<number, Set<number>>();
  /** How often knowledge was lost without an announcement: a live node was dropped, or came back from a crash. */
  setbacks = 0;
  /** Library nodes list their members, and keep the descriptors of others too. */
  readonly #hasMemberLists: boolean;

  constructor(nodeCount: number, hasMemberLists = false) {
    this.#hasMemberLists = hasMemberLists;
    this.#nodeCount = nodeCount;
    this.#isUp = new Uint8Array(nodeCount + 1);
    this.#watched = new Array(nodeCount + 1).fill(undefined);
    this.#pairs = new Pairs(nodeCount);
  }

  /** Calls back after each change. */
  onChange(listener: (time: Time) => void): void {
    this.#listeners.push(listener);
  }

  /** Share of the pairs that should be known. */
  get share(): number {
    const missing = this.#started === null ? 0 : this.#nodeCount - this.#started.size;
    const expected = this.#live + missing;
    return expected === 0 ? 0 : this.#known / (expected * expected);
  }

  get isComplete(): boolean {
    return this.#started === null && this.#live > 0 && this.#known === this.#live * this.#live;
  }

  /** Nodes that are up. */
  get live(): number {
    return this.#live;
  }

  startsOver(time: Time): void {
    this.advance(time);
    this.#started = null;
    this.#changed(time);
  }

  /** Peers are right to drop a node that has announced its stop, so that counts only once it is back. */
  leaving(_: Time, node: number): void {
    if (!this.#leaving.has(node)) this.#leaving.set(node, new Set());
  }

  resumed(time: Time, node: number): void {
    for (const holder of this.#leaving.get(node) ?? []) this.#knowsUntil(time, holder, node, time);
    this.#leaving.delete(node);
  }

  nodeUp(time: Time, node: number): void {
    this.setLive(time, node, true);
  }

  nodeDown(time: Time, node: number): void {
    this.setLive(time, node, false);
    this.forget(node);
  }

  /** What the node knows, and the descriptors of it that others still hold, count only while it is live. */
  setLive(time: Time, node: number, isLive: boolean): void {
    this.advance(time);
    if (isLive && this.#leaving.has(node)) this.resumed(time, node);
    else if (isLive) this.setbacks++;
    const change = Number(isLive) - Number(this.#isLive(node));
    this.#isUp[node] = 1;
    const subjects = this.#pairs.countSubjects(node, (subject) => subject !== node && this.#isLive(subject));
    this.#known += change * (this.#liveHolders(node) + subjects);
    this.#live += change;
    this.#isUp[node] = Number(isLive);
    this.#started?.add(node);
    this.#changed(time);
  }

  /** A node that is no longer live has lost its memory. */
  forget(node: number): void {
    this.#pairs.removeHolder(node);
  }

  stored(time: Time, node: number, info: TracedInfo): void {
    const subject = info.record.key.nodeId;
    if (subject === null || this.#hasMemberLists) return;
    // A stamp that is no number lies beyond all virtual time. With a wrong clock, it may have expired already.
    this.#knowsUntil(time, node, subject, info.isEmpty ? time : Number(info.ttlStamp));
  }

  viewChanged(time: Time, node: number, peer: number, state: PeerState): void {
    const dropped = this.#leaving.get(peer);
    if (dropped !== undefined && !isMemberState(state)) {
      dropped.add(node);
      return;
    }
    dropped?.delete(node);
    this.#knowsUntil(time, node, peer, isMemberState(state) ? Number.POSITIVE_INFINITY : time);
  }

  memberChanged(time: Time, node: number, peer: number, state: PeerState): void {
    this.viewChanged(time, node, peer, state);
  }

  #knowsUntil(time: Time, node: number, subject: number, expiry: Time): void {
    this.advance(time);
    const knew = this.#pairs.has(node, subject);
    const knows = expiry > time;
    const counts = this.#isLive(node) && this.#isLive(subject);
    if (knows !== knew && counts) this.#known += knows ? 1 : -1;
    if (knew && !knows && counts && !this.#leaving.has(subject)) this.setbacks++;
    if (knows) {
      this.#pairs.set(node, subject, expiry);
      if (this.#watched[subject] !== expiry) this.#watch(expiry, subject);
    } else {
      this.#pairs.remove(node, subject);
    }
    this.#changed(time);
  }

  ended(time: Time): void {
    this.advance(time);
  }

  /** Drops what has expired by `time`; anything else that happens at or after a moment must have called this first. */
  advance(time: Time): void {
    while (this.#nextExpiry <= time) {
      const expiry = this.#nextExpiry;
      for (const subject of assertDefined(this.#expiries.get(expiry))) this.#expire(subject, expiry);
      this.#expiries.delete(expiry);
      this.#nextExpiry = Number.POSITIVE_INFINITY;
      for (const other of this.#expiries.keys()) this.#nextExpiry = Math.min(this.#nextExpiry, other);
      this.#changed(expiry);
    }
  }

  #expire(subject: number, expiry: Time): void {
    const lost = this.#pairs.removeUntil(subject, expiry, (holder) => this.#isLive(holder));
    if (this.#isLive(subject)) this.#known -= lost;
    if (this.#isLive(subject)) this.setbacks += lost;
    this.#watched[subject] = Number.NaN;
  }

  #watch(expiry: Time, subject: number): void {
    this.#watched[subject] = expiry;
    let subjects = this.#expiries.get(expiry);
    if (subjects === undefined) {
      subjects = new Set();
      this.#expiries.set(expiry, subjects);
      this.#nextExpiry = Math.min(this.#nextExpiry, expiry);
    }
    subjects.add(subject);
  }

  /** The live nodes that hold a subject's info. */
  #liveHolders(subject: number): number {
    return this.#watched[subject] === undefined
      ? 0
      : this.#pairs.countHolders(subject, (holder) => this.#isLive(holder));
  }

  #isLive(node: number): boolean {
    return this.#isUp[node] === 1;
  }

  #changed(time: Time): void {
    for (const listener of this.#listeners) listener(time);
  }
}

/** A suspect is still a member. */
export function isMemberState(state: PeerState): boolean {
  return state === "alive" || state === "suspect";
}

/**
 * Who holds whose info, and until when. The pairs are as many as the square of the nodes, so each is a number in an
 * array; ids of nodes are small. A node learns of many subjects at once, so those of one holder lie together.
 */
class Pairs {
  /** By holder and subject; NaN where it does not hold it. */
  readonly #expiries: Float64Array[] = [];
  readonly #nodes: number;

  constructor(nodes: number) {
    this.#nodes = nodes;
  }

  has(holder: number, subject: number): boolean {
    return !Number.isNaN(this.#expiry(holder, subject));
  }

  set(holder: number, subject: number, expiry: Time): void {
    while (this.#expiries.length <= holder) this.#expiries.push(noPairs);
    if (subject >= assertDefined(this.#expiries[holder]).length) this.#grow(holder, subject);
    assertDefined(this.#expiries[holder])[subject] = expiry;
  }

  remove(holder: number, subject: number): void {
    if (this.has(holder, subject)) this.set(holder, subject, Number.NaN);
  }

  /** Takes out a subject's pairs that end by then; returns how many of their holders are such. */
  removeUntil(subject: number, time: Time, is: (holder: number) => boolean): number {
    let removed = 0;
    for (let holder = 0; holder < this.#expiries.length; holder++) {
      if (!(this.#expiry(holder, subject) <= time)) continue;
      this.remove(holder, subject);
      if (is(holder)) removed++;
    }
    return removed;
  }

  removeHolder(holder: number): void {
    this.#expiries[holder]?.fill(Number.NaN);
  }

  /** How many of a holder's subjects are such. */
  countSubjects(holder: number, is: (subject: number) => boolean): number {
    return sumBy(this.#expiries[holder] ?? noPairs, (expiry, subject) => Number(!Number.isNaN(expiry) && is(subject)));
  }

  /** How many of a subject's holders are such. */
  countHolders(subject: number, is: (holder: number) => boolean): number {
    let count = 0;
    for (let holder = 0; holder < this.#expiries.length; holder++) if (this.has(holder, subject) && is(holder)) count++;
    return count;
  }

  #expiry(holder: number, subject: number): Time {
    const row = holder < this.#expiries.length ? assertDefined(this.#expiries[holder]) : noPairs;
    return subject < row.length ? (row[subject] ?? Number.NaN) : Number.NaN;
  }

  #grow(holder: number, subject: number): void {
    const row = assertDefined(this.#expiries[holder]);
    const larger = new Float64Array(Math.max(subject + 1, Math.min(2 * row.length, this.#nodes + 1))).fill(Number.NaN);
    larger.set(row);
    this.#expiries[holder] = larger;
  }
}

const noPairs = new Float64Array(0);
