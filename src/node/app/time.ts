import { nanosecondsSince1970, type Stamp, stampOf, unset } from "../../gossip/stamp.ts";
import { type Duration, millisecond } from "../../kernel/time.ts";
import { parseDuration } from "../../kernel/units.ts";
import type { TimeSpan } from "./interface.ts";

/** @throws RangeError, which begins with `name`, for what is no time span or is shorter than `least` */
export function durationOfSpan(name: string, span: TimeSpan, least: Duration = millisecond): Duration {
  let duration: Duration;
  try {
    duration = typeof span === "number" ? Math.round(span * millisecond) : parseDuration(String(span));
  } catch (cause) {
    throw new RangeError(`${name}: ${(cause as Error).message}`, { cause });
  }
  if (duration >= least && Number.isFinite(duration)) return duration;
  throw new RangeError(`${name}: expected a finite time of at least ${least / millisecond} ms, found ${span}`);
}

/** Nanoseconds from one moment to another; infinite up to `never`. */
export function timeBetween(from: Stamp, to: Stamp): Duration {
  if (typeof from === "number" && typeof to === "number") return to - from;
  if (to === Number.POSITIVE_INFINITY) return to;
  return Number(nanosecondsSince1970(to) - nanosecondsSince1970(from));
}

/** Whole milliseconds since 1970. */
export function unixTimeOf(stamp: Stamp): number {
  return Number(nanosecondsSince1970(stamp) / BigInt(millisecond));
}

export function stampOfUnixTime(milliseconds: number): Stamp {
  return stampOf(BigInt(milliseconds) * BigInt(millisecond));
}

/** `Math.max` for stamps, which may be bigints. */
export function latest(...stamps: readonly (Stamp | undefined)[]): Stamp {
  let last: Stamp = unset;
  for (const stamp of stamps) if (stamp !== undefined && stamp > last) last = stamp;
  return last;
}

export function earliest(a: Stamp, b: Stamp): Stamp {
  return a < b ? a : b;
}
