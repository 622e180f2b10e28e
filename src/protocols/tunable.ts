import type { OptionValue } from "./options.ts";

/** The options that `gossipsim tune` may vary, by name, with their values as a scenario writes them. */
export type Tunable = Readonly<Record<string, TunableValues>>;

/** A list, or a range as in a sweep: `[1, 2, 4]`, `{ from: "50 ms", to: "1 s", scale: "log" }`. */
export type TunableValues =
  | readonly OptionValue[]
  | {
      readonly from: string | number;
      readonly to: string | number;
      readonly values?: number;
      readonly step?: string | number;
      readonly scale?: "linear" | "log";
    };

/** What the ranges of a shipped protocol may depend on. */
export interface TuningContext {
  readonly preset: string;
  /** The protocol's options, in base units. */
  readonly options: Readonly<Record<string, unknown>>;
  /** The metrics that the scenario optimizes or limits. */
  readonly metrics: readonly string[];
}

export interface ConfigurationToWrite {
  readonly preset: string;
  /** All of them, in base units. */
  readonly options: Readonly<Record<string, unknown>>;
  /** Options to write even where they are the preset's. */
  readonly chosen: readonly string[];
}

/** Lines for the configuration of a real program. */
export interface WrittenConfiguration {
  readonly program: string;
  readonly lines: readonly string[];
}
