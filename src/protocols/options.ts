/**
 * Options are declared as plain data, so that a protocol imports nothing, and a thread that simulates loads no schema
 * library.
 */
export type OptionSpecs<Options> = { readonly [Name in keyof Options]-?: OptionSpec };

export type OptionSpec = OptionType & {
  readonly description?: string;
  /** The default value in scenario notation, such as `"200 ms"`. A shipped protocol has presets instead. */
  readonly default?: string | number | boolean;
};

/**
 * A scenario writes durations, sizes and shares with their units; the protocol gets nanoseconds, bytes and fractions of
 * one.
 */
export type OptionType =
  | { readonly type: "duration" | "size" | "integer" | "number"; readonly min?: number; readonly max?: number }
  | { readonly type: "share" | "boolean" }
  | { readonly type: "choice"; readonly of: readonly string[] };

export type OptionValue = string | number | boolean;
