import { setImmediate } from "node:timers/promises";
import type { Time } from "../../kernel/time.ts";
import type { CallReply } from "../../simulation/system.ts";
import type { Stepper, StepRequest } from "./requests.ts";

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
