import protobuf from "protobufjs/light.js";
import { headerSize } from "../../gossip/wire/checksum.ts";
import { encodeUtf8 } from "../../gossip/wire/utf8.ts";
import type { ValueCodec } from "./interface.ts";
import { isWellFormed, quoted } from "./keys.ts";
import { limits } from "./limits.ts";

/**
 * The first byte of a value says what the rest is; no data at all is a tombstone. No protobuf message begins with one
 * of these, so the core cannot mistake a value for a descriptor, and CockroachDB's own values are told apart and read
 * as bytes.
 */
const tags = { bytes: 4, text: 6, json: 7 } as const;

/** Is told of a part that JSON converts, which is no error. */
type OnConversion = (what: string) => void;

/** @throws TypeError or RangeError if the value would not be read back as it is, or is too long */
export function dataOf(
  key: string,
  value: unknown,
  codec?: ValueCodec<unknown, never>,
  converted?: OnConversion,
): Uint8Array {
  const [tag, body] = tagged(key, codec === undefined ? value : encodedBy(codec, key, value), converted);
  if (body.length > limits.valueBytes) {
    throw new RangeError(
      `the value of ${quoted(key)} has ${body.length} bytes, at most ${limits.valueBytes} are allowed`,
    );
  }
  const data = new Uint8Array(1 + body.length);
  data[0] = tag;
  data.set(body, 1);
  return data;
}

/**
 * A value of the caller's own: it shares no memory with the store. Throws if it is damaged, or not what the codec
 * reads.
 */
export function valueFrom(key: string, data: Uint8Array, codec?: ValueCodec<unknown, never>): unknown {
  const tag = data[0];
  try {
    if (tag === tags.text || tag === tags.json) {
      if (codec !== undefined) throw new TypeError(`it is ${tag === tags.text ? "a string" : "JSON"}, not bytes`);
      const text = protobuf.util.utf8.read(data, 1, data.length);
      return tag === tags.text ? text : JSON.parse(text);
    }
    const bytes = new Uint8Array(tag === tags.bytes ? data.subarray(1) : data);
    return codec === undefined ? bytes : codec.decode(bytes);
  } catch (cause) {
    throw new Error(`cannot decode the value of ${quoted(key)}: ${(cause as Error).message}`, { cause });
  }
}

/** Whether an application has published this value, which is given with its header. */
export function isOfApplication(rawBytes: Uint8Array): boolean {
  const tag = rawBytes[headerSize];
  return tag === tags.bytes || tag === tags.text || tag === tags.json;
}

function encodedBy(codec: ValueCodec<unknown, never>, key: string, value: unknown): Uint8Array {
  const bytes: unknown = codec.encode(value as never);
  if (bytes instanceof Uint8Array) return bytes;
  throw new TypeError(`the codec of ${quoted(key)} has to return a Uint8Array, found ${quoted(bytes)}`);
}

function tagged(key: string, value: unknown, converted?: OnConversion): [tag: number, body: Uint8Array] {
  if (value instanceof Uint8Array) return [tags.bytes, value];
  // JSON escapes what has no UTF-8 form.
  if (typeof value === "string" && isWellFormed(value)) return [tags.text, encodeUtf8(value)];
  if (value === undefined) throw new TypeError(`the value of ${quoted(key)} is undefined; removeInfo removes a key`);
  try {
    return [tags.json, encodeUtf8(JSON.stringify(value, lossCheck(converted)))];
  } catch (cause) {
    throw new TypeError(`the value of ${quoted(key)} is not JSON: ${(cause as Error).message}`, { cause });
  }
}

/** A replacer for what JSON.stringify drops or changes without a word. */
function lossCheck(converted?: OnConversion) {
  return function (this: Record<string, unknown>, field: string, value: unknown): unknown {
    const place = () => (field === "" ? "" : ` at ${quoted(field)}`);
    const lost = lostInJson(value);
    if (lost !== null) throw new TypeError(`found ${lost}${place()}`);
    const given = this[field];
    if (given instanceof Uint8Array) converted?.(`a Buffer${place()}, which is read back as a plain object`);
    else if (given !== value && kindOf(given) === "Date")
      converted?.(`a Date${place()}, which is read back as a string`);
    else if (value === undefined && Array.isArray(this)) converted?.(`undefined${place()}, which is read back as null`);
    return value;
  };
}

function kindOf(value: unknown): string {
  return Object.prototype.toString.call(value).slice("[object ".length, -1);
}

function lostInJson(value: unknown): string | null {
  if (typeof value === "number") return Number.isFinite(value) ? null : String(value);
  if (typeof value === "function" || typeof value === "symbol") return `a ${typeof value}`;
  if (typeof value !== "object" || value === null || Array.isArray(value)) return null;
  const kind = kindOf(value);
  return kind === "Object" ? null : `a ${kind}`;
}
