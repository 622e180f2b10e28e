// biome-ignore-all lint/style/noNonNullAssertion: indices are in range by construction, and this code runs for every byte sent.

/** After 256 literals come the codes for "clear" and for "end". */
const endCode = 257;
const firstWidth = 9;
const lastCode = 4095;
const hashBits = 13;

/**
 * Computes how long bytes are after LZW as in GIF, with 8-bit literals, without producing the output: codes grow from 9 to 12 bits, and the dictionary
 * starts over when it is full.
 */
export class LzwLength {
  /** A hash table, small enough to stay in the cache. An entry has a phrase's last byte, the code of the rest of it, and its own code; 0 is none. */
  readonly #phrases = new Int32Array(1 << hashBits);
  /** Where each code stands in `#phrases`, so that clearing takes no longer than filling did. */
  readonly #places = new Uint16Array(lastCode + 1);
  #highest = endCode;
  /** The code of the phrase being read; -1 before the first byte. */
  #phrase = -1;
  /** The output begins with "clear". */
  #bits = firstWidth;

  write(bytes: Uint8Array, length = bytes.length): void {
    const phrases = this.#phrases;
    let phrase = this.#phrase;
    let at = 0;
    if (phrase < 0 && length > 0) phrase = bytes[at++]!;
    for (; at < length; at++) {
      const byte = bytes[at]!;
      const key = (byte << 12) | phrase;
      let place = Math.imul(key, 0x9e3779b1) >>> (32 - hashBits);
      let entry = phrases[place]!;
      while (entry !== 0 && entry >>> 12 !== key) {
        place = (place + 1) & ((1 << hashBits) - 1);
        entry = phrases[place]!;
      }
      if (entry === 0) this.#emit(place, key);
      phrase = entry === 0 ? byte : entry & lastCode;
    }
    this.#phrase = phrase;
  }

  /** The length of all that was written since the last call. */
  finish(): number {
    if (this.#phrase >= 0) this.#emit(0, 0);
    const bits = this.#bits + widthOf(this.#highest);
    this.#clear();
    this.#phrase = -1;
    this.#bits = firstWidth;
    return Math.ceil(bits / 8);
  }

  /** Counts one code, and gives the next free one to the phrase at `place`. */
  #emit(place: number, key: number): void {
    this.#bits += widthOf(this.#highest);
    const code = ++this.#highest;
    this.#phrases[place] = (key << 12) | code;
    this.#places[code] = place;
    if (code < lastCode) return;
    this.#bits += widthOf(code);
    this.#clear();
  }

  #clear(): void {
    for (let code = this.#highest; code > endCode; code--) this.#phrases[this.#places[code]!] = 0;
    this.#highest = endCode;
  }
}

function widthOf(highest: number): number {
  return 32 - Math.clz32(highest);
}
