import { NumberLog } from "../stats/number-log.ts";

const batchSize = 8192;

/** The traffic of each pair of nodes, indexed by the pair's number in `pairs`. */
interface PairSums {
  readonly pairs: PairIndex;
  readonly messages: NumberLog;
  /** The bytes that each pair has sent since the last `clearBytes`. */
  readonly bytes: NumberLog;
  /** The pairs that have sent any bytes since the last `clearBytes`. */
  readonly active: NumberLog;
}

/**
 * Counts what each node sends to each other. Messages are added up in batches, since between two single ones the
 * simulation pushes the sums out of the cache.
 */
export class PairTraffic {
  readonly #sums: PairSums;
  /** The messages that have yet to be added up, each as its sender, its receiver and its bytes. */
  readonly #batch = new NumberLog();

  constructor(nodes: number) {
    this.#sums = {
      pairs: new PairIndex(nodes),
      messages: new NumberLog(),
      bytes: new NumberLog(),
      active: new NumberLog(),
    };
  }

  add(from: number, to: number, bytes: number): void {
    const batch = this.#batch;
    batch.push(from);
    batch.push(to);
    batch.push(bytes);
    if (batch.length === 3 * batchSize) this.sums();
  }

  sums(): PairSums {
    const { pairs, messages, bytes, active } = this.#sums;
    const batch = this.#batch;
    for (let at = 0; at < batch.length; at += 3) {
      const pair = pairs.of(batch.at(at), batch.at(at + 1));
      if (pair === bytes.length) {
        bytes.push(0);
        messages.push(0);
      }
      if (bytes.at(pair) === 0) active.push(pair);
      bytes.set(pair, bytes.at(pair) + batch.at(at + 2));
      messages.set(pair, messages.at(pair) + 1);
    }
    batch.length = 0;
    return this.#sums;
  }

  clearBytes(): void {
    const { bytes, active } = this.sums();
    for (const pair of active.values()) bytes.set(pair, 0);
    active.length = 0;
  }
}

/**
 * Numbers directed pairs of nodes from 0, in the order in which they first send something. Every message needs a
 * look-up, so this is a hash table in a typed array: a Map takes three times as long.
 */
export class PairIndex {
  readonly from = new NumberLog();
  readonly to = new NumberLog();
  readonly #nodes: number;
  /** The slots of the table, each of two cells: the pair's key, or 0 if the slot is empty, and the pair's number. */
  #slots = new Float64Array(2 * 1024);
  /** The number of bits by which a 32-bit hash is shifted to give a slot. */
  #shift = 22;

  constructor(nodes: number) {
    this.#nodes = nodes;
  }

  of(from: number, to: number): number {
    const key = from * (this.#nodes + 1) + to;
    const slot = this.#slotOf(key);
    if (this.#slots[slot] === key) return this.#slots[slot + 1] ?? 0;
    return this.#add(key, slot, from, to);
  }

  /** The pair's slot, or the empty one where it belongs. */
  #slotOf(key: number): number {
    const slots = this.#slots;
    let slot = 2 * (Math.imul(key, golden) >>> this.#shift);
    while (slots[slot] !== key && slots[slot] !== 0) slot = slot + 2 === slots.length ? 0 : slot + 2;
    return slot;
  }

  #add(key: number, slot: number, from: number, to: number): number {
    const pair = this.from.length;
    this.#slots[slot] = key;
    this.#slots[slot + 1] = pair;
    this.from.push(from);
    this.to.push(to);
    // Half of the slots stay empty, so that pairs are found at once.
    if (4 * this.from.length > this.#slots.length) this.#grow();
    return pair;
  }

  #grow(): void {
    const before = this.#slots;
    this.#slots = new Float64Array(2 * before.length);
    this.#shift--;
    for (let at = 0; at < before.length; at += 2) {
      const key = before[at] ?? 0;
      if (key === 0) continue;
      const slot = this.#slotOf(key);
      this.#slots[slot] = key;
      this.#slots[slot + 1] = before[at + 1] ?? 0;
    }
  }
}

/** 2^32 divided by the golden ratio spreads consecutive keys evenly (Knuth, The Art of Computer Programming, 6.4). */
const golden = 0x9e3779b1;
