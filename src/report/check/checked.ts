import type { Comparison } from "../compare/comparison.ts";
import type { ShownDivergence } from "../compare/comparison-text.ts";
import type { Recorded } from "../run/record.ts";
import type { FailedRun } from "../run/report.ts";

/** The result of checking one scenario against its expectations and its baseline. */
export interface CheckedScenario {
  readonly name: string;
  /** As the user named it. */
  readonly file: string;
  /** The seeds that were run. */
  readonly seeds: readonly number[];
  /** In the order of the scenario's `expect`. */
  readonly expectations: readonly CheckedExpectation[];
  /** All metrics of the runs, also those that a short baseline omits; null when every run failed. */
  readonly current: Recorded | null;
  /** Null: there is no baseline to compare with. */
  readonly comparison: Comparison | null;
  /** Where the events first differ, for the first seed in which they do. */
  readonly divergence: ShownDivergence | null;
  /** Failed runs. With any, the scenario has no other result. */
  readonly failed: readonly FailedRun[];
}

/** Whether baselines are compared with (`none`), were recorded (`done`), or could not be recorded (`withheld`). */
export type Recording = "none" | "done" | "withheld";

/** An expectation of the scenario, and its result. */
export interface CheckedExpectation {
  /** `bytes.total at most 40 MiB`. */
  readonly label: string;
  readonly met: boolean;
  /** `41.2 MiB, 3 % over, worst seed 7`. */
  readonly words: string;
}

/**
 * `failed`: a run failed. `violated`: an expectation is violated. `changed`: against the baseline, with all
 * expectations met.
 */
export type Outcome = "ok" | "changed" | "violated" | "failed";

export function outcomeOf({ expectations, comparison, failed }: CheckedScenario): Outcome {
  if (failed.length > 0) return "failed";
  if (expectations.some(({ met }) => !met)) return "violated";
  return comparison?.verdict === "changed" ? "changed" : "ok";
}

/** With `--update`, what happened to the baseline; otherwise whether it matches. */
export type State = Outcome | "tolerated" | "new" | "as before" | "updated";

export function stateOf(checked: CheckedScenario, recording: Recording): State {
  const outcome = outcomeOf(checked);
  const verdict = checked.comparison?.verdict;
  if (outcome === "failed" || outcome === "violated") return outcome;
  if (recording !== "done") return verdict === "tolerated" ? verdict : outcome;
  return verdict === undefined ? "new" : verdict === "same" ? "as before" : "updated";
}

/** Whether there is more to say than its row in the overview. */
export function hasDetails(checked: CheckedScenario): boolean {
  return outcomeOf(checked) !== "ok" || checked.comparison?.verdict === "tolerated";
}
