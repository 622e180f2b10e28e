// biome-ignore-all lint/style/noNonNullAssertion: entries are in range by construction, and this code runs for every message sent.

import { compound } from "./wire/envelopes.ts";

/**
 * Each queued message has an entry of numbers, because while 2,000 nodes join, each of them queues a message about
 * every other. Entries are given out in the order of queueing, so that those which leave together are neighbours in
 * memory.
 *
 *     | offset | meaning                                                        |
 *     | 0      | serial number: higher is newer                                 |
 *     | 1      | transmissions so far                                           |
 *     | 2      | the next older entry of its tier, or the next free one; `none` |
 *     | 3      | the next newer one                                             |
 *     | 4      | its slot                                                       |
 */
const stride = 5;
const serialAt = 0;
const transmitsAt = 1;
const olderAt = 2;
const newerAt = 3;
const slotAt = 4;
/** Entry 0 is never given out. */
const none = 0;

/** The messages of one length that were transmitted equally often, as a list from newest to oldest. */
interface Tier {
  transmits: number;
  readonly length: number;
  newest: number;
  oldest: number;
  /** Inserted last, and mostly next to where the following one belongs. */
  recent: number;
}

/** Messages that left a tier together, and are still linked from the newest on. */
interface Batch {
  readonly tier: Tier;
  readonly newest: number;
  readonly count: number;
}

const noNumbers = new Int32Array(0);

/**
 * Messages that wait to be gossiped, one in each slot. They leave by fewest transmissions, then longest, then newest.
 *
 * It has the library's defect (hashicorp/memberlist#263): serial numbers start over whenever the queue is empty, even
 * for a moment, and a message evicts another with the same number, length and transmissions.
 */
export class TransmitQueue<Message extends { readonly bytes: Uint8Array }> {
  size = 0;
  readonly #onEviction: (() => void) | null;
  /** By slot. */
  #entries: Int32Array;
  #records: Int32Array = noNumbers;
  /** By entry. */
  readonly #messages: (Message | null)[] = [null];
  #free = none;
  /** In the order in which they are sent; none is empty. */
  readonly #tiers: Tier[] = [];
  #serial = 0;
  /** The room that all its messages would take. */
  #bytes = 0;

  /** It grows beyond `slots` as needed. Without `onEviction` it lacks the defect, as in Grafana's fork. */
  constructor(slots: number, onEviction: (() => void) | null) {
    this.#onEviction = onEviction;
    this.#entries = slots === 0 ? noNumbers : new Int32Array(slots);
  }

  has(slot: number): boolean {
    return slot < this.#entries.length && this.#entries[slot] !== none;
  }

  delete(slot: number): void {
    if (this.has(slot)) this.#remove(this.#entries[slot]!);
  }

  /** Replaces what is in the slot. */
  put(slot: number, message: Message): void {
    if (slot >= this.#entries.length) this.#entries = grown(this.#entries, slot + 1);
    const serial = ++this.#serial;
    this.delete(slot);
    const entry = this.#newEntry();
    this.#entries[slot] = entry;
    this.#messages[entry] = message;
    this.#bytes += message.bytes.length + compound.perMessage;
    this.#records[entry * stride + serialAt] = serial;
    this.#records[entry * stride + slotAt] = slot;
    this.#insert(entry, this.#tierFor(0, message.bytes.length));
  }

  /**
   * Adds to a packet what fits into `room`, and returns the room that is left. A message is dropped with its
   * transmission number `limit`.
   */
  fill(packet: { push(message: Message): unknown }, room: number, limit: number): number {
    if (this.size === 0) return room;
    if (this.#bytes <= room) return this.#fillWithAll(packet, room, limit);
    const batches: Batch[] = [];
    let left = room;
    for (let place = 0; place < this.#tiers.length; place++) {
      const tier = this.#tiers[place]!;
      const { newest } = tier;
      const each = tier.length + compound.perMessage;
      let count = 0;
      let entry = newest;
      for (; each <= left && entry !== none; left -= each, count++) {
        packet.push(this.#messages[entry]!);
        if (tier.recent === entry) tier.recent = none;
        entry = this.#olderThan(entry);
      }
      if (count === 0) continue;
      this.#link(tier, none, entry);
      this.size -= count;
      batches.push({ tier, newest, count });
      if (tier.newest === none) this.#tiers.splice(place--, 1);
    }
    for (const batch of batches) this.#requeue(batch, limit);
    return left;
  }

  /** When all messages leave together they keep their order, so each tier moves up as it is. */
  #fillWithAll(packet: { push(message: Message): unknown }, room: number, limit: number): number {
    const left = room - this.#bytes;
    const tiers = this.#tiers;
    for (const tier of tiers) {
      const transmits = ++tier.transmits;
      for (let entry = tier.newest, older = none; entry !== none; entry = older) {
        older = this.#olderThan(entry);
        packet.push(this.#messages[entry]!);
        this.#records[entry * stride + transmitsAt] = transmits;
        if (transmits < limit) continue;
        this.#release(entry);
        this.size--;
      }
    }
    while (tiers.length > 0 && tiers[tiers.length - 1]!.transmits >= limit) tiers.pop();
    if (this.#onEviction !== null) this.#serial = 0;
    return left;
  }

  /** What is wrong with its order, if anything. */
  disorder(): string | null {
    let count = 0;
    for (const tier of this.#tiers) {
      let above = Number.POSITIVE_INFINITY;
      for (let entry = tier.newest; entry !== none; entry = this.#olderThan(entry)) {
        if (this.#serialOf(entry) >= above || this.#messages[entry]?.bytes.length !== tier.length)
          return `slot ${this.#records[entry * stride + slotAt]} of its queue is out of order`;
        above = this.#serialOf(entry);
        count++;
      }
    }
    return count === this.size ? null : `its queue holds ${count} messages, and counts ${this.size}`;
  }

  #requeue({ tier: { transmits, length }, newest, count }: Batch, limit: number): void {
    const next = transmits + 1 < limit ? this.#tierFor(transmits + 1, length) : null;
    for (let entry = newest, left = count; left > 0; left--) {
      const older = this.#olderThan(entry);
      if (next === null) this.#release(entry);
      else this.#insert(entry, next);
      entry = older;
    }
  }

  #insert(entry: number, tier: Tier): void {
    const serial = this.#serialOf(entry);
    const newer = this.#nextNewer(tier, serial);
    let older = newer === none ? tier.newest : this.#olderThan(newer);
    if (older !== none && this.#serialOf(older) === serial) {
      const evicted = older;
      older = this.#olderThan(evicted);
      this.#release(evicted);
      this.size--;
      this.#onEviction?.();
    }
    this.#link(tier, newer, entry);
    this.#link(tier, entry, older);
    tier.recent = entry;
    this.#records[entry * stride + transmitsAt] = tier.transmits;
    this.size++;
  }

  /** The oldest entry of the tier with a higher serial number. */
  #nextNewer({ newest, oldest, recent }: Tier, serial: number): number {
    if (newest === none || this.#serialOf(newest) <= serial) return none;
    if (this.#serialOf(oldest) > serial) return oldest;
    let entry = recent !== none && this.#serialOf(recent) > serial ? recent : newest;
    while (this.#serialOf(this.#olderThan(entry)) > serial) entry = this.#olderThan(entry);
    return entry;
  }

  #remove(entry: number): void {
    const place = this.#placeOf(this.#records[entry * stride + transmitsAt]!, this.#messages[entry]!.bytes.length);
    const tier = this.#tiers[place]!;
    this.#unlink(entry, tier);
    if (tier.newest === none) this.#tiers.splice(place, 1);
    this.#release(entry);
  }

  #unlink(entry: number, tier: Tier): void {
    this.#link(tier, this.#records[entry * stride + newerAt]!, this.#olderThan(entry));
    if (tier.recent === entry) tier.recent = none;
    if (--this.size === 0 && this.#onEviction !== null) this.#serial = 0;
  }

  #link(tier: Tier, newer: number, older: number): void {
    if (newer === none) tier.newest = older;
    else this.#records[newer * stride + olderAt] = older;
    if (older === none) tier.oldest = newer;
    else this.#records[older * stride + newerAt] = newer;
  }

  #tierFor(transmits: number, length: number): Tier {
    const place = this.#placeOf(transmits, length);
    const found = place < this.#tiers.length ? this.#tiers[place]! : null;
    if (found?.transmits === transmits && found.length === length) return found;
    const tier = { transmits, length, newest: none, oldest: none, recent: none };
    // `splice` would allocate its result, and is not inlined.
    const tiers = this.#tiers;
    for (let at = tiers.push(tier) - 1; at > place; at--) tiers[at] = tiers[at - 1]!;
    tiers[place] = tier;
    return tier;
  }

  /** Where that tier is, or belongs. */
  #placeOf(transmits: number, length: number): number {
    let low = 0;
    let high = this.#tiers.length;
    while (low < high) {
      const middle = (low + high) >> 1;
      const tier = this.#tiers[middle]!;
      if (tier.transmits < transmits || (tier.transmits === transmits && tier.length > length)) low = middle + 1;
      else high = middle;
    }
    return low;
  }

  #newEntry(): number {
    const entry = this.#free;
    if (entry !== none) {
      this.#free = this.#olderThan(entry);
      return entry;
    }
    const count = this.#messages.push(null);
    if (count * stride > this.#records.length) this.#records = grown(this.#records, count * stride);
    return count - 1;
  }

  #release(entry: number): void {
    this.#bytes -= this.#messages[entry]!.bytes.length + compound.perMessage;
    this.#entries[this.#records[entry * stride + slotAt]!] = none;
    this.#messages[entry] = null;
    this.#records[entry * stride + olderAt] = this.#free;
    this.#free = entry;
  }

  #serialOf(entry: number): number {
    return this.#records[entry * stride + serialAt]!;
  }

  #olderThan(entry: number): number {
    return this.#records[entry * stride + olderAt]!;
  }
}

function grown(numbers: Int32Array, least: number): Int32Array {
  const larger = new Int32Array(2 * least);
  larger.set(numbers);
  return larger;
}
