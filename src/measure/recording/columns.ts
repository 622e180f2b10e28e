import { unicodeEscapes } from "../../kernel/json.ts";

/**
 * Columns of whole numbers as bytes, to be compressed as one piece:
 *
 *     length of the header | header: JSON | column | column | …
 *     varint               | ASCII        | varints, each zigzag encoded
 *
 * The header names the columns with their lengths. A column holds its values, or their differences where that takes
 * less.
 */
export interface PackedColumns<Header> {
  readonly header: Header;
  readonly columns: Readonly<Record<string, Float64Array>>;
}

interface ColumnEntry {
  readonly name: string;
  /** The number of values in the column. */
  readonly length: number;
  readonly bytes: number;
  readonly isDelta: boolean;
}

/** Packs a header and its columns into bytes. Values must be integers between -2^52 and 2^52. */
export function packColumns(header: object, columns: Readonly<Record<string, ArrayLike<number>>>): Uint8Array {
  const packed = Object.entries(columns).map(([name, values]) => {
    const { plain, delta } = packedLengths(values);
    const isDelta = delta < plain;
    const bytes = Math.min(plain, delta);
    return { entry: { name, length: values.length, bytes, isDelta } satisfies ColumnEntry, values };
  });
  const text = asciiJson({ header, columns: packed.map(({ entry }) => entry) });
  const size = packed.reduce((sum, { entry }) => sum + entry.bytes, varintLength(text.length) + text.length);
  const bytes = new Uint8Array(size);
  let at = writeVarint(bytes, 0, text.length);
  for (let i = 0; i < text.length; i++) bytes[at++] = text.charCodeAt(i);
  for (const { entry, values } of packed) {
    let before = 0;
    for (let i = 0; i < values.length; i++) {
      const value = values[i] ?? 0;
      at = writeVarint(bytes, at, zigzag(entry.isDelta ? value - before : value));
      before = value;
    }
  }
  return bytes;
}

/**
 * The inverse of `packColumns`, which throws for malformed bytes. A column is unpacked when it is first read, since
 * there may be many, and most are needed later or never.
 */
export function unpackColumns<Header>(bytes: Uint8Array): PackedColumns<Header> {
  const prefix = readVarint(bytes, 0);
  let at = prefix.end;
  if (at + prefix.value > bytes.length) throw new RangeError("the header is longer than the bytes");
  let text = "";
  for (const end = at + prefix.value; at < end; at++) text += String.fromCharCode(bytes[at] ?? 0);
  const { header, columns } = JSON.parse(text) as { header: Header; columns: readonly ColumnEntry[] };
  const unpacked: Record<string, Float64Array> = {};
  for (const entry of columns) {
    const start = at;
    // A value takes at least one byte.
    if (!(entry.length >= 0 && entry.length <= entry.bytes && at + entry.bytes <= bytes.length)) {
      throw new RangeError(`the column ${entry.name} is longer than the bytes`);
    }
    let values: Float64Array | undefined;
    Object.defineProperty(unpacked, entry.name, {
      enumerable: true,
      get() {
        values ??= unpackColumn(bytes, start, entry);
        return values;
      },
    });
    at += entry.bytes;
  }
  return { header, columns: unpacked };
}

function unpackColumn(bytes: Uint8Array, start: number, { length, isDelta }: ColumnEntry): Float64Array {
  const values = new Float64Array(length);
  let before = 0;
  let at = start;
  for (let i = 0; i < length; i++) {
    let coded = bytes[at++] ?? 0;
    if (coded >= 0x80) {
      const read = readVarint(bytes, at - 1);
      coded = read.value;
      at = read.end;
    }
    const value = (coded % 2 === 0 ? coded / 2 : -(coded + 1) / 2) + (isDelta ? before : 0);
    values[i] = value;
    before = value;
  }
  return values;
}

function readVarint(bytes: Uint8Array, start: number): { readonly value: number; readonly end: number } {
  let value = 0;
  let factor = 1;
  for (let at = start; ; at++) {
    const byte = bytes[at] ?? 0;
    value += (byte & 0x7f) * factor;
    if (byte < 0x80) return { value, end: at + 1 };
    factor *= 128;
  }
}

/** Writes JSON in ASCII, so that each character is one byte. */
function asciiJson(value: unknown): string {
  return JSON.stringify(value).replace(/[^ -~]/g, unicodeEscapes);
}

/** The bytes that a column takes when stored as its values, and when stored as their differences. */
function packedLengths(values: ArrayLike<number>): { readonly plain: number; readonly delta: number } {
  let [plain, delta, before] = [0, 0, 0];
  for (let i = 0; i < values.length; i++) {
    const value = values[i] ?? 0;
    plain += varintLength(zigzag(value));
    delta += varintLength(zigzag(value - before));
    before = value;
  }
  return { plain, delta };
}

/** Maps small numbers of either sign to small unsigned ones: 0, -1, 1, -2 … become 0, 1, 2, 3 … */
function zigzag(value: number): number {
  return value >= 0 ? 2 * value : -2 * value - 1;
}

function varintLength(value: number): number {
  // Most values take one or two bytes, so they skip the loop.
  if (value < 0x4000) return value < 0x80 ? 1 : 2;
  let length = 3;
  for (let rest = value / 0x200000; rest >= 1; rest /= 128) length++;
  return length;
}

function writeVarint(bytes: Uint8Array, from: number, value: number): number {
  let at = from;
  let rest = value;
  for (; rest >= 0x80000000; rest = Math.floor(rest / 128)) bytes[at++] = 0x80 | (rest % 128);
  // The rest of the value fits into 32 bits, where shifts are faster than division.
  for (; rest >= 128; rest >>>= 7) bytes[at++] = 0x80 | (rest & 0x7f);
  bytes[at++] = rest;
  return at;
}
