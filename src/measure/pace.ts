import type { Timing } from "../protocols/timing.ts";
import type { Scenario } from "../scenario/scenario.ts";
import { type AccountDeadlines, deadlinesOf } from "../scenario/timeline/deadlines.ts";
import type { Driver } from "../simulation/driver.ts";
import type { HostMember, Probe } from "../simulation/trace.ts";

/**
 * The periods and deadlines by which a run is judged. Until a module sets a timer, it only reacts to messages, so what
 * it has not sent at once is lost. Both can change during the run: read them when they are needed.
 */
export class Pace implements Probe {
  readonly scenario: Scenario;
  readonly deadlines: AccountDeadlines;
  timing: Timing;
  readonly #withTimers: Timing;

  constructor({ scenario, timing, timingWithoutTimers = timing }: Driver) {
    this.scenario = scenario;
    this.timing = timingWithoutTimers;
    this.#withTimers = timing;
    this.deadlines = deadlinesOf(this);
  }

  hostUsed(member: HostMember): void {
    if (member !== "after" || this.timing === this.#withTimers) return;
    this.timing = this.#withTimers;
    Object.assign(this.deadlines, deadlinesOf(this));
  }
}
