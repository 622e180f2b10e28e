/**
 * Readers of untrusted plain JSON. Fields can have their JSON name or that of the protobuf file: `nodeId`, `node_id`.
 */

import { isRecord } from "../../../kernel/json.ts";
import { orNull } from "../../../kernel/or-null.ts";

function field(value: unknown, name: string): unknown {
  if (!isRecord(value)) return undefined;
  if (Object.hasOwn(value, name)) return value[name];
  const protobufName = name.replace(/[A-Z]/g, (letter) => `_${letter.toLowerCase()}`);
  return Object.hasOwn(value, protobufName) ? value[protobufName] : undefined;
}

/** Null when there is none. */
export function recordIn(value: unknown, name: string): Readonly<Record<string, unknown>> | null {
  const found = field(value, name);
  return isRecord(found) ? found : null;
}

/** Empty when there is none. */
export function listIn(value: unknown, name: string): readonly unknown[] {
  const found = field(value, name);
  return Array.isArray(found) ? found : [];
}

/** Empty when there is none. */
export function textIn(value: unknown, name: string): string {
  const found = field(value, name);
  return typeof found === "string" ? found : "";
}

/** A whole number that is not negative, such as an id; 0 when there is none, as defaults may be left out. */
export function numberIn(value: unknown, name: string): number {
  const found = Number(field(value, name) ?? 0);
  return Number.isSafeInteger(found) && found >= 0 ? found : 0;
}

/** The id of a node or a store, which has 31 bits; 0 when there is none. */
export function idIn(value: unknown, name: string): number {
  const found = numberIn(value, name);
  return found <= 0x7fffffff ? found : 0;
}

/** A 64-bit integer, a text or a number; null when there is none. */
export function stampIn(value: unknown, name: string): bigint | null {
  const found = field(value, name);
  if (typeof found === "number" && Number.isSafeInteger(found)) return BigInt(found);
  return typeof found === "string" && /^-?\d{1,19}$/.test(found) ? BigInt(found) : null;
}

/** Base64; null for anything else. */
export function bytesIn(value: unknown, name: string): Uint8Array | null {
  const found = field(value, name);
  if (found === undefined) return new Uint8Array();
  if (typeof found !== "string" || !/^[A-Za-z0-9+/_-]*={0,2}$/.test(found)) return null;
  return orNull(() => Uint8Array.fromBase64(found.replaceAll("-", "+").replaceAll("_", "/")));
}

/**
 * Parses JSON in which 64-bit integers may be numbers: those of 16 digits and more become texts, so that none of them
 * is lost. Throws `SyntaxError`.
 */
export function parseExactJson(text: string): unknown {
  const token = /"[^"\\]*(?:\\.[^"\\]*)*"|-?\d+(?:\.\d+)?(?:[eE][+-]?\d+)?/g;
  return JSON.parse(text.replace(token, (found) => (/^-?\d{16,}$/.test(found) ? `"${found}"` : found)));
}
