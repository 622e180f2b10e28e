import protobuf from "protobufjs/light.js";
import type { ValueCodec } from "./interface.ts";
import { isWellFormed, quoted } from "./keys.ts";

/** A message type of protobufjs: a reflected `Type`, or a class of generated code. */
export interface ProtobufType<Read, Written> {
  encode(message: Written): { finish(): Uint8Array };
  decode(bytes: Uint8Array): Read;
  verify?(message: never): string | null;
}

/**
 * A codec for the messages of a protobufjs type. Encoding throws a `TypeError` for a message that the type's `verify`
 * refuses, or that would not be read back as it is: one with an unknown field, a number out of range or half of a
 * surrogate pair. A `float` is rounded to 32 bits.
 *
 * @example
 * node.addInfo("load:1", { requests: 300 }, { codec: protobufCodec(root.lookupType("Load")) });
 */
export function protobufCodec<Read, Written = Read>(type: ProtobufType<Read, Written>): ValueCodec<Read, Written> {
  return {
    encode(message) {
      const problem = type.verify?.(message as never) ?? null;
      if (problem !== null) throw new TypeError(`not a valid message: ${problem}`);
      const bytes = type.encode(message).finish();
      // A hand-written adapter may convert values on purpose.
      if (typeof type === "function" || "fields" in type) checkRoundTrip(message, () => type.decode(bytes));
      return bytes;
    },
    decode: (bytes) => type.decode(bytes),
  };
}

/** Generated classes have no schema to check against, so the message is compared with what a reader would get. */
function checkRoundTrip(message: unknown, decode: () => unknown): void {
  let read: unknown;
  try {
    read = decode();
  } catch (cause) {
    // The usual cause is a broken string, whose place this finds.
    compare(message, message, "");
    refuse("", (cause as Error).message);
  }
  compare(message, read, "");
}

type Fields = Readonly<Record<string, unknown>>;

/** `keyType` is that of a map field, where it is known. */
function compare(written: unknown, read: unknown, path: string, keyType?: string): void {
  if (written === undefined || written === null || typeof written === "function") return;
  if (read === undefined) refuse(path, "unknown field");
  const value = written instanceof String ? String(written) : written;
  if (typeof value === "string" && !isWellFormed(value)) refuse(path, "half of a surrogate pair");
  if (typeof value !== "object" || typeof read !== "object" || read === null || isLong(read)) {
    if (!isSameScalar(value, read)) refuse(path, `${quoted(value)} would be read as ${quoted(read)}`);
  } else if (Array.isArray(read) || read instanceof Uint8Array) {
    if (value instanceof Uint8Array && read.length === value.length) return;
    const items = Array.from(value as ArrayLike<unknown>);
    if (items.length !== read.length) refuse(path, `${read.length} of ${items.length} items would be read`);
    for (const [index, item] of items.entries()) compare(item, read[index], `${path}[${index}]`);
  } else if (hasHiddenContent(value)) {
    refuse(path, `expected a plain object, found a ${value.constructor.name}`);
  } else if (Object.getPrototypeOf(read) === Object.prototype) {
    compareEntries(value as Fields, read as Fields, path, keyType);
  } else {
    compareFields(value as Fields, read as Fields, path);
  }
}

/** Whether an object has content that is in none of its properties, so that it would be encoded as empty. */
function hasHiddenContent(value: object): boolean {
  if (value instanceof Map || value instanceof Set) return value.size > 0;
  const isBuiltIn = !Array.isArray(value) && Object.prototype.toString.call(value) !== "[object Object]";
  return isBuiltIn && Object.keys(value).length === 0;
}

function compareFields(written: Fields, read: Fields, path: string): void {
  const names = new Set(Object.keys(written));
  // The encoder skips inherited properties, such as the getters of a class.
  for (const name in read) names.add(name);
  const { $type } = read as { $type?: { fields?: Record<string, { keyType?: string }> } };
  for (const name of names) {
    if (name === "$type" || name === "$unknowns") continue;
    compare(written[name], read[name], path === "" ? name : `${path}.${name}`, $type?.fields?.[name]?.keyType);
  }
}

function compareEntries(written: Fields, read: Fields, path: string, keyType?: string): void {
  for (const [key, value] of Object.entries(written)) {
    if (!isWellFormed(key)) refuse(path, "a key has half of a surrogate pair");
    const found = Object.hasOwn(read, key) ? key : otherSpellings(key, keyType).find((one) => Object.hasOwn(read, one));
    if (found === undefined) refuse(path, `the key ${quoted(key)} is out of range`);
    compare(value, read[found], path === "" ? key : `${path}.${key}`);
  }
}

/** The decoder spells a map's boolean keys as words, and its 64-bit keys as eight bytes. */
function otherSpellings(key: string, keyType: string | undefined): string[] {
  if (!/^-?\d+$/.test(key)) return [];
  const number = BigInt(key);
  const isUnsigned = keyType === undefined ? number > 0n : /^(?:uint|fixed)/.test(keyType);
  if (in64Bits(number, isUnsigned) !== number) return [];
  const bytes = Array.from({ length: 8 }, (_, at) => Number((number >> BigInt(8 * at)) & 255n));
  return [["false", "true"][Number(number)] ?? String(number), String.fromCharCode(...bytes)];
}

function isSameScalar(written: unknown, read: unknown): boolean {
  if (written === read || Object.is(written, read)) return true;
  if (typeof written === "number" && typeof read === "number")
    return Number.isFinite(read) && Math.fround(written) === read;
  if (typeof written === "string" && (read instanceof Uint8Array || Array.isArray(read))) {
    const canonical = (base64: string) => base64.replaceAll("=", "").replaceAll("-", "+").replaceAll("_", "/");
    return canonical(written) === canonical(protobuf.util.base64.encode(read as Uint8Array, 0, read.length));
  }
  const isUnsigned = isLong(read) && read.unsigned === true;
  const integer = integerOf(written, isUnsigned);
  return integer !== null && integer === integerOf(read, isUnsigned);
}

interface Long {
  readonly low: number;
  readonly high: number;
  readonly unsigned?: boolean;
}

/** A message may have fields named `low` and `high` too. */
function isLong(value: unknown): value is Long {
  return Object(value).__isLong__ === true;
}

/** Null for what is no integer. `isUnsigned` applies to two halves that do not say. */
function integerOf(value: unknown, isUnsigned: boolean): bigint | null {
  if (typeof value !== "object")
    return Number.isInteger(value) || /^-?\d+$/.test(String(value)) ? BigInt(value as number | string) : null;
  const { low, high, unsigned = isUnsigned } = Object(value) as Long;
  if (![low, high].every((half) => half === (half | 0) || half === half >>> 0)) return null;
  return in64Bits((BigInt(high) << 32n) + BigInt(low >>> 0), unsigned);
}

function in64Bits(number: bigint, isUnsigned: boolean): bigint {
  return isUnsigned ? BigInt.asUintN(64, number) : BigInt.asIntN(64, number);
}

function refuse(path: string, problem: string): never {
  throw new TypeError(`not a valid message: ${path === "" ? "" : `${path}: `}${problem}`);
}
