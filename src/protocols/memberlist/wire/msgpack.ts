import { Slabs } from "../../../kernel/slabs.ts";

/**
 * Writes MessagePack in its first version, as the library does: strings and bytes are one type, which has no 8-bit
 * length.
 */
export class MessagePackWriter {
  #buffer = new Uint8Array(1024);
  #length = 0;
  /** A buffer of its own for each message would be slow to allocate, and far from the others in memory. */
  readonly #slabs = new Slabs<Uint8Array>(Uint8Array);

  /** What was written; the writer is empty again. */
  take(): Uint8Array {
    const start = this.#slabs.take(this.#length);
    const bytes = this.#slabs.current.subarray(start, start + this.#length);
    for (let at = 0; at < bytes.length; at++) bytes[at] = this.#buffer[at] ?? 0;
    this.#length = 0;
    return bytes;
  }

  byte(value: number): this {
    this.#reserve(1);
    this.#buffer[this.#length++] = value;
    return this;
  }

  append(bytes: Uint8Array): this {
    this.#reserve(bytes.length);
    this.#buffer.set(bytes, this.#length);
    this.#length += bytes.length;
    return this;
  }

  uint16(value: number): this {
    return this.byte(value >>> 8).byte(value);
  }

  map(entries: number): this {
    return entries < 16 ? this.byte(0x80 + entries) : this.#wide(0xde, entries);
  }

  array(elements: number): this {
    return elements < 16 ? this.byte(0x90 + elements) : this.#wide(0xdc, elements);
  }

  /** Each character is one byte. */
  text(text: string): this {
    this.#rawHeader(text.length).#reserve(text.length);
    for (let at = 0; at < text.length; at++) this.#buffer[this.#length++] = text.charCodeAt(at);
    return this;
  }

  raw(bytes: Uint8Array | null): this {
    return bytes === null ? this.byte(0xc0) : this.#rawHeader(bytes.length).append(bytes);
  }

  unsigned(value: number): this {
    if (value < 128) return this.byte(value);
    return value < 256 ? this.byte(0xcc).byte(value) : this.#wide(0xcd, value);
  }

  boolean(value: boolean): this {
    return this.byte(value ? 0xc3 : 0xc2);
  }

  #rawHeader(length: number): this {
    return length < 32 ? this.byte(0xa0 + length) : this.#wide(0xda, length);
  }

  /** The tag of a 32-bit form follows that of its 16-bit form. */
  #wide(tag: number, value: number): this {
    if (value < 65_536) return this.byte(tag).uint16(value);
    return this.byte(tag + 1)
      .uint16(value >>> 16)
      .uint16(value);
  }

  #reserve(bytes: number): void {
    if (this.#length + bytes <= this.#buffer.length) return;
    const larger = new Uint8Array(2 * (this.#length + bytes));
    larger.set(this.#buffer);
    this.#buffer = larger;
  }
}

/** The length of a string or of bytes with their header. */
export function rawLength(length: number): number {
  if (length < 32) return length + 1;
  return length + (length < 65_536 ? 3 : 5);
}
