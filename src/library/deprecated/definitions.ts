import type { ScenarioDefinition, Shortened } from "../../scenario/definition.ts";
import { ScenarioError } from "../../scenario/scenario-error.ts";

/** `ScenarioDefinition` with the fields of commit 2e5641a. */
export type PublicDefinition = WithOldFields<ScenarioDefinition>;

/** What the library takes as a scenario in code: a `ScenarioDefinition`, or one with short forms such as `nodes`. */
export type ScenarioInput = PublicDefinition | Shortened<ScenarioDefinition>;

type WithOldFields<Definition> = {
  readonly [Key in keyof Definition]: Key extends "workload"
    ? WithOldOptions<Definition[Key]>
    : Key extends "sweep"
      ? Definition[Key] | OldSweep
      : Definition[Key];
};

type WithOldOptions<Workload> = Workload extends readonly (infer Item)[]
  ? readonly (Item extends { readonly use: unknown } ? Item & OldOptions : Item)[]
  : Workload;

interface OldOptions {
  /** @deprecated Write `use: { version, storesPerNode }`. */
  readonly storesPerNode?: number | undefined;
  /** @deprecated Write `use: { version, storeSize }`. */
  readonly storeSize?: string | undefined;
}

interface OldSweep {
  /** @deprecated Use `metrics`. */
  readonly figures: readonly string[];
  readonly [path: string]: unknown;
}

/** Programs rely on a `ScenarioError` whose message is one line, however many mistakes it lists. */
export function withOneLineErrors<Result>(read: () => Result): Result {
  try {
    return read();
  } catch (error) {
    if (error instanceof ScenarioError) error.message = error.lines.join("; ");
    throw error;
  }
}
