import { NumberLog } from "../stats/number-log.ts";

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
  /** How far a hash of 32 bits is shifted to give a slot. */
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
