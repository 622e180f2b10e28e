import { type Duration, second, type Time } from "../kernel/time.ts";
import type { Job } from "./job.ts";

/** Jobs are timed only once the processor has been busy for this long, so that one that keeps up pays nothing. */
const timedFrom = second;

/** How long a processor's unfinished jobs have been there. One that is never idle may still finish each promptly. */
export class JobAges {
  #untimed = 0;
  /** In the order of their submission. */
  #timed: Map<Job, Time> | null = null;

  /** `busyFor`: how long the processor has worked without a pause. */
  add(job: Job, now: Time, busyFor: Duration): void {
    if (busyFor < timedFrom) this.#untimed++;
    else {
      this.#timed ??= new Map();
      this.#timed.set(job, now);
    }
  }

  remove(job: Job): void {
    if (!this.#timed?.delete(job)) this.#untimed--;
  }

  /** Infinity without a job. */
  oldestSince(now: Time, busyFor: Duration): Time {
    const timed = this.#timed?.values().next().value ?? Infinity;
    return this.#untimed > 0 ? Math.min(timed, now - busyFor) : timed;
  }
}
