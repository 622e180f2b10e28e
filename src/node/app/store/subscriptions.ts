import { sameBytes } from "../../../gossip/same-bytes.ts";
import { later, never, type Stamp } from "../../../gossip/stamp.ts";
import { type Duration, millisecond } from "../../../kernel/time.ts";
import type { Cancel } from "../interface.ts";
import type { Platform } from "../platform.ts";
import { timeBetween } from "../time.ts";
import type { NodeTimers } from "../timers.ts";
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

/** Tells subscribers of changes. The core reports arrivals only, so expiry is watched here. */
export class Subscriptions {
  readonly #replica: Replica;
  readonly #platform: Platform;
  readonly #timers: NodeTimers;
  readonly #all = new Set<Subscription>();
  readonly #expiries: ExpiryTimers;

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
    this.#expiries = new ExpiryTimers(platform, timers, (key) => this.changed(key));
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
    for (const subscription of [...this.#all]) {
      const keys = new Set([...subscription.told.keys(), ...this.#replica.keys(subscription.prefix)]);
      for (const key of keys) this.#refresh(subscription, key);
    }
  }

  clear(): void {
    this.#all.clear();
  }

  #refresh(subscription: Subscription, key: string): void {
    if (!this.#all.has(subscription)) return;
    const { told, onChange } = subscription;
    const version = this.#replica.live(key);
    this.#expiries.set(key, version === undefined ? never : this.#replica.ephemeral.expiryOf(key, version));
    if (version === undefined) {
      if (told.delete(key)) onChange(key, undefined);
      return;
    }
    const [before, { bytes }] = [told.get(key), version.value];
    told.set(key, bytes);
    if (before === undefined || !sameBytes(before, bytes)) onChange(key, bytes);
  }
}

interface Slot {
  /** As `Platform.elapsed`. */
  readonly at: number;
  readonly keys: Set<string>;
  readonly cancel: Cancel;
}

/** Calls back just after a key's expiry. Keys that expire within the same tenth of a tick share a timer. */
class ExpiryTimers {
  readonly #platform: Platform;
  readonly #timers: NodeTimers;
  readonly #expired: (key: string) => void;
  readonly #byTime = new Map<number, Slot>();
  readonly #byKey = new Map<string, Slot>();

  constructor(platform: Platform, timers: NodeTimers, expired: (key: string) => void) {
    this.#platform = platform;
    this.#timers = timers;
    this.#expired = expired;
  }

  /** Replaces the key's earlier expiry. */
  set(key: string, expiry: Stamp): void {
    this.#delete(key);
    if (expiry === never) return;
    const [now, width] = [this.#platform.elapsed(), Math.round(this.#platform.timing.tick / 10)];
    const left = Math.max(0, timeBetween(this.#platform.wallTime(), expiry));
    const at = (Math.floor((now + left) / width) + 1) * width;
    const slot = this.#byTime.getOrInsertComputed(at, () => ({
      at,
      keys: new Set(),
      cancel: this.#timers.after(at - now, () => this.#fire(at)),
    }));
    slot.keys.add(key);
    this.#byKey.set(key, slot);
  }

  #delete(key: string): void {
    const slot = this.#byKey.get(key);
    if (slot === undefined) return;
    this.#byKey.delete(key);
    slot.keys.delete(key);
    if (slot.keys.size > 0) return;
    slot.cancel();
    this.#byTime.delete(slot.at);
  }

  #fire(at: number): void {
    const keys = [...(this.#byTime.get(at)?.keys ?? [])];
    for (const key of keys) this.#delete(key);
    for (const key of keys) this.#expired(key);
  }
}
