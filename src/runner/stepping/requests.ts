// What a test and its simulation say to each other. It can all be cloned, since a program runs in another thread.

import { setImmediate } from "node:timers/promises";
import type { Duration, Time } from "../../kernel/time.ts";
import type { Fault } from "../../scenario/faults/settings.ts";
import type { CallReply } from "../../simulation/system.ts";
import type { SimulationResult } from "../threads/simulator.ts";

export interface CallRequest {
  readonly kind: "call";
  readonly node: number;
  readonly method: string;
  readonly values: readonly unknown[];
  readonly timeout: Duration;
}

export type StepRequest =
  | CallRequest
  | { readonly kind: "advance"; readonly span: Duration }
  /** Answered with the fault's index. */
  | { readonly kind: "fault"; readonly fault: Fault }
  | { readonly kind: "end"; readonly index: number }
  /** Answered with those of the nodes that were running anyway. */
  | { readonly kind: "release"; readonly nodes: readonly number[] }
  | { readonly kind: "finish" };

export type StepOutcome = { readonly value: unknown } | { readonly error: unknown };

export interface StepResult {
  readonly now: Time;
  /** By the ids of the requests that are done. */
  readonly outcomes: ReadonlyMap<number, StepOutcome>;
}

/** The answer to `finish`. */
export interface StoppedRun extends SimulationResult {
  readonly faults: readonly Fault[];
  /** The message of the node's error that ended the run. */
  readonly failure: string | undefined;
  /** It was found only at the end, so no request has been rejected with it. */
  readonly isUnreported: boolean;
}

export interface Stepper {
  /** Returns the request to pass to `step`; throws if it cannot take this one. */
  accept?(request: StepRequest): StepRequest;
  /** Begins the requests, and runs until any request is done, or for a while. Throws what ends the run. */
  step(requests: ReadonlyMap<number, StepRequest>): StepResult | Promise<StepResult>;
  close?(): void;
}

/** Kept here, since a test may replace the timers with fakes. */
const nextTask = setImmediate;

/**
 * Steps a run for as long as requests are pending. Between steps the test's promise callbacks run to their end, so
 * whatever they ask for begins at the same virtual time on every machine.
 */
export class RequestQueue {
  now: Time = 0;
  readonly #stepper: Stepper;
  readonly #pending = new Map<number, CallReply>();
  #unsent = new Map<number, StepRequest>();
  #lastId = 0;
  #isStepping = false;
  #end: { readonly error: unknown } | null = null;

  constructor(stepper: Stepper) {
    this.#stepper = stepper;
  }

  async ask<Value>(request: StepRequest): Promise<Value> {
    try {
      return await this.#enqueue(request);
    } catch (error) {
      // The error comes from a later step or another thread, so its stack lacks the line of the test that waits.
      const callers = new Error().stack?.match(/\n +at async .*/g)?.join("") ?? "";
      if (error instanceof Error && !error.stack?.includes(callers)) Reflect.set(error, "stack", error.stack + callers);
      throw error;
    }
  }

  #enqueue<Value>(request: StepRequest): Promise<Value> {
    return new Promise((resolve, reject) => {
      if (this.#end !== null) throw this.#end.error;
      this.#unsent.set(++this.#lastId, this.#stepper.accept?.(request) ?? request);
      this.#pending.set(this.#lastId, { resolve, reject });
      if (!this.#isStepping) this.#step().catch((error) => this.close(error));
    });
  }

  /** Rejects all pending and later requests. */
  close(error: unknown): void {
    this.#end ??= { error };
    for (const { reject } of this.#pending.values()) reject(error);
    this.#pending.clear();
    this.#stepper.close?.();
  }

  async #step(): Promise<void> {
    this.#isStepping = true;
    for (await nextTask(); this.#pending.size > 0; await nextTask()) {
      const requests = this.#unsent;
      this.#unsent = new Map();
      const { now, outcomes } = await this.#stepper.step(requests);
      this.now = now;
      for (const [id, outcome] of outcomes) {
        if ("error" in outcome) this.#pending.get(id)?.reject(outcome.error);
        else this.#pending.get(id)?.resolve(outcome.value);
        this.#pending.delete(id);
      }
    }
    this.#isStepping = false;
  }
}
