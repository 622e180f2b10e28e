import type { Info } from "./info.ts";
import type { CloseCode } from "./peers/close-reason.ts";
import type { Stamp } from "./stamp.ts";
import type { Request, Response } from "./wire/messages.ts";

/**
 * What a node needs from outside: clock, random numbers, streams, and a scheduler for its activities. The simulation
 * gives it over virtual time and a virtual network; a server would give it over timers and gRPC.
 *
 * Rules: V2, T2, B.15 (what is left to the world).
 */
export interface Environment {
  /** The node's wall clock, for stamps and expiry. It may be wrong, and may be set. */
  wallTime(): Stamp;
  /** Nanoseconds since some moment, by a clock that is never set: what spans are measured with, as Go does. */
  elapsed(): number;
  /** Uniform in [0, 1). */
  uniform(): number;
  /** A loop of `owner`, asleep; `stream`: on which its passes send, if any. */
  activity(owner: Loops, stream: ClientStream | ServerStream | null): Activity;
  /** Only a simulation has it. Without it, loops run in the order in which they are woken. */
  readonly scheduling?: Scheduling;
  /** Whether the name in this address can be resolved. If not, the address is skipped (T2, L2). */
  resolves(address: string): boolean;
  /** Opens a stream to an address. The handler is never called before this returns. */
  dial(address: string, handler: ClientStreamHandler): ClientStream;
}

/** Decides the two races that CockroachDB leaves to Go's scheduler, so that a simulation can match its recordings. */
export interface Scheduling {
  /** Wakes both; which of them runs first is open (V2). */
  race(sender: Activity, receiver: Activity): void;
  /**
   * Whether a client that has received infos sends its own before it reads the next Response, which may refuse it
   * (B.15). Null: whichever comes first. Asked once for each client.
   */
  sendsAhead(): boolean | null;
}

export interface ClientStream {
  /** The message can be read until this returns; `copyMessage` makes one to keep. */
  send(message: Request): void;
  close(): void;
}

export interface ClientStreamHandler {
  opened(): void;
  /** The message need not stay valid after this returns. */
  received(message: Response): void;
  closed(reason: string | null): void;
}

export interface ServerStream {
  /** As `ClientStream.send`. */
  send(message: Response): void;
  close(reason: string | null): void;
}

export interface ServerStreamHandler {
  /** As `ClientStreamHandler.received`. */
  received(message: Request): void;
  closed(reason: string | null): void;
}

/**
 * Owner of activities. An object instead of a function for each: a cluster has a dozen activities for each of its
 * nodes.
 */
export interface Loops {
  /** One pass of the loop. */
  pass(loop: Activity): void;
}

/**
 * A loop of the original, divided into passes. At most one signal is pending: however many arrive before a pass, it
 * runs once and sees all their effects. The environment implements wake-ups and timers.
 */
export abstract class Activity {
  readonly #owner: Loops;
  #signalled = false;
  #delayed = false;
  #stopped = false;

  constructor(owner: Loops) {
    this.#owner = owner;
  }

  /** Calls `run` once, soon, and not before the stream takes another message. */
  abstract wake(): void;
  /** Signals it `delay` nanoseconds from now; setting it again replaces the earlier one. */
  abstract setTimer(delay: number): void;
  abstract clearTimer(): void;

  /** False if a pass was pending already. */
  signal(): boolean {
    const isFirst = this.claim();
    if (isFirst) this.wake();
    return isFirst;
  }

  /** Signals `delay` nanoseconds from now, unless that is under way already. */
  signalAfter(delay: number): void {
    if (delay === 0) this.signal();
    if (delay === 0 || this.#delayed || this.#stopped) return;
    this.#delayed = true;
    this.setTimer(delay);
  }

  /**
   * Marks the activity as pending without scheduling it; the caller must ensure that `run` follows. False if it was
   * pending already.
   */
  claim(): boolean {
    if (this.#signalled || this.#stopped) return false;
    this.#signalled = true;
    return true;
  }

  run(): void {
    this.#signalled = false;
    this.#delayed = false;
    if (!this.#stopped) this.#owner.pass(this);
  }

  /** Stops everything, including timers. */
  stop(): void {
    this.#stopped = true;
    this.clearTimer();
  }
}

/**
 * What made a client start: a loop of the node, another node's forward, a call of `connect`, or a peer that its policy
 * names.
 */
export type DialCause = "bootstrap" | "forward" | "tighten" | "call" | "policy";

/** Events of a node's connections, for observers. */
export type ConnectionEvent =
  /** A client started to dial; why. */
  | { readonly type: "dialled"; readonly address: string; readonly cause: DialCause }
  /** A client's connection ended or never came up. */
  | {
      readonly type: "hung-up";
      readonly address: string;
      readonly peerId: number;
      readonly reason: string;
      readonly code: CloseCode;
    }
  | { readonly type: "accepted"; readonly peerId: number }
  | { readonly type: "refused"; readonly peerId: number; readonly alternateId: number }
  | { readonly type: "duplicate"; readonly peerId: number }
  | { readonly type: "left"; readonly peerId: number }
  | { readonly type: "culled"; readonly peerId: number };

/** Observes a node. It must not change anything. */
export interface Observer {
  /** An info entered the store: published here or accepted from a peer. */
  stored(info: Info): void;
  /**
   * The store rejected a value that the node published, since it holds a different one that is as new or newer (S4).
   */
  refused(key: string): void;
  /** `count` callbacks ran (K3). */
  calledBack(count: number): void;
  /** An info was queued while its callback worker was busy; `count` wait there now. */
  callbacksWait(count: number): void;
  /** A callback that takes time was called; its info had waited for this many nanoseconds. */
  callbackStarted(waited: number): void;
  /** A delta was received; `fresh` of its infos were accepted. */
  combined(received: number, fresh: number): void;
  connection(event: ConnectionEvent): void;
}
