import type { Environment, Observer } from "../environment.ts";
import type { Info } from "../info.ts";
import type { Key } from "../keys.ts";
import type { ProtocolOptions } from "../releases/options.ts";
import { CallbackQueue, type InfoCallback, InfoReader, type Listener, type Sleeper } from "./callback-queue.ts";
import type { KeyMatchers, KeyPattern } from "./key-matcher.ts";

export interface ListenerOptions {
  /** Whether it is called for unchanged values too (K3). */
  readonly redundant?: boolean;
  /** For how many nanoseconds each call keeps its worker busy; none by default. */
  readonly duration?: ((info: Info) => number) | null;
}

interface Registration {
  readonly listener: Listener;
  readonly matches: (key: Key) => boolean;
  readonly redundant: boolean;
  readonly queue: CallbackQueue;
}

/** The callbacks for a key: those that share a worker, and those that have their own. */
interface Calls {
  readonly together: readonly Listener[];
  /** Not all of `together` are sleepers. */
  readonly isRead: boolean;
  readonly apart: readonly Registration[];
  /** Others match the key too, and are called only for changes. */
  readonly omitsSome: boolean;
}

/**
 * Calls the registered functions for infos that enter the store, in the order in which they entered.
 *
 * Rules: K2 to K5.
 */
export class Callbacks {
  readonly #all: boolean;
  readonly #hasOneWorker: boolean;
  readonly #matchers: KeyMatchers;
  readonly #newQueue: () => CallbackQueue;
  readonly #shared: CallbackQueue;
  #registrations: Registration[] = [];
  /** The queues of registrations that have a worker of their own. */
  #ownQueues: readonly CallbackQueue[] = none;
  /**
   * What #callsFor answers, by the match class of the key and `all` (the lowest bit), until a registration comes or
   * goes.
   */
  #byMatch: (Calls | undefined)[] = [];

  constructor(options: {
    policy: ProtocolOptions["callbacks"];
    workers: ProtocolOptions["callbackWorkers"];
    matchers: KeyMatchers;
    environment: Pick<Environment, "activity" | "elapsed">;
    observer: Observer | null;
  }) {
    const { policy, workers, environment, observer } = options;
    this.#matchers = options.matchers;
    this.#all = policy === "all";
    this.#hasOneWorker = workers === "one";
    this.#newQueue = () => new CallbackQueue(environment, observer);
    this.#shared = this.#newQueue();
  }

  /** K2: also queues a call for each of `present` that matches, in their order. Returns a function that unregisters. */
  register(
    pattern: KeyPattern,
    callback: InfoCallback,
    { redundant = false, duration = null }: ListenerOptions,
    present: readonly Info[],
  ): () => void {
    const matches = this.#matchers.of(pattern);
    const listener = new InfoReader(callback, duration);
    const queue = this.#queueFor(duration !== null);
    const only = [listener];
    for (const info of present) if (matches(info.record.key)) queue.add(info, only);
    return this.#add({ matches, redundant, listener, queue });
  }

  /** Registers a sleeper, which is called for all infos, changed or not. `present`: how many are in the store. */
  registerSleeper(listener: Sleeper, present: number): () => void {
    const only = [listener];
    for (let left = present; left > 0; left--) this.#shared.addUnread(only);
    return this.#add({ matches: this.#matchers.of(".*"), redundant: true, listener, queue: this.#shared });
  }

  #add(registration: Registration): () => void {
    this.#registrations = this.#registrations.concat([registration]);
    this.#byMatch = [];
    return () => this.#unregister(registration);
  }

  /** Calls that take no time delay nothing, so they need no separate workers. */
  #queueFor(takesTime: boolean): CallbackQueue {
    if (!takesTime || this.#hasOneWorker) return this.#shared;
    const queue = this.#newQueue();
    this.#ownQueues = this.#ownQueues.concat(queue);
    return queue;
  }

  /** Queues the callbacks that match an info (K3). */
  queue(info: Info, changed: boolean): void {
    const { together, isRead, apart } = this.#callsFor(info.record.key, changed || this.#all);
    if (isRead) this.#shared.add(info, together);
    else if (together.length > 0) this.#shared.addUnread(together);
    for (const { queue, listener } of apart) queue.add(info, [listener]);
  }

  /** Whether some callback for this key runs only when the value has changed. */
  mindsChanges(key: Key): boolean {
    return !this.#all && this.#callsFor(key, false).omitsSome;
  }

  /** `all`: also those that are not called for redundant infos. */
  #callsFor(key: Key, all: boolean): Calls {
    const matching = 2 * this.#matchers.classOf(key) + (all ? 1 : 0);
    let calls = this.#byMatch[matching];
    if (calls === undefined) {
      calls = this.#findCalls(key, all);
      this.#byMatch[matching] = calls;
    }
    return calls;
  }

  #findCalls(key: Key, all: boolean): Calls {
    const matching = this.#registrations.filter(({ matches }) => matches(key));
    const found = matching.filter(({ redundant }) => all || redundant);
    const apart = found.filter(({ queue }) => queue !== this.#shared);
    const together = found.filter(({ queue }) => queue === this.#shared).map(({ listener }) => listener);
    return {
      together,
      isRead: together.some((listener) => listener instanceof InfoReader),
      apart: apart.length === 0 ? none : apart,
      omitsSome: found.length < matching.length,
    };
  }

  /** Wakes the workers that have something to do. */
  wake(): void {
    this.#shared.wake();
    for (const queue of this.#ownQueues) queue.wake();
  }

  /** Whether the next turn of the shared worker has calls to make. */
  get areWaiting(): boolean {
    return this.#shared.isDue;
  }

  stop(): void {
    this.#shared.stop();
    for (const queue of this.#ownQueues) queue.stop();
  }

  /** K5: the last one takes its place. */
  #unregister(registration: Registration): void {
    const index = this.#registrations.indexOf(registration);
    if (index < 0) return;
    const rest = this.#registrations.slice();
    const last = rest.pop();
    if (last !== undefined && index < rest.length) rest[index] = last;
    this.#registrations = rest;
    this.#byMatch = [];
  }
}

const none: readonly never[] = [];
