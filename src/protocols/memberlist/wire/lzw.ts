// biome-ignore-all lint/style/noNonNullAssertion: indices are in range by construction, and this code runs for every byte sent.

/** After 256 literals come the codes for "clear" and for "end". */
const endCode = 257;
const firstWidth = 9;
const lastCode = 4095;

/**
 * Computes how long bytes are after LZW as in GIF, with 8-bit literals, without producing the output: codes grow from 9 to 12 bits, and the dictionary
 * starts over when it is full.
 */
export class LzwLength {
  /** The code of a phrase, by the code of all but its last byte, and that byte; 0 for none. */
  readonly #phrases = new Uint16Array((lastCode + 1) * 256);
  /** Where each code stands in `#phrases`, so that clearing takes no longer than filling did. */
  readonly #places = new Int32Array(lastCode + 1);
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
      const place = (byte << 12) | phrase;
      phrase = phrases[place]!;
      if (phrase !== 0) continue;
      this.#emit(place);
      phrase = byte;
    }
    this.#phrase = phrase;
  }

  /** The length of all that was written since the last call. */
  finish(): number {
    if (this.#phrase >= 0) this.#emit(0);
    const bits = this.#bits + widthOf(this.#highest);
    this.#clear();
    this.#phrase = -1;
    this.#bits = firstWidth;
    return Math.ceil(bits / 8);
  }

  /** Counts one code, and gives the next free one to the phrase at `place`. */
  #emit(place: number): void {
    this.#bits += widthOf(this.#highest);
    const code = ++this.#highest;
    this.#phrases[place] = code;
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
