import type { Duration, Time } from "../../kernel/time.ts";
import { isProgram, isUsersProtocol } from "../../scenario/protocol/settings.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { applicationOf } from "../../scenario/workload/settings.ts";
import type { Probe } from "../../simulation/trace.ts";

/**
 * Finds the timers of the user's code that are longer than the run, so that their traffic is in no rate. A timeout is
 * cancelled or set anew sooner or later, so only a timer that has stood for half of the run counts.
 */
export class UnfiredTimers implements Probe {
  readonly slowTimer: Duration;
  /** The longest delay of a timer that never fired, or 0 if there is none. It is known once the run has ended. */
  longest: Duration = 0;
  readonly #timers: { time: Time; delay: Duration; isPending: () => boolean }[] = [];

  constructor(scenario: Scenario) {
    const { protocol, warmup, duration } = scenario;
    const hasCode = (isUsersProtocol(protocol) && !isProgram(protocol)) || applicationOf(scenario) !== undefined;
    // A scenario without a warm-up keeps the results of its version.
    this.slowTimer = hasCode && warmup !== undefined ? duration : Number.POSITIVE_INFINITY;
  }

  slowTimerSet(time: Time, delay: Duration, isPending: () => boolean): void {
    // No run can last until a timer that stands for "never".
    if (delay < Number.MAX_SAFE_INTEGER / 4) this.#timers.push({ time, delay, isPending });
  }

  ended(end: Time): void {
    for (const { time, delay, isPending } of this.#timers)
      if (time <= end / 2 && delay >= end && isPending()) this.longest = Math.max(this.longest, delay);
  }
}
