import { lifeOf } from "../../../gossip/extension/life.ts";
import type { Info } from "../../../gossip/info.ts";
import { later, never, type Stamp } from "../../../gossip/stamp.ts";
import { type Duration, millisecond } from "../../../kernel/time.ts";
import type { Platform } from "../platform.ts";
import { timeBetween } from "../time.ts";
import type { KeyState, KeyStates } from "./key-state.ts";
import { firstOwnership } from "./ownership.ts";

/** A version of a key. Without data it is a tombstone. */
export type KeyVersion = Pick<Info, "value" | "ttlStamp">;

/** Times that differ by less than this count as equal. */
const tolerance: Duration = 50 * millisecond;
/** Nanoseconds. A write is at least this much later than the version it replaces, and an adoption less. */
export const writeSpacing = 128;
/** Nodes sweep within a tick of each other, so their digests agree for the rest of this many ticks. */
const sweepTicks = 5;

/**
 * When a value written `now` expires. The nanosecond is odd if the value's `time` lies ahead, as when it replaces one
 * from a fast clock: then the two do not show its ttl.
 */
export function expiryOf(now: Stamp, time: Stamp, ttl: Duration): Stamp {
  const expiry = ttl === 0 ? never : later(now, ttl);
  if (expiry >= firstOwnership) return never;
  return isOdd(expiry) === timeBetween(now, time) > tolerance ? expiry : later(expiry, -1);
}

/**
 * Makes expiry final. Nodes agree on it by their wall clocks, and a clock that is set back may be right: what it had
 * hidden then has to show again. But a value that a node has held for its whole ttl, by the monotonic clock, is gone.
 */
export class Expiries {
  readonly #platform: Platform;
  readonly #states: KeyStates;
  /** The keys that have had a version with a ttl. */
  readonly #expiring = new Set<string>();
  /** The keys whose values the wall clock may keep beyond their end. */
  #watched = new Set<string>();
  /** The expiring keys that `takeEnded` has yet to return. */
  readonly #unswept = new Set<KeyState>();
  /** A wall time. */
  #sweptUntil = 0;

  constructor(platform: Platform, states: KeyStates) {
    this.#platform = platform;
    this.#states = states;
  }

  arrived(info: Info, state: KeyState): void {
    const { key, value, ttlStamp } = info;
    if (ttlStamp === never || info.isEmpty || isOdd(ttlStamp)) return;
    if (!state.isUnswept) this.#unswept.add(state);
    state.isUnswept = true;
    if (this.#endOf(key, info) < never) {
      this.#watched.add(key);
      return;
    }
    if (state.expiring === null) this.#expiring.add(key);
    const left = Math.max(timeBetween(value.time, ttlStamp), timeBetween(this.#platform.wallTime(), ttlStamp));
    state.expiring = info.record;
    state.endsAt = this.#platform.elapsed() + left;
  }

  forget(state: KeyState): void {
    this.#expiring.delete(state.key);
    this.#unswept.delete(state);
  }

  isOver(key: string, version: KeyVersion): boolean {
    return version.ttlStamp <= this.#platform.wallTime() || this.#endOf(key, version) <= this.#platform.elapsed();
  }

  /** Whether the version has expired by both clocks. */
  hasEnded(info: Info): boolean {
    return info.isExpired(this.#platform.wallTime()) && this.#endOf(info.key, info) <= this.#platform.elapsed();
  }

  /** The values that have expired by both clocks, each once, a few ticks late. Nobody needs their data any more. */
  takeEnded(): Info[] {
    const { timing, gossip } = this.#platform;
    const period = sweepTicks * timing.tick;
    // A tick's margin, since a value's end also depends on when it reached each node.
    const until = Math.floor(Number(this.#platform.wallTime()) / period) * period - timing.tick;
    if (until === this.#sweptUntil) return [];
    this.#sweptUntil = until;
    const now = this.#platform.elapsed();
    const ended: Info[] = [];
    for (const state of this.#unswept) {
      if (state.expiring !== null && (state.expiring.ttlStamp > until || state.endsAt > now)) continue;
      this.#unswept.delete(state);
      state.isUnswept = false;
      const info = gossip.store.peek(state.key, Number.NEGATIVE_INFINITY);
      if (info !== undefined && !info.isEmpty && this.hasEnded(info)) ended.push(info);
    }
    return ended;
  }

  clockStepped(): void {
    this.#watched = new Set(this.#expiring);
  }

  /** The values that have ended against the wall clock, stripped or not, each once. Other nodes have to be told. */
  takeOverdue(): Info[] {
    const [wallTime, now] = [this.#platform.wallTime(), this.#platform.elapsed()];
    const overdue: Info[] = [];
    for (const key of this.#watched) {
      const info = this.#platform.gossip.store.peek(key, wallTime);
      const left = info === undefined ? never : this.#endOf(key, info) - now;
      const isKept = info !== undefined && timeBetween(wallTime, info.ttlStamp) > left + tolerance;
      if (isKept && left <= 0) overdue.push(info);
      if (!isKept || left <= 0) this.#watched.delete(key);
    }
    return overdue;
  }

  #endOf(key: string, { value, ttlStamp }: KeyVersion): number {
    const state = this.#states.get(key);
    if (state?.expiring?.ttlStamp !== ttlStamp) return never;
    return Math.abs(timeBetween(state.expiring.time, value.time)) < writeSpacing ? state.endsAt : never;
  }
}

function isOdd(stamp: Stamp): boolean {
  return lifeOf(stamp) % 2 === 1;
}
