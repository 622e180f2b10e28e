// biome-ignore-all lint/style/noNonNullAssertion: indices are in range by construction, and this code runs for every event or message.
import type { InfoCallback, Listener } from "./callback-queue.ts";
import type { Callbacks, ListenerOptions } from "./callbacks.ts";
import { encodeValue } from "./checksum.ts";
import type { MonotonicClock } from "./clock.ts";
import type { Observer } from "./environment.ts";
import { ExpiryQueue } from "./expiry.ts";
import { HighWater } from "./high-water.ts";
import { type Dialect, Info, InfoRecord, noInfos, sortByKey, ttlStampOf } from "./info.ts";
import type { KeyPattern } from "./key-matcher.ts";
import { type Key, knownKey } from "./keys.ts";
import { ChangeLog, type LogReader } from "./log.ts";
import { NodeDistances } from "./node-distances.ts";
import type { NodeSet } from "./node-set.ts";
import { sameBytes } from "./same-bytes.ts";
import { lengthened } from "./short-list.ts";
import { type Dice, shuffled, skipShuffle } from "./shuffle.ts";
import { type Stamp, unset } from "./stamp.ts";
import type { StampMap } from "./stamp-map.ts";

export interface InfoStoreOptions {
  /** See `InfoStore.nodeId`. */
  readonly nodeId: number;
  readonly clock: MonotonicClock;
  readonly callbacks: Callbacks;
  readonly dialect: Dialect;
  /** v2.0 and older delete an expired info when it is looked up (S3). */
  readonly deletesOnGet: boolean;
  /** v2.0 and older may name the node itself as the most distant one (S9). */
  readonly ownMayBeDistant: boolean;
  /** v2.1: own infos that a peer sends back advance the clock (S5). */
  readonly ratchetsClock: boolean;
  /** Decides what the original leaves to the iteration order of a Go map (B.15): ties (S9, S10) and orders (S5, K2). */
  readonly dice: Dice;
  readonly observer: Observer | null;
}

/**
 * The infos that a node holds, by key, and the rules by which they replace each other.
 *
 * An array holds them by the index of their key (keys.ts), since most infos that arrive are duplicates and one array lookup decides it. Three indices keep
 * messages from scanning that array: the log of arrivals, from which a stream reads what is new since its last message; the expiry queue; and the `node:`
 * keys by their hops.
 *
 * Rules: S1 to S7, S9 to S11, B.15.
 */
export class InfoStore {
  /** Of the node itself; 0 until the cluster has assigned one. */
  nodeId: number;
  readonly highWater = new HighWater();
  /** The infos in the order in which they entered. */
  readonly arrivals = new ChangeLog<Info>();
  readonly #options: InfoStoreOptions;
  readonly #clock: MonotonicClock;
  readonly #dice: Dice;
  readonly #callbacks: Callbacks;
  readonly #observer: Observer | null;
  /** By the index of the key; null for a key without an info. */
  #infos: (Info | null)[] = [];
  /** The indices of the keys that have an info, in order of arrival: the first `#size` elements. */
  #keys: number[] = [];
  #size = 0;
  readonly #nodes = new NodeDistances();
  readonly #expiry = new ExpiryQueue();
  /** The last answer of `#newsOf`, and for how many arrivals it was; 0 once the store has changed. */
  #news = noInfos;
  #newsArrivals = 0;

  constructor(options: InfoStoreOptions) {
    this.nodeId = options.nodeId;
    this.#options = options;
    this.#clock = options.clock;
    this.#dice = options.dice;
    this.#callbacks = options.callbacks;
    this.#observer = options.observer;
  }

  get size(): number {
    return this.#size;
  }

  /** S1: makes an info of this node, which is not stamped or stored yet. `ttl` in nanoseconds; 0: it never expires. */
  newInfo(key: string, data: Uint8Array, ttl: number): Info {
    const { nodeId } = this;
    const { dialect } = this.#options;
    if (nodeId === 0) throw new Error("a node without an id cannot create infos (S1)");
    const now = this.#clock.now();
    const value = { bytes: encodeValue(key, data), time: now };
    const ttlStamp = ttlStampOf(now, ttl);
    return new Info(new InfoRecord({ key, value, originStamp: unset, ttlStamp, nodeId }, dialect), 0, 0);
  }

  /** S4. False when the store has something at least as fresh. */
  add(info: Info): boolean {
    if (info.nodeId === 0) throw new Error(`info ${info.key} has no origin (S4)`);
    if (!replaces(info.record, info.hops, this.#at(info.keyIndex))) return false;
    this.#store(info.originStamp === unset ? this.#stamped(info) : info);
    return true;
  }

  /** S5. How many of the infos that `peerId` sent were accepted. */
  combine(delta: readonly Info[], peerId: number): number {
    let fresh = 0;
    // Most deltas consist of duplicates, whose order changes nothing.
    if (this.#screen(delta)) {
      for (const info of shuffled(delta, this.#dice)) {
        if (!this.#accepts(info)) continue;
        this.#store(info.relayed(peerId));
        fresh++;
      }
    } else {
      skipShuffle(delta.length, this.#dice);
    }
    this.#observer?.combined(delta.length, fresh);
    this.#callbacks.wake();
    return fresh;
  }

  /** The part of S5 that applies to duplicates, too. Returns whether the store accepts any of the infos. */
  #screen(delta: readonly Info[]): boolean {
    let isAnyFresh = false;
    for (const info of delta) {
      if (info.originStamp === unset) throw new Error(`info ${info.key} came without an origin stamp (S5)`);
      if (info.nodeId === 0) throw new Error(`info ${info.key} has no origin (S4)`);
      if (info.nodeId === this.nodeId && this.#options.ratchetsClock) this.#clock.ratchet(info.originStamp);
      if (this.#accepts(info)) isAnyFresh = true;
    }
    return isAnyFresh;
  }

  /** Whether the copy of a peer's info would replace what the store has. */
  #accepts({ record, hops, keyIndex }: Info): boolean {
    return replaces(record, hops + 1, this.#at(keyIndex));
  }

  /** S3. */
  get(key: string): Info | undefined {
    const known = knownKey(key);
    const info = known === undefined ? null : this.#at(known.index);
    if (info === null) return undefined;
    if (!info.isExpired(this.#clock.now())) return info;
    if (this.#options.deletesOnGet) {
      this.#drop(info);
      this.#forgetDropped();
    }
    return undefined;
  }

  /** The unexpired info of a key, for those who watch a node: unlike `get`, this drops nothing and does not tick the clock (C3). */
  peek(key: string, now: Stamp): Info | undefined {
    const known = knownKey(key);
    const info = known === undefined ? null : this.#at(known.index);
    return info === null || info.isExpired(now) ? undefined : info;
  }

  /** K2; see Callbacks.register. */
  register(pattern: KeyPattern, callback: InfoCallback | Listener, options: ListenerOptions = {}): () => void {
    const { callbacks, dice } = this.#options;
    const unregister = callbacks.register(pattern, callback, { ...options, present: shuffled(this.infos(), dice) });
    callbacks.wake();
    return unregister;
  }

  /** All infos in the store, expired ones included. Unlike a visit, this drops nothing and does not tick the clock (C3, S11). */
  held(): Info[] {
    const held = new Array<Info>(this.#size);
    for (let place = 0; place < held.length; place++) held[place] = this.#at(this.#keys[place]!)!;
    return held;
  }

  /** All unexpired infos. */
  infos(): Info[] {
    this.#visit();
    return this.held();
  }

  /** S6 over the whole store, in key order; `withMarkers`: also all unexpired `node:` infos (S7). */
  delta(remote: StampMap, withMarkers = false): Info[] {
    const infos = this.infos();
    // The original collects the markers by a second look at the store, which is another tick (C3).
    if (withMarkers) this.#visit();
    const isMarker = (info: Info) => info.record.key.nodeId !== null && this.#at(info.keyIndex) === info;
    return sortByKey(infos.filter((info) => isNews(info, remote) || (withMarkers && isMarker(info))));
  }

  /**
   * S6 over the infos that `reader` has not read, and those that were sent but are `unconfirmed`. In key order. Moves the reader to the end of `arrivals`.
   */
  deltaSince(reader: LogReader, remote: StampMap, unconfirmed: readonly Info[]): readonly Info[] {
    this.#visit();
    const news = lackedBy(remote, this.#newsOf(this.arrivals.catchUp(reader)));
    if (unconfirmed.length === 0) return news;
    return sortByKey(this.#stillHeld(lackedBy(remote, unconfirmed)).concat(news));
  }

  #stillHeld(infos: readonly Info[]): Info[] {
    return infos.filter((info) => this.#at(info.keyIndex) === info);
  }

  /**
   * Those of the last `arrivals` infos that are still in the store, in key order. An arrival wakes all streams, and they ask for the same one after the other: so
   * the last answer is kept until the store changes.
   */
  #newsOf(arrivals: number): readonly Info[] {
    if (arrivals === 0) return noInfos;
    if (arrivals === this.#newsArrivals) return this.#news;
    const news = new Array<Info>(arrivals);
    let count = 0;
    for (let back = arrivals; back > 0; back--) {
      const info = this.arrivals.recent(back);
      if (this.#at(info.keyIndex) === info) news[count++] = info;
    }
    this.#news = sortByKey(count === arrivals ? news : news.slice(0, count));
    this.#newsArrivals = arrivals;
    return this.#news;
  }

  /** An upper bound of the hops that `mostDistant` returns, in constant time. */
  get mostHops(): number {
    return this.#nodes.most;
  }

  /** S9: the node farthest away, by its `node:` info, and its hops; {0, 0} when there is none. */
  mostDistant(skip: (nodeId: number) => boolean): { nodeId: number; hops: number } {
    this.#visit();
    const { nodeId: own } = this;
    const { ownMayBeDistant, dice } = this.#options;
    const isWanted = (key: Key) => {
      const { nodeId } = this.#at(key.index)!;
      return (nodeId !== own || ownMayBeDistant) && !skip(nodeId);
    };
    const key = this.#nodes.farthest(isWanted, () => dice.uniform());
    if (key === null) return { nodeId: 0, hops: 0 };
    const { nodeId, hops } = this.#at(key.index)!;
    return { nodeId, hops };
  }

  /** S10: the member of `peers` that sent infos of the fewest origins; 0 when no id is known. */
  leastUseful(peers: NodeSet): number {
    const origins = new Map<number, Set<number>>(peers.ids().map((peerId) => [peerId, new Set()]));
    for (const { peerId, nodeId } of this.infos()) origins.get(peerId)?.add(nodeId);
    let least = { peerId: 0, count: Number.POSITIVE_INFINITY };
    let ties = 1;
    for (const [peerId, { size }] of origins) {
      if (size > least.count) continue;
      ties = size < least.count ? 1 : ties + 1;
      if (ties === 1 || this.#dice.uniform() * ties < 1) least = { peerId, count: size };
    }
    return least.peerId;
  }

  /** S4.3: the copy of an own new info with the stamp by which peers tell whether they have it. */
  #stamped(info: Info): Info {
    const { nodeId } = this;
    const { dialect } = this.#options;
    const originStamp = this.#clock.now();
    if (originStamp <= this.highWater.get(nodeId)) throw new Error(`origin stamps of node ${nodeId} went back (S4)`);
    const { key, value, ttlStamp, hops, peerId } = info;
    return new Info(new InfoRecord({ key, value, originStamp, ttlStamp, nodeId: info.nodeId }, dialect), hops, peerId);
  }

  #at(keyIndex: number): Info | null {
    return keyIndex < this.#infos.length ? this.#infos[keyIndex]! : null;
  }

  /** S4.4 to S4.6. */
  #store(info: Info): void {
    const { key, ttlStamp, value } = info.record;
    const old = this.#at(key.index);
    if (old === null) this.#makePlace(key);
    this.#infos[key.index] = info;
    this.#newsArrivals = 0;
    if (key.nodeId !== null) this.#nodes.set(key, info.hops);
    this.#expiry.watch(key, ttlStamp);
    this.highWater.ratchet(info.record);
    this.arrivals.append(info);
    const changed = old === null || (this.#callbacks.mindsChanges(key) && !sameBytes(old.value.bytes, value.bytes));
    this.#observer?.stored(info);
    this.#callbacks.queue(info, changed);
  }

  #makePlace(key: Key): void {
    if (this.#infos.length <= key.index) this.#infos = lengthened(this.#infos, key.index + 1, null);
    if (this.#size === this.#keys.length) this.#keys = lengthened(this.#keys, this.#size + 1, 0);
    this.#keys[this.#size++] = key.index;
  }

  /** Drops expired infos (S11) and ticks the clock (C3). */
  #visit(): void {
    const now = this.#clock.now();
    let dropped = false;
    for (let index = this.#expiry.popEnded(now); index >= 0; index = this.#expiry.popEnded(now)) {
      this.#drop(this.#infos[index]!);
      dropped = true;
    }
    if (dropped) this.#forgetDropped();
  }

  #drop(info: Info): void {
    const { key } = info.record;
    if (key.nodeId !== null) this.#nodes.drop(key);
    this.#infos[key.index] = null;
    this.#newsArrivals = 0;
    this.#expiry.forget(key);
  }

  #forgetDropped(): void {
    this.#keys = this.#keys.filter((index, place) => place < this.#size && this.#at(index) !== null);
    this.#size = this.#keys.length;
  }
}

/** Those that a peer with these stamps lacks. Mostly it lacks all or none, and then messages share the list. */
function lackedBy(remote: StampMap, infos: readonly Info[]): readonly Info[] {
  let count = 0;
  // Counted first, in a loop that only reads: the processor then fetches the stamps of several infos at once.
  for (let at = 0; at < infos.length; at++) count += Number(isNews(infos[at]!, remote));
  if (count === 0) return noInfos;
  if (count === infos.length) return infos;
  const lacked = new Array<Info>(count);
  for (let at = infos.length - 1; count > 0; at--) if (isNews(infos[at]!, remote)) lacked[--count] = infos[at]!;
  return lacked;
}

function isNews(info: Info, remote: StampMap): boolean {
  return remote.lacks(info.nodeId, info.originStamp);
}

/** S4.2, for a record that has come over `hops` hops. */
function replaces(record: InfoRecord, hops: number, old: Info | null): boolean {
  if (old === null) return true;
  if (record === old.record) return hops < old.hops;
  const { time } = record;
  return time > old.record.time || (time === old.record.time && hops < old.hops);
}
