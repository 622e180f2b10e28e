// biome-ignore-all lint/style/noNonNullAssertion: indices are in range by construction, and this code runs for every event or message.

/**
 * A list of 32-bit integers that is filled again and again. Unlike an array, it keeps its memory when it is emptied.
 *
 * Rules: S5, S6, S8 (what they collect for a message).
 */
export class IntList {
  /** May be lowered. */
  length = 0;
  #items = new Int32Array(16);

  at(place: number): number {
    return this.#items[place]!;
  }

  set(place: number, item: number): void {
    this.#items[place] = item;
  }

  push(item: number): void {
    if (this.length === this.#items.length) this.#grow();
    this.#items[this.length++] = item;
  }

  /** Not a copy. */
  values(): Int32Array {
    return this.#items.subarray(0, this.length);
  }

  #grow(): void {
    const items = new Int32Array(2 * this.length);
    items.set(this.#items);
    this.#items = items;
  }
}
