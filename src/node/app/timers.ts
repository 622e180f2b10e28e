import type { Duration } from "../../kernel/time.ts";
import type { Cancel } from "./interface.ts";
import type { Platform } from "./platform.ts";

/** The timers of one life of a node, which all end together. */
export class NodeTimers {
  readonly #platform: Pick<Platform, "after">;
  /** Null once stopped. */
  #pending: Set<Cancel> | null = new Set();

  constructor(platform: Pick<Platform, "after">) {
    this.#platform = platform;
  }

  after(delay: Duration, action: () => void): Cancel {
    const pending = this.#pending;
    if (pending === null) return () => {};
    const cancel = this.#platform.after(delay, () => {
      pending.delete(cancel);
      action();
    });
    pending.add(cancel);
    return () => {
      if (pending.delete(cancel)) cancel();
    };
  }

  /** First after `first`. */
  every(interval: Duration, action: () => void, first = interval): Cancel {
    const repeat = (): void => {
      cancel = this.after(interval, repeat);
      action();
    };
    let cancel = this.after(first, repeat);
    return () => cancel();
  }

  /** Returns a function that schedules `action`, unless it is scheduled already. */
  debounced(action: () => void, delay: () => Duration = () => 0): () => void {
    let isScheduled = false;
    const run = () => {
      isScheduled = false;
      action();
    };
    return () => {
      if (!isScheduled) this.after(delay(), run);
      isScheduled = true;
    };
  }

  stop(): void {
    for (const cancel of this.#pending ?? []) cancel();
    this.#pending = null;
  }
}
