/** Elements of a slab, unless a record needs more. */
const slabLength = 2048;

/**
 * Hands out records of numbers in shared typed arrays. V8 boxes a time that is a field of an object, and a small typed
 * array has a large overhead. A record avoids both.
 *
 *     this.#at = slabs.take(3);
 *     this.#cells = slabs.current;
 *
 * A record is never freed or given out again: the garbage collector takes a slab when all its owners are gone.
 */
export class Slabs<Cells extends Float64Array | Int32Array | Uint8Array> {
  /** Holds the record that was taken last. */
  current: Cells;
  readonly #type: new (
    length: number,
  ) => Cells;
  #used = 0;

  constructor(type: new (length: number) => Cells) {
    this.#type = type;
    this.current = new type(0);
  }

  /** Returns where in `current` a new record of `length` zeros begins. */
  take(length: number): number {
    if (this.#used + length > this.current.length) {
      this.current = new this.#type(Math.max(slabLength, length));
      this.#used = 0;
    }
    this.#used += length;
    return this.#used - length;
  }
}
