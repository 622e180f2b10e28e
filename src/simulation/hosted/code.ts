import type { Time } from "../../kernel/time.ts";

/** Where and when a user's code was running. */
export interface CodeMoment {
  readonly node: number;
  readonly time: Time;
}

/** What a process needs, besides the protocol itself, to run it. */
export interface HostedCode {
  /** The protocol's options, in base units. */
  readonly options: Record<string, unknown>;
  /** What to throw when an error of the protocol ends the run. */
  failure(error: unknown, at: CodeMoment): unknown;
}
