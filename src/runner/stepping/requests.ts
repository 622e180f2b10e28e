// What a test and its simulation say to each other. It can all be cloned, since a program runs in another thread.

import type { Duration, Time } from "../../kernel/time.ts";
import type { Fault } from "../../scenario/faults/settings.ts";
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
