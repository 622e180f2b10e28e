import protobuf from "protobufjs/light.js";
import { epoch, nanosecondsSince1970, never, type Stamp } from "../stamp.ts";
import { integerTag, lengthTag, utf8Length } from "./varint.ts";

const two28 = 1 << 28;
const epochLow = Number(epoch % BigInt(two28));
const epochMiddle = Number((epoch >> 28n) % BigInt(two28));
const epochHigh = Number(epoch >> 56n);

/**
 * Writes protobuf fields one after the other into `bytes`, which have the length of the message. Fields have numbers
 * below 16, so tags take a byte.
 *
 * Rules: A.1, A.4.
 */
export class FieldWriter {
  readonly #bytes: Uint8Array;
  #at = 0;

  constructor(bytes: Uint8Array) {
    this.#bytes = bytes;
  }

  /** Lets the next field begin there, over what was written before. */
  moveTo(position: number): void {
    this.#at = position;
  }

  /** Throws if the message has another length. */
  finish(): Uint8Array {
    if (this.#at !== this.#bytes.length) throw new Error(`${this.#at} bytes in a message of ${this.#bytes.length}`);
    return this.#bytes;
  }

  /** An int32 or uint32, omitted when it is 0. */
  integer(field: number, value: number): void {
    if (value !== 0) this.present(field, value);
  }

  /** Writes an int32 or uint32, even when it is 0. */
  present(field: number, value: number): void {
    this.#bytes[this.#at++] = integerTag(field);
    if (value < 0) this.#int64(BigInt(value));
    else this.#varint(value);
  }

  /** An int64 of nanoseconds since 1970. */
  stamp(field: number, stamp: Stamp): void {
    this.#bytes[this.#at++] = integerTag(field);
    if (Number.isSafeInteger(stamp)) this.#nearEpoch(stamp as number);
    else if (stamp === never) this.#int64Max();
    else this.#int64(nanosecondsSince1970(stamp));
  }

  /** `length`: its bytes as UTF-8. */
  text(field: number, text: string, length = utf8Length(text)): void {
    this.message(field, length);
    this.#at += protobuf.util.utf8.write(text, this.#bytes, this.#at);
  }

  bytes(field: number, bytes: Uint8Array): void {
    this.message(field, bytes.length);
    this.copy(bytes);
  }

  /** Whole fields, written before. */
  copy(fields: Uint8Array): void {
    this.#bytes.set(fields, this.#at);
    this.#at += fields.length;
  }

  /** The head of a message of so many bytes, whose fields follow. */
  message(field: number, length: number): void {
    this.#bytes[this.#at++] = lengthTag(field);
    this.#varint(length);
  }

  /** Below 2^32. */
  #varint(value: number): void {
    let rest = value;
    for (; rest > 0x7f; rest >>>= 7) this.#bytes[this.#at++] = (rest & 0x7f) | 0x80;
    this.#bytes[this.#at++] = rest;
  }

  #int64(value: bigint): void {
    let rest = BigInt.asUintN(64, value);
    for (; rest > 0x7fn; rest >>= 7n) this.#bytes[this.#at++] = Number(rest & 0x7fn) | 0x80;
    this.#bytes[this.#at++] = Number(rest);
  }

  #int64Max(): void {
    this.#fourSevens(two28 - 1);
    this.#fourSevens(two28 - 1);
    this.#bytes[this.#at++] = 0x7f;
  }

  /**
   * Nearly all stamps are numbers. They take nine bytes: two times four of seven bits, and one, which is the same for
   * 104 days around the epoch.
   */
  #nearEpoch(stamp: number): void {
    const stampMiddle = Math.floor(stamp / two28);
    const low = epochLow + (stamp - stampMiddle * two28);
    this.#fourSevens(low % two28);
    this.#fourSevens(epochMiddle + stampMiddle + (low >= two28 ? 1 : 0));
    this.#bytes[this.#at++] = epochHigh;
  }

  #fourSevens(value: number): void {
    const bytes = this.#bytes;
    const at = this.#at;
    bytes[at] = (value & 0x7f) | 0x80;
    bytes[at + 1] = ((value >> 7) & 0x7f) | 0x80;
    bytes[at + 2] = ((value >> 14) & 0x7f) | 0x80;
    bytes[at + 3] = (value >> 21) | 0x80;
    this.#at = at + 4;
  }
}
