import type { Duration, Time } from "../../kernel/time.ts";

/** By how much one cause makes a clock wrong: an offset, and so much more for each nanosecond since then. */
export interface Skew {
  readonly offset: Duration;
  readonly drift: number;
  readonly since: Time;
}

/** How far one cause puts a clock ahead at that true time. */
export function skewAt({ offset, drift, since }: Skew, now: Time): Duration {
  return offset + Math.round(drift * (now - since));
}

/** A wall clock with errors. The errors of several simultaneous causes are added. */
export class WallClock {
  readonly #skews = new Set<Skew>();

  add(skew: Skew): void {
    this.#skews.add(skew);
  }

  /** The clock is set right again, as far as that cause goes. */
  remove(skew: Skew): void {
    this.#skews.delete(skew);
  }

  /** How far it is ahead at that true time. */
  errorAt(now: Time): Duration {
    let error = 0;
    for (const skew of this.#skews) error += skewAt(skew, now);
    return error;
  }
}
