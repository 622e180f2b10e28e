import { int64VarintLength, varintLength } from "./wire/varint.ts";

/**
 * A moment, exact for every int64 of nanoseconds since 1970 that a message can carry (A.1).
 *
 * It counts from `epoch`: as a number while that is a safe integer, which is 104 days in both directions and enough for
 * a run, and as a bigint beyond. Each moment has a single representation, and JavaScript compares numbers and bigints
 * exactly, so `<` and `===` are safe. Arithmetic goes through `later`.
 *
 * Rules: S1, S2, S8, A.1, A.4.
 */
export type Stamp = number | bigint;

/**
 * Moment 0, in nanoseconds since 1970: a round moment of 2018, when v2.1 was released, so that encoded stamps are as
 * long as real ones.
 */
export const epoch = 1_530_000_000_000_000_000n;

/** The last moment, int64 max when encoded: an info that expires then never does (S1). */
export const never = Number.POSITIVE_INFINITY;

/**
 * No stamp: 0 when encoded. As in the original, a missing stamp counts as 0 (S2): it is older than all since 1970 and
 * newer than a negative one. A double represents it exactly, though it is not a safe integer.
 */
export const unset = Number(-epoch);

const int64Max = (1n << 63n) - 1n;

/** Decodes a stamp. */
export function stampOf(nanosecondsSince1970: bigint): Stamp {
  return nanosecondsSince1970 >= int64Max ? never : inOneForm(nanosecondsSince1970 - epoch);
}

/** Decodes a stamp from the signed upper and unsigned lower half of an int64, avoiding a bigint where possible. */
export function stampOfHalves(high: number, low: number): Stamp {
  const stamp = (high - epochHigh) * two32 + (low - epochLow);
  return Number.isSafeInteger(stamp) ? stamp : stampOf((BigInt(high) << 32n) + BigInt(low));
}

const two32 = 0x1_0000_0000;
const epochHigh = Number(epoch >> 32n);
const epochLow = Number(epoch % BigInt(two32));

/** Encodes a stamp as int64. */
export function nanosecondsSince1970(stamp: Stamp): bigint {
  return stamp === never ? int64Max : epoch + BigInt(stamp);
}

/** The moment `duration` nanoseconds later, a whole number; `never` if that is beyond int64. */
export function later(stamp: Stamp, duration: number): Stamp {
  // The engine compiles this for numbers alone as long as it meets no bigint.
  if (typeof stamp === "number") {
    const sum = stamp + duration;
    if (Number.isSafeInteger(sum)) return sum;
  }
  return duration === Number.POSITIVE_INFINITY ? never : stampOf(nanosecondsSince1970(stamp) + BigInt(duration));
}

/**
 * The latest stamp that a real node takes from a peer: 200 years ahead, and well before the end of int64, which nothing
 * could follow. It advances, or peers would refuse every successor of a stamp that has just met it.
 */
export function stampHorizon(now: Stamp): Stamp {
  const [horizon, year2255] = [later(now, 200 * 365 * 86_400e9), stampOf(9_000_000_000_000_000_000n)];
  return horizon < year2255 ? horizon : year2255;
}

function inOneForm(stamp: bigint): Stamp {
  const number = Number(stamp);
  return Number.isSafeInteger(number) || stamp === -epoch ? number : stamp;
}

/** Bytes of a stamp's varint: 9 from 1972 to 2262, int64 max included (A.4). */
export function stampLength(stamp: Stamp): number {
  if (typeof stamp === "number") return stamp === unset ? 1 : 9;
  return int64VarintLength(nanosecondsSince1970(stamp));
}

/** Encoded length of one high-water stamp: tag, length, node id and stamp, the last two even when they are 0 (A.1). */
export function stampEntryLength(nodeId: number, stamp: Stamp): number {
  return 2 + 1 + varintLength(nodeId) + 1 + stampLength(stamp);
}
