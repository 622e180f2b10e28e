import { sameBytes } from "../../../gossip/same-bytes.ts";
import { later, never, type Stamp } from "../../../gossip/stamp.ts";
import { type Duration, millisecond } from "../../../kernel/time.ts";
import type { Cancel } from "../interface.ts";
import type { Platform } from "../platform.ts";
import { timeBetween } from "../time.ts";
import type { NodeTimers } from "../timers.ts";
import type { KeyVersion } from "./expiries.ts";
import type { Replica } from "./replica.ts";

/** Gets a key's new value with its header; undefined when it has been removed or has expired. It must not throw. */
type OnChange = (key: string, rawBytes: Uint8Array | undefined) => void;

const leastStep: Duration = 250 * millisecond;

interface Subscription {
  readonly prefix: string;
  readonly onChange: OnChange;
  /** What it was told last, of the keys that have a value. */
  readonly told: Map<string, Uint8Array>;
}

/**
 * Tells subscribers of changes. The core reports arrivals only, so expiry is watched here, with one timer for all keys.
 */
export class Subscriptions {
  readonly #replica: Replica;
  readonly #platform: Platform;
  readonly #timers: NodeTimers;
  readonly #all = new Set<Subscription>();
  /** Nothing that was told expires earlier. */
  #sweepAt: Stamp = never;
  #cancelSweep: Cancel = () => {};

  /** The wall clock less the monotonic one, when they were last compared. */
  #clockOffset: Stamp;
  readonly #clockStepped: () => void;

  constructor(replica: Replica, platform: Platform, timers: NodeTimers, clockStepped: () => void) {
    this.#clockOffset = later(platform.wallTime(), -platform.elapsed());
    this.#clockStepped = timers.debounced(() => {
      this.#refreshAll();
      clockStepped();
    });
    this.#replica = replica;
    this.#platform = platform;
    this.#timers = timers;
  }

  add(prefix: string, onChange: OnChange): Cancel {
    const subscription = { prefix, onChange, told: new Map() };
    this.#all.add(subscription);
    this.#timers.after(0, () => {
      this.checkClock();
      for (const key of this.#replica.keys(prefix)) this.#refresh(subscription, key);
    });
    return () => void this.#all.delete(subscription);
  }

  /** The key may have a new version. */
  changed(key: string): void {
    let count = this.#all.size;
    if (count > 0) this.checkClock();
    // Subscriptions that a callback adds come last, and get their first call later.
    for (const subscription of this.#all) {
      if (count-- > 0 && key.startsWith(subscription.prefix)) this.#refresh(subscription, key);
    }
  }

  /** A step of the wall clock moves every expiry, and may bring back values that only seemed to have expired. */
  checkClock(): void {
    const offset = later(this.#platform.wallTime(), -this.#platform.elapsed());
    if (Math.abs(timeBetween(this.#clockOffset, offset)) < leastStep) return;
    this.#clockOffset = offset;
    this.#clockStepped();
  }

  #refreshAll(): void {
    this.#sweep();
    for (const subscription of [...this.#all])
      for (const key of this.#replica.keys(subscription.prefix)) this.#refresh(subscription, key);
  }

  clear(): void {
    this.#all.clear();
  }

  #refresh(subscription: Subscription, key: string): void {
    if (!this.#all.has(subscription)) return;
    const { told, onChange } = subscription;
    const version = this.#replica.live(key);
    if (version === undefined) {
      if (told.delete(key)) onChange(key, undefined);
      return;
    }
    this.#watch(version);
    const [before, { bytes }] = [told.get(key), version.value];
    told.set(key, bytes);
    if (before === undefined || !sameBytes(before, bytes)) onChange(key, bytes);
  }

  #watch({ ttlStamp }: KeyVersion): void {
    if (ttlStamp >= this.#sweepAt) return;
    const { timing } = this.#platform;
    this.#sweepAt = ttlStamp;
    this.#cancelSweep();
    // A little late, so that one sweep finds many keys.
    const delay = timeBetween(this.#platform.wallTime(), ttlStamp) + Math.round(timing.tick / 10);
    this.#cancelSweep = this.#timers.after(Math.max(0, delay), () => this.#sweep());
  }

  #sweep(): void {
    this.checkClock();
    this.#sweepAt = never;
    for (const subscription of [...this.#all]) {
      for (const key of subscription.told.keys()) this.#refresh(subscription, key);
    }
  }
}
