// biome-ignore-all lint/style/noNonNullAssertion: indices are in range by construction, and this code runs for every event or message.
import { Slabs } from "../../kernel/slabs.ts";
import type { Time } from "../../kernel/time.ts";

const slabs = new Slabs<Float64Array>(Float64Array);
const noCells = new Float64Array(0);

/**
 * Numbers of bytes that are due at some time, first in, first out. A ring of records, which doubles when it is full:
 *
 *     | offset | type | meaning      | unit  |
 *     | 0      | f64  | when         | ns    |
 *     | 1      | f64  | how much     | bytes |
 */
export class TimedBytes {
  #cells: Float64Array = noCells;
  #start = 0;
  /** 0 or a power of two. */
  #capacity = 0;
  #first = 0;
  #size = 0;

  get isEmpty(): boolean {
    return this.#size === 0;
  }

  /** When the first is due; Infinity if there is none. */
  get nextTime(): Time {
    return this.#size === 0 ? Number.POSITIVE_INFINITY : this.#cells[this.#placeOf(0)]!;
  }

  push(time: Time, bytes: number): void {
    if (this.#size === this.#capacity) this.#grow();
    const place = this.#placeOf(this.#size++);
    this.#cells[place] = time;
    this.#cells[place + 1] = bytes;
  }

  /** Removes the first, which must exist, and returns its bytes. */
  shift(): number {
    const bytes = this.#cells[this.#placeOf(0) + 1]!;
    this.#first = --this.#size === 0 ? 0 : (this.#first + 1) & (this.#capacity - 1);
    return bytes;
  }

  #placeOf(position: number): number {
    return this.#start + 2 * ((this.#first + position) & (this.#capacity - 1));
  }

  #grow(): void {
    const capacity = Math.max(2, 2 * this.#capacity);
    const start = slabs.take(2 * capacity);
    const cells = slabs.current;
    for (let at = 0; at < 2 * this.#size; at++) cells[start + at] = this.#cells[this.#placeOf(at >> 1) + (at & 1)]!;
    this.#cells = cells;
    this.#start = start;
    this.#capacity = capacity;
    this.#first = 0;
  }
}
