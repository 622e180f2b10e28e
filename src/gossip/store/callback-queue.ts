// biome-ignore-all lint/style/noNonNullAssertion: indices are in range by construction, and this code runs for every event or message.
import type { Activity, Environment, Loops, Observer } from "../environment.ts";
import type { Info } from "../info.ts";

export type InfoCallback = (key: string, rawBytes: Uint8Array) => void;

/**
 * A callback that only wakes the senders of streams. Calls after the second change nothing until a sender has run, so
 * that they can be left out.
 */
export interface Sleeper {
  wake(): void;
}

/** A callback that gets the info. */
export class InfoReader {
  readonly callback: InfoCallback;
  /** For how many nanoseconds a call keeps the worker busy; null if its calls never take time. */
  readonly duration: ((info: Info) => number) | null;

  constructor(callback: InfoCallback, duration: InfoReader["duration"]) {
    this.callback = callback;
    this.duration = duration;
  }
}

export type Listener = InfoReader | Sleeper;

/** An info that waits for its listeners, or several in a row that wait for the same sleepers. */
interface Entry {
  /** Null if there are only sleepers. */
  readonly read: { readonly info: Info; readonly queuedAt: number } | null;
  readonly listeners: readonly Listener[];
  infos: number;
  next: Entry | null;
}

/**
 * The calls that wait, and the worker that makes them one after the other. A call that takes time holds up those behind
 * it, but not the node: the original runs the worker in a goroutine of its own.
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
    this.#append({ read: { info, queuedAt: this.#environment.elapsed() }, listeners, infos: 1, next: null });
    this.#count();
  }

  /** For an info whose listeners are all sleepers. */
  addUnread(listeners: readonly Listener[]): void {
    if (this.#last?.listeners === listeners) this.#last.infos++;
    else this.#append({ read: null, listeners, infos: 1, next: null });
    this.#count();
  }

  #append(entry: Entry): void {
    if (this.#last === null) this.#first = entry;
    else this.#last.next = entry;
    this.#last = entry;
  }

  #count(): void {
    this.#size++;
    if (this.#isBusy()) this.#observer?.callbacksWait(this.#size);
  }

  /** Wakes the worker if there is something to do. */
  wake(): void {
    if (this.#size > 0 && !this.#isBusy()) this.#worker.signal();
  }

  get isDue(): boolean {
    return this.#size > 0 && !this.#isBusy();
  }

  stop(): void {
    this.#worker.stop();
  }

  /** Makes all calls up to the first that takes time; what the callbacks themselves queue comes last. */
  pass(): void {
    if (this.#isBusy()) return;
    let count = 0;
    let duration = 0;
    for (let entry = this.#first; entry !== null && duration === 0; entry = this.#first) {
      if (entry.read === null) {
        count += this.#wakeAll(entry);
      } else {
        duration = this.#callNext(entry, entry.read);
        count++;
      }
    }
    if (count > 0) this.#observer?.calledBack(count);
    if (duration === 0) return;
    this.#busyUntil = this.#environment.elapsed() + duration;
    this.#worker.signalAfter(duration);
  }

  /** How many calls this stands for. */
  #wakeAll(entry: Entry): number {
    const sleepers = entry.listeners as readonly Sleeper[];
    this.#remove(entry);
    for (let rounds = Math.min(entry.infos, 2); rounds > 0; rounds--) for (const sleeper of sleepers) sleeper.wake();
    return entry.infos * sleepers.length;
  }

  /** How long the call takes. */
  #callNext(entry: Entry, { info, queuedAt }: NonNullable<Entry["read"]>): number {
    const listener = entry.listeners[this.#atListener++]!;
    if (this.#atListener === entry.listeners.length) this.#remove(entry);
    if (!(listener instanceof InfoReader)) {
      listener.wake();
      return 0;
    }
    listener.callback(info.key, info.value.bytes);
    if (listener.duration === null) return 0;
    this.#observer?.callbackStarted(this.#environment.elapsed() - queuedAt);
    return listener.duration(info);
  }

  #remove({ infos, next }: Entry): void {
    this.#atListener = 0;
    this.#size -= infos;
    this.#first = next;
    if (next === null) this.#last = null;
  }
}
