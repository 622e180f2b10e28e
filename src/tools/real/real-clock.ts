import type { Scheduler } from "../../kernel/scheduler.ts";
import type { Duration, Time } from "../../kernel/time.ts";
import type { Waker } from "../../runner/threads/waker.ts";

/**
 * Drives a scheduler by the machine's clock: events run at their time, or as soon after it as the process can. External
 * events, such as data from a socket, enter through `enter`.
 */
export class RealClock {
  readonly lateness = new Lateness();
  readonly #scheduler: Scheduler;
  readonly #until: Time;
  readonly #waker: Waker;
  readonly #start = performance.now();
  #isWorking = false;
  #fail: (error: unknown) => void = () => {};

  /** `waker` ends the short sleeps between events. */
  constructor(scheduler: Scheduler, until: Time, waker: Waker) {
    this.#scheduler = scheduler;
    this.#until = until;
    this.#waker = waker;
  }

  /** Runs all due events, then `action` as part of the run. An error ends the run. */
  readonly enter = (action: () => void): void => {
    // Called from within an event: runs immediately.
    if (this.#isWorking) {
      action();
      return;
    }
    this.#isWorking = true;
    try {
      this.#scheduler.catchUp(Math.max(this.#now, this.#scheduler.now));
      action();
      this.#scheduler.catchUp(this.#scheduler.now);
    } catch (error) {
      this.#fail(error);
    } finally {
      this.#isWorking = false;
    }
  };

  /** Resolves when the time is up, or `isOver`. Rejects with what an action throws. */
  run(isOver: () => boolean): Promise<void> {
    return new Promise((resolve, reject) => {
      this.#fail = reject;
      let [turn, wait] = [performance.now(), 0];
      const step = () => {
        const span = performance.now() - turn;
        turn += span;
        this.lateness.add(span * 1e6, Math.max(0, span - wait) * 1e6);
        this.enter(() => {});
        if (this.#scheduler.now >= this.#until || isOver()) {
          resolve();
          return;
        }
        const next = this.#scheduler.nextBy(this.#now + timerPrecision);
        if (next === null) {
          wait = 1;
          setTimeout(step, wait);
          return;
        }
        // A timer would be late by up to a millisecond. So the last ones pass in short naps, with a look at the sockets
        // after each.
        wait = Math.min(nap, (next - this.#now) / 1e6);
        if (wait > 0) this.#waker.sleep(wait);
        this.#waker.arm();
        setImmediate(step);
      };
      step();
    });
  }

  get #now(): Time {
    return Math.min(this.#until, Math.round((performance.now() - this.#start) * 1e6));
  }
}

/** Milliseconds. */
const nap = 0.2;
const timerPrecision: Duration = 2_000_000;

/** Measures how late a process handles due events because it or the machine is busy. */
class Lateness {
  #waits = 0;
  #total: Duration = 0;
  max: Duration = 0;

  /**
   * Records a turn of the event loop, `late` of which was unplanned: events that became due in that part waited until
   * its end.
   */
  add(turn: Duration, late: Duration): void {
    this.#waits += (late * late) / 2;
    this.#total += turn;
    this.max = Math.max(this.max, late);
  }

  /** The expected delay of an event at a random moment. */
  get mean(): Duration {
    return this.#total === 0 ? 0 : this.#waits / this.#total;
  }
}
