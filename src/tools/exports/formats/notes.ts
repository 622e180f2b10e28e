import type { Time } from "../../../kernel/time.ts";

/** Notes that fill a piece of memory, up to `words`. */
export interface NotePage {
  readonly memory: ArrayBuffer;
  readonly words: number;
}

/** Bytes of a page, unless one note needs more. */
export const pageSize = 256 * 1024;

const two32 = 0x1_0000_0000;

/**
 * What an exporter writes down while the run goes on: words of 32 bits, and bytes. It costs the run little, and all
 * else that a file needs can be done by another thread, which gets the notes page by page. What belongs together begins
 * with `begin`, and is never on two pages.
 */
export class Notes {
  readonly #turn: (page: NotePage) => ArrayBuffer;
  #words = new Uint32Array(0);
  #at = 0;

  /** `turn` takes a page that is full, and returns memory for the next one, whatever is in it. */
  constructor(turn: (page: NotePage) => ArrayBuffer) {
    this.#turn = turn;
  }

  /** Begins a note of so many words, and so many bytes after them. */
  begin(words: number, bytes = 0): void {
    const length = words + wordsOf(bytes);
    if (this.#at + length > this.#words.length) this.#next(length);
  }

  /** Appends an unsigned 32-bit integer. */
  word(value: number): void {
    this.#words[this.#at++] = value;
  }

  /** Takes two words. */
  time(time: Time): void {
    this.word(Math.floor(time / two32));
    this.word(time % two32);
  }

  /** Room for so many bytes, to be filled at once. */
  bytes(length: number): Uint8Array<ArrayBuffer> {
    const room = new Uint8Array(this.#words.buffer, 4 * this.#at, length);
    this.#at += wordsOf(length);
    return room;
  }

  /** Passes on what is left. */
  finish(): void {
    if (this.#at > 0) this.#turn({ memory: this.#words.buffer, words: this.#at });
    this.#words = new Uint32Array(0);
    this.#at = 0;
  }

  #next(words: number): void {
    const memory =
      this.#at === 0 ? new ArrayBuffer(pageSize) : this.#turn({ memory: this.#words.buffer, words: this.#at });
    this.#words = new Uint32Array(4 * words <= memory.byteLength ? memory : new ArrayBuffer(4 * words));
    this.#at = 0;
  }
}

/** Reads notes in the order in which they were written. */
export class NoteReader {
  readonly #words: Uint32Array;
  readonly #bytes: Buffer;
  readonly #end: number;
  #at = 0;

  constructor({ memory, words }: NotePage) {
    this.#words = new Uint32Array(memory);
    this.#bytes = Buffer.from(memory);
    this.#end = words;
  }

  get isAtEnd(): boolean {
    return this.#at >= this.#end;
  }

  word(): number {
    return this.#words[this.#at++] ?? 0;
  }

  time(): Time {
    return this.word() * two32 + this.word();
  }

  /** Valid until the page is used again. */
  bytes(length: number): Buffer {
    const from = 4 * this.#at;
    this.#at += wordsOf(length);
    return this.#bytes.subarray(from, from + length);
  }
}

function wordsOf(bytes: number): number {
  return (bytes + 3) >>> 2;
}
