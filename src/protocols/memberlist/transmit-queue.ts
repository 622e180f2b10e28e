// biome-ignore-all lint/style/noNonNullAssertion: entries are in range by construction, and this code runs for every message sent.

import { compound } from "./wire/envelopes.ts";

/**
 * A queue consists of records of numbers, because while 2,000 nodes join, each of them queues a message about every
 * other. An entry stands for one message. A tier lists the entries of one length that were transmitted equally often,
 * from newest to oldest. Records are given out in the order of queueing, so that those which leave together are
 * neighbours in memory.
 *
 *     | offset | in an entry                    | in a tier                                                   |
 *     | 0      | the next older entry           | the next tier, in the order in which they are sent          |
 *     | 1      | the next newer entry           | its newest entry                                            |
 *     | 2      | serial number: higher is newer | the entry inserted last, mostly next to the following one   |
 *     | 3      | its slot                       | transmissions so far                                        |
 *     | 4      | its tier                       | the room that each message takes                            |
 *
 * Free records are linked at offset 0. The newest entry of a tier has the oldest at offset 1.
 */
const stride = 5;
const nextAt = 0;
const newerAt = 1;
const serialAt = 2;
const slotAt = 3;
const tierAt = 4;
const newestAt = 1;
const recentAt = 2;
const transmitsAt = 3;
const eachAt = 4;
/** Record 0 is never given out. It comes before the first tier. */
const none = 0;

/** Messages that left a tier together, and are still linked from the newest on. */
interface Batch {
  readonly tier: number;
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
  /** The room that all its messages would take. */
  bytes = 0;
  readonly #onEviction: (() => void) | null;
  /** By slot. */
  #entries: Int32Array;
  #records: Int32Array = noNumbers;
  /** By record. */
  readonly #messages: (Message | null)[] = [null];
  #free = none;
  #serial = 0;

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
    const each = message.bytes.length + compound.perMessage;
    const entry = this.#newRecord();
    this.#entries[slot] = entry;
    this.#messages[entry] = message;
    this.bytes += each;
    this.size++;
    this.#records[entry * stride + serialAt] = serial;
    this.#records[entry * stride + slotAt] = slot;
    this.#insert(entry, this.#tierFor(0, each, none));
  }

  /**
   * Adds to a packet what fits into `room`, and returns the room that is left. A message is dropped with its
   * transmission number `limit`.
   */
  fill(packet: { push(message: Message): unknown }, room: number, limit: number): number {
    if (this.size === 0) return room;
    return this.bytes <= room ? this.#fillWithAll(packet, room, limit) : this.#fillWithSome(packet, room, limit);
  }

  #fillWithSome(packet: { push(message: Message): unknown }, room: number, limit: number): number {
    const records = this.#records;
    const batches: Batch[] = [];
    let left = room;
    for (let tier = this.#tierAfter(none); tier !== none; tier = this.#tierAfter(tier)) {
      const newest = records[tier * stride + newestAt]!;
      const each = records[tier * stride + eachAt]!;
      if (each > left) continue;
      let count = 0;
      let entry = newest;
      for (; each <= left && entry !== none; left -= each, count++) {
        packet.push(this.#messages[entry]!);
        if (records[tier * stride + recentAt] === entry) records[tier * stride + recentAt] = none;
        entry = records[entry * stride + nextAt]!;
      }
      records[tier * stride + newestAt] = entry;
      records[entry * stride + newerAt] = records[newest * stride + newerAt]!;
      batches.push({ tier, newest, count });
    }
    for (const batch of batches) this.#requeue(batch, limit);
    return left;
  }

  /** When all messages leave together they keep their order, so each tier moves up as it is. */
  #fillWithAll(packet: { push(message: Message): unknown }, room: number, limit: number): number {
    const records = this.#records;
    const left = room - this.bytes;
    for (let tier = this.#tierAfter(none); tier !== none; tier = this.#tierAfter(tier)) {
      const isLast = ++records[tier * stride + transmitsAt]! >= limit;
      for (let entry = records[tier * stride + newestAt]!, older = none; entry !== none; entry = older) {
        older = records[entry * stride + nextAt]!;
        packet.push(this.#messages[entry]!);
        if (isLast) this.#release(entry, tier);
      }
      if (isLast) records[tier * stride + newestAt] = records[tier * stride + recentAt] = none;
    }
    if (this.#onEviction !== null) this.#serial = 0;
    return left;
  }

  /** What is wrong with its order, if anything. */
  disorder(): string | null {
    const records = this.#records;
    let count = 0;
    for (let tier = records[nextAt] ?? none; tier !== none; tier = this.#next(tier)) {
      const length = records[tier * stride + eachAt]! - compound.perMessage;
      let above = Number.POSITIVE_INFINITY;
      for (let entry = records[tier * stride + newestAt]!; entry !== none; entry = this.#next(entry)) {
        if (this.#serialOf(entry) >= above || this.#messages[entry]?.bytes.length !== length)
          return `slot ${records[entry * stride + slotAt]} of its queue is out of order`;
        above = this.#serialOf(entry);
        count++;
      }
    }
    return count === this.size ? null : `its queue holds ${count} messages, and counts ${this.size}`;
  }

  #requeue({ tier, newest, count }: Batch, limit: number): void {
    const transmits = this.#records[tier * stride + transmitsAt]! + 1;
    const next = transmits < limit ? this.#tierFor(transmits, this.#records[tier * stride + eachAt]!, tier) : none;
    for (let entry = newest, left = count; left > 0; left--) {
      const older = this.#next(entry);
      if (next === none) this.#release(entry, tier);
      else this.#insert(entry, next);
      entry = older;
    }
  }

  #insert(entry: number, tier: number): void {
    const records = this.#records;
    const serial = records[entry * stride + serialAt]!;
    const newest = records[tier * stride + newestAt]!;
    const newer = this.#nextNewer(tier, serial);
    const link = newer === none ? tier * stride + newestAt : newer * stride + nextAt;
    const older = records[link]!;
    const backLink = (older || newest || entry) * stride + newerAt;
    records[link] = entry;
    records[entry * stride + nextAt] = older;
    records[entry * stride + newerAt] = records[backLink]!;
    records[backLink] = entry;
    records[entry * stride + tierAt] = tier;
    records[tier * stride + recentAt] = entry;
    if (older === none || records[older * stride + serialAt] !== serial) return;
    this.#remove(older);
    this.#onEviction?.();
  }

  /** The oldest entry of the tier with a higher serial number. */
  #nextNewer(tier: number, serial: number): number {
    const records = this.#records;
    const newest = records[tier * stride + newestAt]!;
    if (newest === none || this.#serialOf(newest) <= serial) return none;
    const oldest = records[newest * stride + newerAt]!;
    if (this.#serialOf(oldest) > serial) return oldest;
    const recent = records[tier * stride + recentAt]!;
    let entry = recent !== none && this.#serialOf(recent) > serial ? recent : newest;
    while (this.#serialOf(this.#next(entry)) > serial) entry = this.#next(entry);
    return entry;
  }

  #remove(entry: number): void {
    const records = this.#records;
    const tier = records[entry * stride + tierAt]!;
    const newest = records[tier * stride + newestAt]!;
    const newer = records[entry * stride + newerAt]!;
    const older = this.#next(entry);
    records[entry === newest ? tier * stride + newestAt : newer * stride + nextAt] = older;
    records[(older || newest) * stride + newerAt] = newer;
    if (records[tier * stride + recentAt] === entry) records[tier * stride + recentAt] = none;
    this.#release(entry, tier);
    if (this.size === 0 && this.#onEviction !== null) this.#serial = 0;
  }

  /** The next tier that is not empty. It frees the empty ones on the way. */
  #tierAfter(before: number): number {
    let tier = this.#next(before);
    while (tier !== none && this.#records[tier * stride + newestAt] === none) {
      this.#records[before * stride + nextAt] = this.#next(tier);
      this.#freeRecord(tier);
      tier = this.#next(before);
    }
    return tier;
  }

  /** Finds or adds a tier, which belongs somewhere after `from`. */
  #tierFor(transmits: number, each: number, from: number): number {
    const records = this.#records;
    let before = from;
    for (let tier = this.#next(before); tier !== none; before = tier, tier = this.#next(tier)) {
      const order = records[tier * stride + transmitsAt]! - transmits || each - records[tier * stride + eachAt]!;
      if (order === 0) return tier;
      if (order > 0) break;
    }
    return this.#addTier(transmits, each, before);
  }

  #addTier(transmits: number, each: number, before: number): number {
    const tier = this.#newRecord();
    const records = this.#records;
    records[tier * stride + nextAt] = this.#next(before);
    records[tier * stride + newestAt] = records[tier * stride + recentAt] = none;
    records[tier * stride + transmitsAt] = transmits;
    records[tier * stride + eachAt] = each;
    records[before * stride + nextAt] = tier;
    return tier;
  }

  #newRecord(): number {
    const record = this.#free;
    if (record !== none) {
      this.#free = this.#next(record);
      return record;
    }
    const count = this.#messages.push(null);
    if (count * stride > this.#records.length) this.#records = grown(this.#records, count * stride);
    return count - 1;
  }

  #release(entry: number, tier: number): void {
    this.size--;
    this.bytes -= this.#records[tier * stride + eachAt]!;
    this.#entries[this.#records[entry * stride + slotAt]!] = none;
    this.#messages[entry] = null;
    this.#freeRecord(entry);
  }

  #freeRecord(record: number): void {
    this.#records[record * stride + nextAt] = this.#free;
    this.#free = record;
  }

  #serialOf(entry: number): number {
    return this.#records[entry * stride + serialAt]!;
  }

  #next(record: number): number {
    return this.#records[record * stride + nextAt]!;
  }
}

function grown(numbers: Int32Array, least: number): Int32Array {
  const larger = new Int32Array(2 * least);
  larger.set(numbers);
  return larger;
}
