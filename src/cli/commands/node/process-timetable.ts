import type { Duration, Time } from "../../../kernel/time.ts";
import type { NodeTimers } from "../../../node/app/timers.ts";
import type { Timetable } from "../../../simulation/workload/publishers.ts";

/** Lets the workloads of a simulation run on the timers of a real node. Times are nanoseconds since it was made. */
export class ProcessTimetable implements Timetable {
  readonly #start = performance.now();
  readonly #timers: NodeTimers;

  constructor(timers: NodeTimers) {
    this.#timers = timers;
  }

  get now(): Time {
    return Math.round((performance.now() - this.#start) * 1e6);
  }

  schedule(delay: Duration, action: () => void): void {
    this.#timers.after(delay, action);
  }

  scheduleAt(time: Time, action: () => void): void {
    this.schedule(Math.max(0, time - this.now), action);
  }
}
