import type { Scheduler } from "../../kernel/scheduler.ts";
import type { Duration, Time } from "../../kernel/time.ts";

/**
 * Timeouts of one length that are nearly always cancelled. A cancelled timer stays in the event queue until its time,
 * which with a connection for every packet fills the heap. These wait in a list, and only the oldest has a timer.
 */
export class Timeouts {
  readonly #scheduler: Scheduler;
  readonly #delay: Duration;
  /** The list is a ring through this entry. */
  readonly #head = new Timeout(0, 0, () => {});
  #isArmed = false;

  constructor(scheduler: Scheduler, delay: Duration) {
    this.#scheduler = scheduler;
    this.#delay = delay;
  }

  start(action: () => void, nodeId: number): Timeout {
    const timeout = new Timeout(this.#scheduler.now + this.#delay, nodeId, action);
    timeout.next = this.#head;
    timeout.previous = this.#head.previous;
    timeout.previous.next = timeout;
    this.#head.previous = timeout;
    if (!this.#isArmed) this.#arm();
    return timeout;
  }

  #arm(): void {
    const oldest = this.#head.next;
    this.#isArmed = oldest !== this.#head;
    if (this.#isArmed) this.#scheduler.scheduleAt(oldest.due, () => this.#expire(oldest), oldest.nodeId);
  }

  #expire(timeout: Timeout): void {
    if (timeout === this.#head.next) {
      timeout.cancel();
      timeout.action();
    }
    this.#arm();
  }
}

export class Timeout {
  readonly due: Time;
  readonly nodeId: number;
  readonly action: () => void;
  previous: Timeout = this;
  next: Timeout = this;

  constructor(due: Time, nodeId: number, action: () => void) {
    this.due = due;
    this.nodeId = nodeId;
    this.action = action;
  }

  /** No effect once it has fired, or was cancelled. */
  cancel(): void {
    this.previous.next = this.next;
    this.next.previous = this.previous;
    this.previous = this;
    this.next = this;
  }
}
