import type { Duration } from "../../kernel/time.ts";
import type { Timing } from "../../protocols/timing.ts";
import { isUsersProtocol } from "../../scenario/protocol/settings.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { type AccountDeadlines, deadlinesOf } from "../../scenario/timeline/deadlines.ts";
import { longestDrain } from "../../simulation/drain.ts";
import type { Driver } from "../../simulation/driver.ts";
import type { HostMember, Probe } from "../../simulation/trace.ts";

/**
 * The periods and deadlines by which a run is judged. Until a module sets a timer, it only reacts to messages, so what
 * it has not sent at once is lost. Periods and deadlines can thus change during the run: read them when needed.
 */
export class Pace implements Probe {
  readonly scenario: Scenario;
  readonly deadlines: AccountDeadlines;
  timing: Timing;
  /** The longest silence after which a node may send an update again. A module can only wait with a timer. */
  longestPause: Duration;
  readonly #withTimers: Timing;

  constructor({ scenario, timing, timingWithoutTimers = timing }: Driver) {
    this.scenario = scenario;
    this.timing = timingWithoutTimers;
    this.#withTimers = timing;
    this.deadlines = decidableDeadlines(this);
    const ofPreset = timing.sendsOnce === false ? Number.POSITIVE_INFINITY : timing.round;
    this.longestPause = isUsersProtocol(scenario.protocol) ? 0 : ofPreset;
  }

  longestTimerSet(delay: Duration): void {
    if (isUsersProtocol(this.scenario.protocol)) this.longestPause = delay;
  }

  hostUsed(member: HostMember): void {
    if (member !== "after" || this.timing === this.#withTimers) return;
    this.timing = this.#withTimers;
    Object.assign(this.deadlines, decidableDeadlines(this));
  }
}

/** Caps the estimated deadlines of a user's protocol. If they outlasted the drain, no update would count as lost. */
function decidableDeadlines(pace: Pace): AccountDeadlines {
  const deadlines = deadlinesOf(pace);
  const { protocol, duration } = pace.scenario;
  const { join, delivery, isStrict } = deadlines;
  const wait = longestDrain(duration);
  if (isStrict || !isUsersProtocol(protocol) || join + delivery < wait) return deadlines;
  return {
    ...deadlines,
    join: Math.min(join, Math.floor(wait / 4)),
    delivery: Math.min(delivery, Math.floor(wait / 2)),
  };
}
