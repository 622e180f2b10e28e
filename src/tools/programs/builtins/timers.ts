import timers from "node:timers";
import promised from "node:timers/promises";
import { type Duration, microsecond, millisecond, type Time } from "../../../kernel/time.ts";
import type { Cancellable } from "../../../protocols/protocol.ts";
import { currentContext } from "../async-context.ts";
import { type Life, perLife } from "../life.ts";
import { type Callback, virtualize, virtualizeValue } from "../patch.ts";
import { virtualizeGlobal } from "./global-object.ts";

/** Without `milliseconds` it is an immediate. */
interface TimerOptions {
  readonly milliseconds?: unknown;
  readonly repeats?: boolean;
  readonly values?: readonly unknown[];
}

/** The timers that a program has turned into numbers. */
const numberedOf = perLife(() => ({ last: 0, timers: new Map<number, VirtualTimer>() }));

/** What `setTimeout`, `setInterval` and `setImmediate` return. */
export class VirtualTimer {
  readonly #life: Life;
  readonly #callback: Callback;
  readonly #options: TimerOptions;
  readonly #delay: Duration;
  readonly #context = currentContext();
  readonly #note: ReturnType<Life["host"]["watchTimer"]>;
  #due: Time = 0;
  #pending: Cancellable | null = null;
  #id = 0;
  #isClosed = false;
  #hasRef = true;

  constructor(life: Life, callback: Callback, options: TimerOptions) {
    if (typeof callback !== "function")
      throw Object.assign(new TypeError('The "callback" argument must be of type function'), {
        code: "ERR_INVALID_ARG_TYPE",
      });
    const given = Number(options.milliseconds);
    const milliseconds = given >= 1 && given < 2 ** 31 ? Math.trunc(given) : 1;
    this.#life = life;
    this.#callback = callback;
    this.#options = options;
    this.#delay = "milliseconds" in options ? milliseconds * millisecond : microsecond;
    this.#note = life.host.watchTimer(this.#delay, options.repeats === true);
    this.refresh();
  }

  /** Sockets refresh their timers all the time, so a pending event stays, and finds out later that it is early. */
  refresh(): this {
    if (!this.#isClosed) this.#note?.("set");
    return this.#restart();
  }

  #restart(): this {
    this.#due = this.#life.host.now() + this.#delay;
    if (!this.#isClosed && this.#pending === null) this.#wait();
    return this;
  }

  #wait(): void {
    const life = this.#life;
    this.#pending = life.after(this.#due - life.host.now(), () => {
      this.#pending = null;
      if (this.#isClosed) return;
      if (life.host.now() < this.#due) return this.#wait();
      this.#note?.("fired");
      if (this.#options.repeats) this.#restart();
      else this.#forget();
      this.#context.runInAsyncScope(this.#callback, this, ...(this.#options.values ?? []));
    });
  }

  #forget(): void {
    if (this.#id !== 0) numberedOf(this.#life).timers.delete(this.#id);
  }

  close(): this {
    this.#isClosed = true;
    this.#note?.("cancelled");
    this.#pending?.cancel();
    this.#forget();
    return this;
  }

  ref(): this {
    this.#hasRef = true;
    return this;
  }

  unref(): this {
    this.#hasRef = false;
    return this;
  }

  hasRef(): boolean {
    return this.#hasRef;
  }

  [Symbol.dispose](): void {
    this.close();
  }

  [Symbol.toPrimitive](): number {
    const numbered = numberedOf(this.#life);
    this.#id ||= ++numbered.last;
    numbered.timers.set(this.#id, this);
    return this.#id;
  }
}

interface Abortable {
  readonly signal?: AbortSignal;
}

function sleep(life: Life, timing: TimerOptions, value?: unknown, { signal }: Abortable = {}): Promise<unknown> {
  return new Promise((resolve, reject) => {
    const abort = () => {
      timer.close();
      const error = new Error("The operation was aborted", { cause: signal?.reason });
      reject(Object.assign(error, { name: "AbortError", code: "ABORT_ERR" }));
    };
    const wake = () => {
      signal?.removeEventListener("abort", abort);
      resolve(value);
    };
    const timer = new VirtualTimer(life, wake, timing);
    if (signal?.aborted) abort();
    else signal?.addEventListener("abort", abort);
  });
}

/** Keeps its rhythm however long the loop's body takes. */
async function* ticks(life: Life, interval: number, value: unknown, options?: Abortable): AsyncGenerator<unknown> {
  const now = () => life.host.now() / millisecond;
  for (let due = now() + interval; ; due += interval)
    yield await sleep(life, { milliseconds: Math.round(due - now()) }, value, options);
}

export function virtualizeTimers(): void {
  // First, since `util.promisify(setTimeout)` leads to these.
  virtualize(promised, "setTimeout", (life, milliseconds, value, options?: Abortable) =>
    sleep(life, { milliseconds }, value, options),
  );
  virtualize(promised, "setImmediate", (life, value, options?: Abortable) => sleep(life, {}, value, options));
  virtualize(promised, "setInterval", ticks);
  virtualize(promised.scheduler, "wait", (life, milliseconds, options?: Abortable) =>
    sleep(life, { milliseconds }, undefined, options),
  );
  virtualize(promised.scheduler, "yield", (life) => sleep(life, {}));
  virtualizeCallbackTimers();
  for (const kind of ["Timeout", "Interval", "Immediate"]) for (const verb of ["set", "clear"]) separate(verb + kind);
  virtualize(AbortSignal, "timeout", (life, milliseconds) => {
    const controller = new AbortController();
    const abort = () => controller.abort(new DOMException("The operation was aborted due to timeout", "TimeoutError"));
    new VirtualTimer(life, abort, { milliseconds });
    return controller.signal;
  });
}

/** Some libraries keep their scheduler's queue on a timer function, so each life gets its own on first use. */
function separate(name: string): void {
  const shared: Callback = Reflect.get(timers, name);
  const ownOf = perLife(() =>
    Object.defineProperties((...values: unknown[]) => shared(...values), Object.getOwnPropertyDescriptors(shared)),
  );
  virtualizeValue(timers, name, ownOf);
  virtualizeGlobal(name, ownOf, shared);
}

function virtualizeCallbackTimers(): void {
  for (const name of ["setTimeout", "setInterval"]) {
    virtualize(timers, name, (life, callback: Callback, milliseconds, ...values) => {
      return new VirtualTimer(life, callback, { milliseconds, repeats: name === "setInterval", values });
    });
  }
  virtualize(timers, "setImmediate", (life, done: Callback, ...values) => new VirtualTimer(life, done, { values }));
  for (const name of ["clearTimeout", "clearInterval", "clearImmediate"]) {
    virtualize(timers, name, (life, timer) => {
      (timer instanceof VirtualTimer ? timer : numberedOf(life).timers.get(Number(timer)))?.close();
    });
  }
}
