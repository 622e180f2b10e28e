// How asynchronous code runs in a synchronous simulation:
//
// 1. A turn sets the current life, calls one callback, and drains all ticks and microtasks that follow from it.
// 2. Node's timers, clocks and sockets are patched to ask the current life, and give it further turns.
// 3. The thread's real event loop turns only to finish a turn's native work (native/event-loop.ts).
// 4. A process that is dead or paused gets no turns, so its continuations do not run.

import { EventEmitter } from "node:events";
import type { Resumable } from "../../kernel/resumable.ts";
import type { Duration, Time } from "../../kernel/time.ts";
import type { Cancellable } from "../../protocols/protocol.ts";
import type { SystemRun } from "../../simulation/code.ts";
import type { HostedProcess } from "../../simulation/hosted/process.ts";
import { ipOfNode } from "./addresses.ts";
import type { SharedLoop } from "./native/event-loop.ts";
import { drainMicrotasks } from "./node-internals.ts";

/** What the processes of one run share. */
export interface ProgramCluster {
  readonly run: SystemRun;
  /** By node id, while its process exists. */
  readonly lives: ReadonlyMap<number, Life>;
  readonly loop: SharedLoop;
  /** The folder for the nodes' disks. It is made on first use. */
  readonly disks: string;
  /** Takes the error with which a process has failed; throws to end the run. */
  readonly onFailure: (life: Life, error: unknown) => void;
  /** Sees all bytes that are sent; throws to end the run. */
  readonly onSend: ((to: number, data: Uint8Array) => void) | undefined;
}

let current: Life | null = null;

/** Not zero, or a loop that polls the clock with `setImmediate` would stop time. */
const nextIteration: Duration = 1000;

const maxClockReads = 5_000_000;

/** One life of one program's process. */
export class Life {
  readonly host: HostedProcess;
  readonly cluster: ProgramCluster;
  readonly address: string;
  readonly startedAt: Time;
  /** Stands in for the events of `process`. */
  readonly events = new EventEmitter();
  /** The node from which it last received anything. */
  lastSender = 0;
  turns = 0;
  isStopping = false;
  /** Whether its turns may leave work in the real event loop. Only then is it worth looking. */
  usesLoop = false;
  /** It has exited or failed. Its pending microtasks cannot be cancelled, but have no effect. */
  hasEnded = false;
  /** The call of `process.exit`, if its code was not 0. */
  abnormalExit: Error | null = null;
  /** What the kernel would release when the process ends, such as the locks of a database. */
  readonly resources = new Set<() => void>();
  #clockReads = 0;
  #failure: { readonly error: unknown } | null = null;
  readonly #effects: (() => void)[] = [];

  constructor(host: HostedProcess, cluster: ProgramCluster) {
    this.host = host;
    this.cluster = cluster;
    this.address = ipOfNode(host.id);
    this.startedAt = host.now();
  }

  turn(code: () => void): void {
    const { loop } = this.cluster;
    if (loop.mustWait(this)) loop.whenFree(() => this.#takeLateTurn(code));
    else {
      this.#takeTurn(code);
      this.#conclude();
    }
  }

  #takeLateTurn(code: () => void): void {
    this.#takeTurn(code);
    this.#concludeLate();
  }

  #takeTurn(code: () => void): void {
    if (this.hasEnded) return;
    current = this;
    this.turns++;
    this.#clockReads = 0;
    try {
      this.guard(code);
      drainMicrotasks();
    } finally {
      current = null;
    }
    if (this.usesLoop) this.cluster.loop.claim(this);
  }

  *continueTurn(work: Resumable): Resumable {
    current = this;
    yield* work;
    current = null;
    this.#concludeLate();
  }

  #conclude(): void {
    const failure = this.#failure;
    this.#failure = null;
    if (failure !== null) this.cluster.onFailure(this, failure.error);
    for (const effect of this.#effects.splice(0)) effect();
  }

  /** The job that began the turn is over, so its effects need another. */
  #concludeLate(): void {
    const conclude = () => this.host.call(() => this.#conclude());
    if (this.#failure !== null) conclude();
    else if (this.#effects.length > 0) this.host.perform(conclude);
  }

  guard(code: () => void): void {
    try {
      code();
    } catch (error) {
      this.uncaught(error, "uncaughtException");
    }
  }

  uncaught(error: unknown, origin: "uncaughtException" | "unhandledRejection"): void {
    if (this.hasEnded) return;
    try {
      if (origin === "unhandledRejection" && this.events.emit(origin, error)) return;
      if (!this.events.emit("uncaughtException", error, origin)) this.fail(error);
    } catch (again) {
      this.fail(again);
    }
  }

  /** Ends the run after this turn, whatever the program catches. */
  fail(error: unknown): void {
    if (!this.hasEnded) this.#failure = { error };
    this.hasEnded = true;
  }

  /** Ends the process, after what it has sent so far. */
  exit(): void {
    const { host, cluster } = this;
    this.afterTurn(() => host.perform(() => cluster.run.machine(host.id).exit(), host));
    this.hasEnded = true;
  }

  /** For whatever probes see: they may write files and read the real clock, which nothing may during a turn. */
  afterTurn(effect: () => void): void {
    if (!this.hasEnded) this.#effects.push(effect);
  }

  after(delay: Duration, code: () => void): Cancellable {
    return this.host.after(delay, () => this.turn(code));
  }

  /** Runs `code` in the next iteration of the process's event loop. */
  soon(code: () => void): Cancellable {
    return this.after(nextIteration, code);
  }

  readClock(): Time {
    if (++this.#clockReads > maxClockReads) refuseUse("busy waiting", "time stands still while code runs");
    return this.host.now();
  }

  /** To be called before the program sends these bytes on a socket of this life. */
  sending(to: number, data: Uint8Array): void {
    if (current !== this) refuseUse(`using a socket of node ${this.host.id}`, "all nodes share the built-in modules");
    try {
      this.cluster.onSend?.(to, data);
    } catch (error) {
      this.fail(error);
    }
  }
}

/** Thrown to unwind the stack of a process that exits. */
export const exitSignal = new Error("the process has exited");

export function lifeInTurn(): Life | null {
  return current;
}

/** Runs the simulator's own code in the middle of a turn, with the real built-ins. */
export function outsideTurn<Result>(code: () => Result): Result {
  const life = current;
  current = null;
  try {
    return code();
  } finally {
    current = life;
  }
}

/** An error whose stack is deep enough to reach from inside a package to the user's line. */
export function deepError(message: string): Error {
  const { stackTraceLimit } = Error;
  Error.stackTraceLimit = 200;
  const error = new Error(message);
  Error.stackTraceLimit = stackTraceLimit;
  return error;
}

/** Ends the run, even if the program catches the error. */
export function refuseUse(what: string, hint?: string): never {
  const error = deepError(`${what} cannot be simulated${hint === undefined ? "" : `; ${hint}`}`);
  current?.fail(error);
  throw error;
}

/** State that each life has for itself, made on first use. */
export function perLife<State>(create: (life: Life) => State): (life: Life) => State {
  const states = new WeakMap<Life, State>();
  return (life) => states.getOrInsertComputed(life, create);
}
