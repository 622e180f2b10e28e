import type { Info } from "../../gossip/info.ts";
import { later, never } from "../../gossip/stamp.ts";
import { encodeValue, hasData, valueData } from "../../gossip/wire/checksum.ts";
import { sumBy } from "../../kernel/sum.ts";
import { type Duration, hour } from "../../kernel/time.ts";
import { quoted } from "./keys.ts";
import { limits } from "./limits.ts";
import type { Platform } from "./platform.ts";
import { timeBetween } from "./time.ts";

/** A version of a key. Without data it is a tombstone. */
export type KeyVersion = Pick<Info, "value" | "ttlStamp">;

/** For how long a tombstone is kept at most. A node that is cut off for longer keeps the removed value. */
const longestTombstone: Duration = hour;

/**
 * A node's copy of the cluster's infos, as applications read and write it: the core's store, and the node's own writes
 * until it may publish.
 *
 * The core orders versions by the clocks of their origins alone. Here a write is also newer than the version that it
 * replaces, whatever the clocks say, and no two writes have the same time, since nodes would then keep different ones.
 */
export class Replica {
  readonly #platform: Platform;
  /** What is read beside the store: writes that wait for `release`, and after `freeze` everything. */
  #own = new Map<string, KeyVersion>();
  #phase: "holding" | "publishing" | "frozen" = "holding";
  /** An upper bound on the total size of all infos. */
  #bytes = 0;

  constructor(platform: Platform) {
    this.#platform = platform;
  }

  get isHolding(): boolean {
    return this.#phase === "holding";
  }

  /** The newest version that has not expired, which may be a tombstone. */
  version(key: string): KeyVersion | undefined {
    const newest = this.#newest(key);
    return newest !== undefined && newest.ttlStamp > this.#platform.wallTime() ? newest : undefined;
  }

  /** The newest unexpired version, unless it is a tombstone. */
  live(key: string): KeyVersion | undefined {
    const version = this.version(key);
    return version !== undefined && hasData(version.value.bytes) ? version : undefined;
  }

  /** Sorted. Some may have no live version. */
  keys(prefix: string): string[] {
    const stored = this.#phase === "frozen" ? [] : this.#platform.gossip.store.held().map(({ key }) => key);
    return [...new Set([...stored, ...this.#own.keys()].filter((key) => key.startsWith(prefix)))].sort();
  }

  /** `ttl` 0 is for ever. */
  write(key: string, data: Uint8Array, ttl: Duration): void {
    const now = this.#platform.wallTime();
    const bytes = encodeValue(key, data);
    const old = this.#newest(key)?.value.time;
    // The checksum takes part, so that a run's fingerprint, which has the times of values, depends on their content.
    const offset = 1 + contentSlots * this.#platform.tieBreaker + ((bytes[0] ?? 0) % contentSlots);
    const time = later(old !== undefined && old > now ? old : now, offset);
    if (this.#phase === "publishing") this.#platform.publish({ key, data, ttl, time });
    else this.#own.set(key, { value: { bytes, time }, ttlStamp: ttl === 0 ? never : later(now, ttl) });
    this.count(key, bytes);
  }

  /** The tombstone outlives the value that it replaces, and a renewal of it that is still under way. */
  remove(key: string): void {
    const old = this.version(key);
    const lifetime = old === undefined ? longestTombstone : timeBetween(old.value.time, old.ttlStamp);
    const least = this.#platform.timing.failureTimeout;
    this.write(key, new Uint8Array(), Math.max(least, Math.min(lifetime, longestTombstone)));
  }

  /**
   * Publishes a version once more, under this node's id. It replaces the original everywhere, and no write that was
   * made after that.
   */
  republish(key: string, { value, ttlStamp }: KeyVersion): void {
    this.#publish(key, { value: { bytes: value.bytes, time: later(value.time, 1) }, ttlStamp });
  }

  /** Publishes what was written so far, and from now on at once. */
  release(): void {
    const held = [...this.#own].filter(([key, version]) => this.#newest(key) === version);
    this.#own.clear();
    this.#phase = "publishing";
    for (const [key, version] of held) this.#publish(key, version);
  }

  /** Keeps what is known now, and never looks at the core again. */
  freeze(): void {
    this.#own = new Map(this.keys("").map((key) => [key, this.#newest(key) as KeyVersion]));
    this.#phase = "frozen";
  }

  /** An info has come, from here or from a peer. */
  count(key: string, bytes: Uint8Array): void {
    this.#bytes += 3 * key.length + bytes.length + entryOverhead;
  }

  /** @throws RangeError if the cluster has no room for this value */
  checkRoom(key: string, data: Uint8Array): void {
    const { store } = this.#platform.gossip;
    const old = this.#newest(key);
    const isFull = () => store.size + this.#own.size >= limits.keys;
    if (!isFull() && this.#bytes + data.length <= limits.totalBytes) return;
    if (old !== undefined && old.value.bytes.length >= data.length) return;
    this.#bytes = sumBy(store.infos(), (info) => info.entryLength);
    for (const [own, { value }] of this.#own) this.count(own, value.bytes);
    const problem = `no room for ${quoted(key)}: a cluster holds at most`;
    if (old === undefined && isFull()) throw new RangeError(`${problem} ${limits.keys} keys`);
    if (this.#bytes + data.length > limits.totalBytes) throw new RangeError(`${problem} ${limits.totalBytes} bytes`);
  }

  #publish(key: string, { value, ttlStamp }: KeyVersion): void {
    const left = timeBetween(this.#platform.wallTime(), ttlStamp);
    if (left <= 0) return;
    const ttl = Number.isFinite(left) ? left : 0;
    this.#platform.publish({ key, data: valueData(value.bytes), ttl, time: value.time });
  }

  /** Expired or not: the core compares a write with either. */
  #newest(key: string): KeyVersion | undefined {
    const own = this.#own.get(key);
    if (this.#phase === "frozen") return own;
    const stored = this.#platform.gossip.store.peek(key, Number.NEGATIVE_INFINITY);
    return own !== undefined && (stored === undefined || own.value.time > stored.value.time) ? own : stored;
  }
}

const contentSlots = 128;

/** At least the bytes of an encoded info beside its key and value. */
const entryOverhead = 80;
