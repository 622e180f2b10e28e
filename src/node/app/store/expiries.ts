import { lifeOf } from "../../../gossip/extension/life.ts";
import type { Info } from "../../../gossip/info.ts";
import { later, never, type Stamp } from "../../../gossip/stamp.ts";
import { type Duration, millisecond } from "../../../kernel/time.ts";
import type { Platform } from "../platform.ts";
import { timeBetween } from "../time.ts";

/** A version of a key. Without data it is a tombstone. */
export type KeyVersion = Pick<Info, "value" | "ttlStamp">;

/** Times that differ by less than this count as equal. */
const tolerance: Duration = 50 * millisecond;
/** Nanoseconds. A write is at least this much later than the version it replaces, and an adoption less. */
export const writeSpacing = 128;

/**
 * When a value written `now` expires. The nanosecond is odd if the value's `time` lies ahead, as when it replaces one
 * from a fast clock: then the two do not show its ttl.
 */
export function expiryOf(now: Stamp, time: Stamp, ttl: Duration): Stamp {
  const expiry = ttl === 0 ? never : later(now, ttl);
  return expiry === never || isOdd(expiry) === timeBetween(now, time) > tolerance ? expiry : later(expiry, -1);
}

/**
 * Makes expiry final. Nodes agree on it by their wall clocks, and a clock that is set back may be right: what it had
 * hidden then has to show again. But a value that a node has held for its whole ttl, by the monotonic clock, is gone.
 */
export class Expiries {
  readonly #platform: Platform;
  /** By key. `at` is on the clock of `Platform.elapsed`. */
  readonly #ends = new Map<string, { readonly time: Stamp; readonly ttlStamp: Stamp; readonly at: number }>();
  /** The keys whose values the wall clock may keep beyond their end. */
  #watched = new Set<string>();

  constructor(platform: Platform) {
    this.#platform = platform;
  }

  arrived(info: Info): void {
    const { key, value, ttlStamp } = info;
    if (ttlStamp === never || info.isEmpty || isOdd(ttlStamp)) return;
    if (this.#endOf(key, info) < never) {
      this.#watched.add(key);
      return;
    }
    const left = Math.max(timeBetween(value.time, ttlStamp), timeBetween(this.#platform.wallTime(), ttlStamp));
    this.#ends.set(key, { time: value.time, ttlStamp, at: this.#platform.elapsed() + left });
  }

  forget(key: string): void {
    this.#ends.delete(key);
  }

  isOver(key: string, version: KeyVersion): boolean {
    return version.ttlStamp <= this.#platform.wallTime() || this.#endOf(key, version) <= this.#platform.elapsed();
  }

  clockStepped(): void {
    this.#watched = new Set(this.#ends.keys());
  }

  /** The values that have ended against the wall clock, each once. Other nodes have to be told. */
  takeOverdue(): Info[] {
    const [wallTime, now] = [this.#platform.wallTime(), this.#platform.elapsed()];
    const overdue: Info[] = [];
    for (const key of this.#watched) {
      const info = this.#platform.gossip.store.peek(key, wallTime);
      const left = info === undefined || info.isEmpty ? never : this.#endOf(key, info) - now;
      const isKept = info !== undefined && timeBetween(wallTime, info.ttlStamp) > left + tolerance;
      if (isKept && left <= 0) overdue.push(info);
      if (!isKept || left <= 0) this.#watched.delete(key);
    }
    return overdue;
  }

  #endOf(key: string, { value, ttlStamp }: KeyVersion): number {
    const end = this.#ends.get(key);
    return end?.ttlStamp === ttlStamp && Math.abs(timeBetween(end.time, value.time)) < writeSpacing ? end.at : never;
  }
}

function isOdd(stamp: Stamp): boolean {
  return lifeOf(stamp) % 2 === 1;
}
