// biome-ignore-all lint/style/noNonNullAssertion: indices are in range by construction.

/** A longer block is split, which bounds what an insertion has to move. */
const longestBlock = 512;

/** A set of keys in the order of `Array.sort`, for reading a prefix without a scan. */
export class SortedKeys {
  /** In order, and none is empty. */
  readonly #blocks: string[][] = [];

  constructor(keys: Iterable<string> = []) {
    for (const key of keys) this.add(key);
  }

  add(key: string): void {
    const at = this.#blockOf(key);
    this.#blocks[at] ??= [];
    const block = this.#blocks[at];
    const place = placeOf(key, block);
    if (block[place] !== key) block.splice(place, 0, key);
    if (block.length > longestBlock) this.#blocks.splice(at + 1, 0, block.splice(longestBlock / 2));
  }

  delete(key: string): void {
    const at = this.#blockOf(key);
    const block = this.#blocks[at] ?? [];
    const place = placeOf(key, block);
    if (block[place] === key) block.splice(place, 1);
    if (block.length === 0) this.#blocks.splice(at, 1);
  }

  withPrefix(prefix: string): string[] {
    const found: string[] = [];
    for (let at = this.#blockOf(prefix); at < this.#blocks.length; at++) {
      const block = this.#blocks[at]!;
      for (let place = placeOf(prefix, block); place < block.length; place++) {
        if (!block[place]!.startsWith(prefix)) return found;
        found.push(block[place]!);
      }
    }
    return found;
  }

  #blockOf(key: string): number {
    return bisect(this.#blocks.length - 1, (at) => this.#blocks[at]!.at(-1)! < key);
  }
}

function placeOf(key: string, block: readonly string[]): number {
  return bisect(block.length, (place) => block[place]! < key);
}

/** The first index from 0 to `end` that is not too low. */
function bisect(end: number, isTooLow: (index: number) => boolean): number {
  let [low, high] = [0, end];
  while (low < high) {
    const middle = (low + high) >> 1;
    if (isTooLow(middle)) low = middle + 1;
    else high = middle;
  }
  return low;
}
