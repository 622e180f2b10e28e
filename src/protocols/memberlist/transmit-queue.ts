// biome-ignore-all lint/style/noNonNullAssertion: slots are in range by construction, and this code runs for every message sent.

import { compound } from "./wire/envelopes.ts";

/**
 * Each slot has a record, because while 2,000 nodes join, each of them queues a message about every other:
 *
 *     | offset | meaning                                      |
 *     | 0      | serial number: higher is newer               |
 *     | 1      | transmissions so far                         |
 *     | 2      | the next older slot of its tier, or `none`   |
 *     | 3      | the next newer one                           |
 */
const stride = 4;
const serialAt = 0;
const transmitsAt = 1;
const olderAt = 2;
const newerAt = 3;
const none = -1;

/** The messages of one length that were transmitted equally often, as a list from newest to oldest. */
interface Tier {
  readonly transmits: number;
  readonly length: number;
  newest: number;
  oldest: number;
  /** Inserted last, and mostly next to where the following one belongs. */
  recent: number;
}

/**
 * Messages that wait to be gossiped, one in each slot. They leave by fewest transmissions, then longest, then newest.
 *
 * It has the library's defect (hashicorp/memberlist#263): serial numbers start over whenever the queue is empty, even for a moment, and a message
 * evicts another with the same number, length and transmissions.
 */
export class TransmitQueue<Message extends { readonly bytes: Uint8Array }> {
  size = 0;
  readonly #onEviction: () => void;
  #records: Int32Array;
  readonly #messages: (Message | null)[];
  /** In the order in which they are sent; none is empty. */
  readonly #tiers: Tier[] = [];
  #serial = 0;

  /** It grows beyond `slots` as needed. */
  constructor(slots: number, onEviction: () => void) {
    this.#onEviction = onEviction;
    this.#records = new Int32Array(slots * stride);
    this.#messages = new Array(slots).fill(null);
  }

  has(slot: number): boolean {
    return (this.#messages[slot] ?? null) !== null;
  }

  /** Replaces what is in the slot. */
  put(slot: number, message: Message): void {
    if (slot >= this.#messages.length) this.#grow(slot);
    const serial = ++this.#serial;
    if (this.has(slot)) this.#remove(slot);
    this.#records[slot * stride + serialAt] = serial;
    this.#records[slot * stride + transmitsAt] = 0;
    this.#insert(slot, message);
  }

  /** Adds to a packet what fits into `room`, and returns the room that is left. A message is dropped with its transmission number `limit`. */
  fill(packet: { push(message: Message): unknown }, room: number, limit: number): number {
    if (this.size === 0) return room;
    const slots: number[] = [];
    const again: Message[] = [];
    let left = room;
    for (let place = 0; place < this.#tiers.length; ) {
      const { newest, length, transmits } = this.#tiers[place]!;
      if (length + compound.perMessage > left) {
        place++;
        continue;
      }
      const message = this.#messages[newest]!;
      left -= length + compound.perMessage;
      packet.push(message);
      this.#unlink(newest, place);
      if (transmits + 1 >= limit) continue;
      this.#records[newest * stride + transmitsAt] = transmits + 1;
      slots.push(newest);
      again.push(message);
    }
    for (let index = 0; index < slots.length; index++) this.#insert(slots[index]!, again[index]!);
    return left;
  }

  /** What is wrong with its order, if anything. */
  disorder(): string | null {
    let count = 0;
    for (const tier of this.#tiers) {
      let above = Number.POSITIVE_INFINITY;
      for (let slot = tier.newest; slot !== none; slot = this.#records[slot * stride + olderAt]!) {
        if (this.#serialOf(slot) >= above || this.#messages[slot]?.bytes.length !== tier.length)
          return `slot ${slot} of its queue is out of order`;
        above = this.#serialOf(slot);
        count++;
      }
    }
    return count === this.size ? null : `its queue holds ${count} messages, and counts ${this.size}`;
  }

  #insert(slot: number, message: Message): void {
    const records = this.#records;
    const tier = this.#tierFor(records[slot * stride + transmitsAt]!, message.bytes.length);
    const serial = this.#serialOf(slot);
    const newer = this.#nextNewer(tier, serial);
    let older = newer === none ? tier.newest : records[newer * stride + olderAt]!;
    if (older !== none && this.#serialOf(older) === serial) {
      this.#messages[older] = null;
      this.size--;
      this.#onEviction();
      older = records[older * stride + olderAt]!;
    }
    this.#link(tier, newer, slot);
    this.#link(tier, slot, older);
    tier.recent = slot;
    this.#messages[slot] = message;
    this.size++;
  }

  /** The oldest slot of the tier with a higher serial number. */
  #nextNewer({ newest, oldest, recent }: Tier, serial: number): number {
    if (newest === none || this.#serialOf(newest) <= serial) return none;
    if (this.#serialOf(oldest) > serial) return oldest;
    let slot = recent !== none && this.#serialOf(recent) > serial ? recent : newest;
    for (;;) {
      const older = this.#records[slot * stride + olderAt]!;
      if (this.#serialOf(older) <= serial) return slot;
      slot = older;
    }
  }

  #remove(slot: number): void {
    this.#unlink(slot, this.#placeOf(this.#records[slot * stride + transmitsAt]!, this.#messages[slot]!.bytes.length));
  }

  #unlink(slot: number, place: number): void {
    const tier = this.#tiers[place]!;
    this.#link(tier, this.#records[slot * stride + newerAt]!, this.#records[slot * stride + olderAt]!);
    if (tier.recent === slot) tier.recent = none;
    if (tier.newest === none) this.#tiers.splice(place, 1);
    this.#messages[slot] = null;
    if (--this.size === 0) this.#serial = 0;
  }

  #link(tier: Tier, newer: number, older: number): void {
    if (newer === none) tier.newest = older;
    else this.#records[newer * stride + olderAt] = older;
    if (older === none) tier.oldest = newer;
    else this.#records[older * stride + newerAt] = newer;
  }

  #tierFor(transmits: number, length: number): Tier {
    const place = this.#placeOf(transmits, length);
    const found = this.#tiers[place];
    if (found?.transmits === transmits && found.length === length) return found;
    const tier = { transmits, length, newest: none, oldest: none, recent: none };
    this.#tiers.splice(place, 0, tier);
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

  #serialOf(slot: number): number {
    return this.#records[slot * stride + serialAt]!;
  }

  #grow(slot: number): void {
    const slots = 2 * (slot + 1);
    const records = new Int32Array(slots * stride);
    records.set(this.#records);
    this.#records = records;
    while (this.#messages.length < slots) this.#messages.push(null);
  }
}
