// biome-ignore-all lint/style/noNonNullAssertion: indices are in range by construction, and this code runs for every byte sent.

/** After 256 literals come the codes for "clear" and for "end". */
const endCode = 257;
const firstWidth = 9;
const lastCode = 4095;
const lastWidth = 12;
/** More than there are codes, so that the rows do not all compete for the same sets of the cache. */
const rowLength = 4192;

/**
 * Computes how long bytes are after LZW as in GIF, with 8-bit literals, without producing the output: codes grow from 9
 * to 12 bits, and the dictionary starts over when it is full.
 */
export class LzwLength {
  /**
   * The code of each phrase, by its last byte and the code of the rest of it; 0 is none. Few of its entries are ever
   * touched, and none is searched for.
   */
  readonly #phrases = new Uint16Array(256 * rowLength);
  /** Where each code stands in `#phrases`, so that clearing takes no longer than filling did. */
  readonly #places = new Int32Array(lastCode + 1);
  #highest = endCode;
  /** The code of the phrase being read; -1 before the first byte. */
  #phrase = -1;
  /** How often the dictionary was full. */
  #restarts = 0;

  write(bytes: Uint8Array, length = bytes.length): void {
    const phrases = this.#phrases;
    const places = this.#places;
    let highest = this.#highest;
    let phrase = this.#phrase;
    let at = 0;
    if (phrase < 0 && length > 0) phrase = bytes[at++]!;
    for (; at < length; at++) {
      const byte = bytes[at]!;
      // Integer arithmetic spares V8 its checks for overflow.
      const place = (Math.imul(byte, rowLength) + phrase) | 0;
      const longer = phrases[place]!;
      if (longer !== 0) {
        phrase = longer;
        continue;
      }
      phrase = byte;
      phrases[place] = ++highest;
      places[highest] = place;
      if (highest < lastCode) continue;
      this.#restarts++;
      highest = this.#clear(highest);
    }
    this.#highest = highest;
    this.#phrase = phrase;
  }

  /** The length of all that was written since the last call, which must not be nothing. */
  finish(): number {
    // The last phrase takes a code too. "Clear" begins the output and follows each full dictionary, and "end" closes
    // it.
    const highest = this.#highest + 1;
    const end = highest === lastCode ? lastWidth + firstWidth : 32 - Math.clz32(highest);
    const bits = firstWidth + this.#restarts * (bitsUpTo(lastCode) + lastWidth) + bitsUpTo(highest) + end;
    this.#highest = this.#clear(this.#highest);
    this.#phrase = -1;
    this.#restarts = 0;
    return Math.ceil(bits / 8);
  }

  /** Returns the highest code of the empty dictionary. */
  #clear(highest: number): number {
    const phrases = this.#phrases;
    const places = this.#places;
    for (let code = highest; code > endCode; code--) phrases[places[code]!] = 0;
    return endCode;
  }
}

/** One code is written for each that is given out, as wide as the highest before it. */
function bitsUpTo(highest: number): number {
  let bits = firstWidth * (highest - endCode);
  for (let wider = 1 << firstWidth; wider < highest; wider *= 2) bits += highest - wider;
  return bits;
}
