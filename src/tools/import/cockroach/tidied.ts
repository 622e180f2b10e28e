import type { Duration } from "../../../kernel/time.ts";

/** Rounds to three significant digits, since timers have round intervals and measurements do not. */
export function tidied(duration: Duration): Duration {
  return Math.round(Number(duration.toPrecision(3)));
}
