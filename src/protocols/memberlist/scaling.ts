import { logarithm } from "../../kernel/distributions.ts";
import { type Duration, millisecond } from "../../kernel/time.ts";
import type { MemberlistOptions } from "./options.ts";

// How limits and timeouts grow with `members`, the length of a node's own list.

/** retransmitMult × ceil(log10(members + 1)). */
export function retransmitLimit(retransmitMult: number, members: number): number {
  let digits = 0;
  for (let power = 1; power <= members; power *= 10) digits++;
  return retransmitMult * digits;
}

/** Beyond 32 members, each doubling adds one interval. */
export function pushPullPeriod(interval: Duration, members: number): Duration {
  let factor = 1;
  for (let size = 32; size < members; size *= 2) factor++;
  return factor * interval;
}

/** Lifeguard's bounds of a suspicion, which are fixed when it begins. */
export interface SuspicionBounds {
  readonly min: Duration;
  readonly max: Duration;
  /** The number of confirmations that reduces the timeout to `min`. */
  readonly expected: number;
}

export function suspicionBounds(options: MemberlistOptions, members: number): SuspicionBounds {
  const { suspicionMult, probeInterval, suspicionMaxTimeoutMult } = options;
  // The logarithm is cut to three decimals; the small addend keeps that of a power of ten whole.
  const thousandths = Math.max(1000, Math.floor((1000 * logarithm(members)) / Math.LN10 + 1e-9));
  const min = Math.floor((suspicionMult * thousandths * probeInterval) / 1000);
  const expected = suspicionMult - 2;
  return { min, max: suspicionMaxTimeoutMult * min, expected: members - 2 < expected ? 0 : expected };
}

/** How long a suspicion lasts from its beginning. */
export function suspicionTimeout({ min, max, expected }: SuspicionBounds, confirmations: number): Duration {
  if (expected < 1) return min;
  const timeout = max - ((max - min) * logarithm(confirmations + 1)) / logarithm(expected + 1);
  return Math.max(min, Math.floor(timeout / millisecond) * millisecond);
}

/** The first tick after `now` of a ticker that was made at `start`. */
export function tickAfter(now: number, start: number, period: Duration): number {
  return now + period - ((now - start) % period);
}

/** How often a node passes on what it has queued. Without gossip rounds, that rides on probes. */
export function roundOf({ gossipInterval, gossipNodes, probeInterval }: MemberlistOptions): Duration {
  return gossipInterval > 0 && gossipNodes > 0 ? gossipInterval : probeInterval;
}
