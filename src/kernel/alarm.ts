import { Event } from "./event.ts";

/** Called when an alarm goes off. */
export interface Alarmed {
  alarm(): void;
}

/**
 * An event that calls its owner, and can be posted again each time it has fired.
 *
 * The owners are not events themselves, so that there are few classes of events: for up to four the engine compiles the
 * call without a look-up.
 */
export class Alarm extends Event {
  #owner: Alarmed | null;

  constructor(owner: Alarmed) {
    super();
    this.#owner = owner;
  }

  override fire(): void {
    this.#owner?.alarm();
  }

  /** Cancels the alarm for good. */
  cancel(): void {
    this.#owner = null;
  }
}
