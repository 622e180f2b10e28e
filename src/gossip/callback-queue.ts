// biome-ignore-all lint/style/noNonNullAssertion: indices are in range by construction, and this code runs for every event or message.
import type { Activity, Environment, Loops, Observer } from "./environment.ts";
import type { Info } from "./info.ts";

export type InfoCallback = (key: string, rawBytes: Uint8Array) => void;

/** What is called for infos. An object instead of a function, since each stream is called for each info and does not look at it. */
export interface Listener {
  /** Returns for how many nanoseconds the call keeps the worker busy; null if its calls never take time. */
  called(info: Info): number | null;
}

/** An info that waits for its listeners. */
interface Entry {
  readonly info: Info;
  readonly listeners: readonly Listener[];
  readonly queuedAt: number;
  next: Entry | null;
}

/**
 * The calls that wait, and the worker that makes them one after the other. A call that takes time holds up those behind it, but not the node: the
 * original runs the worker in a goroutine of its own.
 *
 * Rules: K4.
 */
export class CallbackQueue implements Loops {
  readonly #environment: Pick<Environment, "elapsed">;
  readonly #observer: Observer | null;
  readonly #worker: Activity;
  #first: Entry | null = null;
  #last: Entry | null = null;
  #size = 0;
  /** Which listener of the first entry is next. */
  #atListener = 0;
  /** When the last call that takes time ends; null before there was one. */
  #busyUntil: number | null = null;

  constructor(environment: Pick<Environment, "activity" | "elapsed">, observer: Observer | null) {
    this.#environment = environment;
    this.#observer = observer;
    this.#worker = environment.activity(this, null);
  }

  #isBusy(): boolean {
    return this.#busyUntil !== null && this.#busyUntil > this.#environment.elapsed();
  }

  add(info: Info, listeners: readonly Listener[]): void {
    const entry = { info, listeners, queuedAt: this.#environment.elapsed(), next: null };
    if (this.#last === null) this.#first = entry;
    else this.#last.next = entry;
    this.#last = entry;
    this.#size++;
    if (this.#isBusy()) this.#observer?.callbacksWait(this.#size);
  }

  /** Wakes the worker if there is something to do. */
  wake(): void {
    if (this.#size > 0 && !this.#isBusy()) this.#worker.signal();
  }

  stop(): void {
    this.#worker.stop();
  }

  /** Makes all calls up to the first that takes time; what the callbacks themselves queue comes last. */
  pass(): void {
    if (this.#isBusy()) return;
    let count = 0;
    let duration = 0;
    while (this.#first !== null && duration === 0) {
      duration = this.#callNext(this.#first);
      count++;
    }
    if (count > 0) this.#observer?.calledBack(count);
    if (duration === 0) return;
    this.#busyUntil = this.#environment.elapsed() + duration;
    this.#worker.signalAfter(duration);
  }

  /** How long the call takes. */
  #callNext(entry: Entry): number {
    const { info, listeners, next } = entry;
    const listener = listeners[this.#atListener++]!;
    if (this.#atListener === listeners.length) {
      this.#atListener = 0;
      this.#size--;
      this.#first = next;
      if (next === null) this.#last = null;
    }
    const duration = listener.called(info);
    if (duration === null) return 0;
    this.#observer?.callbackStarted(this.#environment.elapsed() - entry.queuedAt);
    return duration;
  }
}
