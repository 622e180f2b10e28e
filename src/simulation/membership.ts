import { present } from "../kernel/assert.ts";
import type { Time } from "../kernel/time.ts";
import type { PeerState } from "../protocol/protocol.ts";
import type { TracedInfo } from "./traced.ts";

/**
 * Tracks which nodes know each other: the (holder, subject) pairs of live nodes in which the holder has the subject's unexpired `node:` info,
 * or sees it alive or suspect. All holders of one version of an info lose it at the same moment, so only versions are watched for expiry.
 *
 * Nodes that have not had their start yet count as missing. After that a node that is down counts no more, whether it was ever up or not.
 */
export class Membership {
  readonly #listeners: ((time: Time) => void)[] = [];
  readonly #nodeCount: number;
  readonly #live = new Set<number>();
  /** Nodes that have been up, until all have had their start. */
  #started: Set<number> | null = new Set();
  readonly #held = new Map<number, Holders>();
  /** By expiry: the subjects of which a version ends then. */
  readonly #expiries = new Map<Time, Set<number>>();
  #nextExpiry = Number.POSITIVE_INFINITY;
  #known = 0;

  constructor(nodeCount: number) {
    this.#nodeCount = nodeCount;
  }

  /** Calls back after each change. */
  onChange(listener: (time: Time) => void): void {
    this.#listeners.push(listener);
  }

  /** Pairs of live nodes in which the holder knows the subject. */
  get known(): number {
    return this.#known;
  }

  /** Share of the pairs that should be known. */
  get share(): number {
    const missing = this.#started === null ? 0 : this.#nodeCount - this.#started.size;
    const expected = this.#live.size + missing;
    return expected === 0 ? 0 : this.#known / (expected * expected);
  }

  get isComplete(): boolean {
    return this.#started === null && this.#live.size > 0 && this.#known === this.#live.size * this.#live.size;
  }

  /** Nodes that are up. */
  get live(): number {
    return this.#live.size;
  }

  startsOver(time: Time): void {
    this.advance(time);
    this.#started = null;
    this.#changed(time);
  }

  nodeUp(time: Time, node: number): void {
    this.advance(time);
    this.#live.add(node);
    this.#started?.add(node);
    // Descriptors from an earlier life that others still hold count again.
    this.#known += this.#held.get(node)?.count((holder) => this.#live.has(holder)) ?? 0;
    this.#changed(time);
  }

  nodeDown(time: Time, node: number): void {
    this.advance(time);
    this.#known -= this.#held.get(node)?.count((holder) => this.#live.has(holder)) ?? 0;
    this.#live.delete(node);
    for (const [subject, holders] of this.#held) {
      if (holders.remove(node) && this.#live.has(subject)) this.#known--;
    }
    this.#changed(time);
  }

  stored(time: Time, node: number, info: TracedInfo): void {
    const subject = info.record.key.nodeId;
    if (subject === null) return;
    // A stamp that is no number lies beyond all virtual time. With a wrong clock, it may have expired already.
    this.#knowsUntil(time, node, subject, info.isEmpty ? time : Number(info.ttlStamp));
  }

  viewChanged(time: Time, node: number, peer: number, state: PeerState): void {
    this.#knowsUntil(time, node, peer, isMemberState(state) ? Number.POSITIVE_INFINITY : time);
  }

  #knowsUntil(time: Time, node: number, subject: number, expiry: Time): void {
    this.advance(time);
    const holders = this.#holders(subject);
    const knew = holders.has(node);
    const knows = expiry > time;
    if (knows !== knew && this.#live.has(subject)) this.#known += knows ? 1 : -1;
    if (knows) {
      holders.set(node, expiry);
      if (holders.watched !== expiry) this.#watch(expiry, subject, holders);
    } else {
      holders.remove(node);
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
      for (const subject of present(this.#expiries.get(expiry))) this.#expire(subject, expiry);
      this.#expiries.delete(expiry);
      this.#nextExpiry = Number.POSITIVE_INFINITY;
      for (const other of this.#expiries.keys()) this.#nextExpiry = Math.min(this.#nextExpiry, other);
      this.#changed(expiry);
    }
  }

  #expire(subject: number, expiry: Time): void {
    const holders = this.#holders(subject);
    const lost = holders.removeUntil(expiry);
    if (this.#live.has(subject)) this.#known -= lost;
    holders.watched = Number.NaN;
  }

  #watch(expiry: Time, subject: number, holders: Holders): void {
    holders.watched = expiry;
    let subjects = this.#expiries.get(expiry);
    if (subjects === undefined) {
      subjects = new Set();
      this.#expiries.set(expiry, subjects);
      this.#nextExpiry = Math.min(this.#nextExpiry, expiry);
    }
    subjects.add(subject);
  }

  #holders(subject: number): Holders {
    let holders = this.#held.get(subject);
    if (holders === undefined) {
      holders = new Holders();
      this.#held.set(subject, holders);
    }
    return holders;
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
 * Who holds one subject's info, and until when. The pairs are as many as the square of the nodes, so each is a number in an array; ids of
 * nodes are small.
 */
class Holders {
  /** The expiry that was last set, if it is watched for. */
  watched: Time = Number.NaN;
  /** By holder; NaN where it does not hold it. */
  #expiries = new Float64Array(16).fill(Number.NaN);

  has(holder: number): boolean {
    const expiry = this.#expiries[holder];
    return expiry !== undefined && !Number.isNaN(expiry);
  }

  set(holder: number, expiry: Time): void {
    if (holder >= this.#expiries.length) this.#grow(holder);
    this.#expiries[holder] = expiry;
  }

  /** False when it did not hold it. */
  remove(holder: number): boolean {
    const held = this.has(holder);
    if (held) this.#expiries[holder] = Number.NaN;
    return held;
  }

  /** Takes out what ends by then; returns how many did. */
  removeUntil(time: Time): number {
    let removed = 0;
    for (let holder = 0; holder < this.#expiries.length; holder++) {
      const expiry = this.#expiries[holder];
      if (expiry === undefined || !(expiry <= time)) continue;
      this.#expiries[holder] = Number.NaN;
      removed++;
    }
    return removed;
  }

  /** How many of the holders are such. */
  count(is: (holder: number) => boolean): number {
    let count = 0;
    for (let holder = 0; holder < this.#expiries.length; holder++) {
      if (this.has(holder) && is(holder)) count++;
    }
    return count;
  }

  #grow(holder: number): void {
    const expiries = new Float64Array(Math.max(holder + 1, 2 * this.#expiries.length)).fill(Number.NaN);
    expiries.set(this.#expiries);
    this.#expiries = expiries;
  }
}
