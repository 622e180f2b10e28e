// biome-ignore-all lint/style/noNonNullAssertion: indices are in range by construction, and this code runs for every event or message.
import type { Stamp } from "../../stamp.ts";

/** Names a record. It is a multiple of `lineWords`, and never 0. */
export type Handle<Kind extends string> = number & { readonly kind: Kind };

/** Words of 32 bits in a cache line. */
export const lineWords = 16;

/**
 * Records of any length in one typed array, with a free list for each size. The record that was freed last is reused
 * first, since it is still in the cache.
 *
 * A field is named by its offset in words. A stamp or a double takes two words, from an even offset on. For a bigint
 * stamp the field holds NaN, and a side table has the value.
 *
 * Rules: A.1 (how its data are kept in memory).
 */
export class Arena<Id extends number> {
  #size = 0;
  #words = new Int32Array(0);
  #doubles = new Float64Array(0);
  #end = lineWords;
  /** By size class: the offset of the first free block, whose first word has that of the next; 0 for none. */
  readonly #free = new Int32Array(64);
  readonly #largeStamps = new Map<number, bigint>();
  readonly #reserve: (bytes: number) => void;

  /** `reserve` is called with the additional bytes before the arena grows. If it throws, the arena stays as it was. */
  constructor(reserve: (bytes: number) => void = () => {}) {
    this.#reserve = reserve;
  }

  /** How many records are in use. */
  get size(): number {
    return this.#size;
  }

  /**
   * A record of at least one word. It holds whatever was there before. Throws an `ArenaFullError` if there is no room.
   */
  allocate(words: number): Id {
    const sizeClass = classOf(words);
    let offset = this.#free[sizeClass]!;
    if (offset === 0) offset = this.#extend(blockLength(words));
    else this.#free[sizeClass] = this.#words[offset]!;
    this.#size++;
    return offset as Id;
  }

  /** `words`: as it was allocated. */
  free(id: Id, words: number): void {
    const sizeClass = classOf(words);
    this.#words[id] = this.#free[sizeClass]!;
    this.#free[sizeClass] = id;
    this.#size--;
  }

  /** A small number that no other record in use has, for arrays beside the arena. */
  indexOf(id: Id): number {
    return id >> 4;
  }

  int(id: Id, field: number): number {
    return this.#words[id + field]!;
  }

  setInt(id: Id, field: number, value: number): void {
    this.#words[id + field] = value;
  }

  double(id: Id, field: number): number {
    return this.#doubles[(id + field) >> 1]!;
  }

  setDouble(id: Id, field: number, value: number): void {
    this.#doubles[(id + field) >> 1] = value;
  }

  stamp(id: Id, field: number): Stamp {
    const stamp = this.double(id, field);
    return Number.isNaN(stamp) ? this.#largeStamp(id, field) : stamp;
  }

  setStamp(id: Id, field: number, stamp: Stamp): void {
    if (typeof stamp === "number") this.setDouble(id, field, stamp);
    else this.#setLargeStamp(id, field, stamp);
  }

  #largeStamp(id: Id, field: number): bigint {
    return this.#largeStamps.get(this.indexOf(id) * lineWords + field)!;
  }

  #setLargeStamp(id: Id, field: number, stamp: bigint): void {
    this.setDouble(id, field, Number.NaN);
    this.#largeStamps.set(this.indexOf(id) * lineWords + field, stamp);
  }

  #extend(words: number): number {
    const offset = this.#end;
    if (offset + words > this.#words.length) this.#grow(offset + words);
    this.#end += words;
    return offset;
  }

  #grow(least: number): void {
    if (least > maxWords) throw new ArenaFullError("the records of the nodes need more than 8 GiB");
    const length = Math.min(2 * least, maxWords);
    this.#reserve(4 * (length - this.#words.length));
    const buffer = new ArrayBuffer(padding + 4 * length);
    const longer = new Int32Array(buffer, padding);
    longer.set(this.#words);
    this.#words = longer;
    this.#doubles = new Float64Array(buffer, padding);
  }
}

/** An arena has reached the largest size that its handles can address. */
export class ArenaFullError extends RangeError {
  override readonly name = "ArenaFullError";
}

export type CreateArena = <Id extends number>() => Arena<Id>;

/** Handles are stored in words themselves. */
const maxWords = 0x7fff_fff0;
/** Large buffers of glibc begin 16 bytes into a page. After so many more, records begin with a cache line. */
const padding = 48;

/** Blocks have 1, 2, 3, 4, 6, 8, 12, 16 … lines. */
function classOf(words: number): number {
  const lastLine = (words - 1) >> 4;
  if (lastLine < 4) return lastLine;
  const shift = 30 - Math.clz32(lastLine);
  return 2 * shift + (lastLine >> shift);
}

/** How many words a record of this length takes up. */
export function blockLength(words: number): number {
  const sizeClass = classOf(words);
  return lineWords * (sizeClass < 4 ? sizeClass + 1 : (3 + (sizeClass & 1)) << ((sizeClass >> 1) - 1));
}
