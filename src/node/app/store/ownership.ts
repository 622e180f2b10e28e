import { nanosecondsSince1970, never, type Stamp, stampOf } from "../../../gossip/stamp.ts";
import { type Duration, millisecond } from "../../../kernel/time.ts";
import type { Member } from "../interface.ts";
import { keyHash } from "./checkpoint.ts";

/**
 * What makes a value ephemeral. It is encoded as an expiry over two centuries away, since that is the only field beside
 * the data that every release preserves when it republishes an info. So it cannot be separated from its value, and
 * older nodes read an ordinary value.
 */
export interface Ownership {
  /** The process that wrote the value, as `ownerOf` gives it. */
  readonly owner: number;
  /** 0 for none. Encoding rounds it up to whole milliseconds, and by up to 0.2 %. */
  readonly ttl: Duration;
}

const prefix = 0x7fn << 56n;
/** In December 2259. Expiries from here on, except `never`, are reserved for ownerships. */
export const firstOwnership: Stamp = stampOf(prefix);

const two20 = 1 << 20;
const maxMantissa = 1023;
/** 31 could set every bit, which means `never`. This allows a ttl of 34 years. */
const maxExponent = 30;

/** 20 bits of the id, then 20 bits of a hash that tells its processes apart. */
export function ownerOf({ id, startedAt, address }: Member): number {
  return (id % two20) * two20 + (keyHash(`${id} ${startedAt} ${address}`) % two20);
}

export function isOfId(owner: number, id: number): boolean {
  return Math.floor(owner / two20) === id % two20;
}

/**
 * Bits: 0x7f (8) | owner (40) | exponent (5) and mantissa (10) of the ttl in milliseconds | 1. `Expiries` ignores an
 * odd stamp.
 */
export function encodeOwnership({ owner, ttl }: Ownership): Stamp {
  let [mantissa, exponent] = [Math.ceil(ttl / millisecond), 0];
  for (; mantissa > maxMantissa; exponent++) mantissa = Math.ceil(mantissa / 2);
  const ttlBits = exponent > maxExponent ? 0 : (exponent << 10) | mantissa;
  return stampOf(prefix | (BigInt(owner) << 16n) | BigInt((ttlBits << 1) | 1));
}

/** Null for an ordinary expiry. */
export function parseOwnership(ttlStamp: Stamp): Ownership | null {
  if (ttlStamp === never || ttlStamp < firstOwnership) return null;
  const bits = nanosecondsSince1970(ttlStamp) - prefix;
  const [exponent, mantissa] = [BigInt.asUintN(5, bits >> 11n), BigInt.asUintN(10, bits >> 1n)];
  return { owner: Number(bits >> 16n), ttl: Number(mantissa << exponent) * millisecond };
}
