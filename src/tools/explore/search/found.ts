import type { Duration } from "../../../kernel/time.ts";
import { isCensored } from "../../../measure/metrics/metric-values.ts";
import { formatShortfall } from "../../../report/delivery.ts";
import type { Failure, Trial } from "../trial.ts";
import type { FaultPlan } from "./fault-plan.ts";
import type { Goal } from "./goal.ts";
import type { Shrunk } from "./shrink.ts";

/** A run of an exploration. */
export interface ExploredRun {
  readonly seed: number;
  /** What differs from the scenario, as `--set` takes it; empty for the scenario as it is written. */
  readonly settings: readonly string[];
  /** The more, the worse; Infinity where it cannot be worse. */
  readonly badness: number;
  /** The lower bound of the goal's metric, where it is censored. */
  readonly atLeast?: number;
  /** How many updates did not reach every node, in words; absent: none. */
  readonly shortfall?: string;
  readonly failures: readonly Failure[];
  /** How many different situations it and all runs before it have shown. */
  readonly situations: number;
}

/** The faults of a search, and what it has judged under them. */
export interface TriedFaults {
  /** How many there were of each kind, in all runs. */
  readonly tried: Readonly<Record<string, number>>;
  /** Null: there were only the scenario's own. */
  readonly invented: FaultPlan | null;
  readonly recovery: Duration;
  /** The expectations that apply under invented faults, and those that do not. */
  readonly checked: readonly string[];
  readonly skipped: readonly string[];
  /** Runs that passed only with more time than `recovery`. */
  readonly slowRuns: number;
  /** Runs whose faults left nothing to judge. */
  readonly unprovenRuns: number;
  /** Why, in the last of them. */
  readonly whyUnproven: string | null;
}

/** The result of an exploration. */
export interface ExplorationResult {
  readonly name: string;
  readonly goal: Goal;
  readonly faults: TriedFaults;
  /** In the order of the search. */
  readonly runs: readonly ExploredRun[];
  /** The worst of all; null when it is no worse than the scenario as it is written. */
  readonly worst: ExploredRun | null;
  readonly shrunk: Pick<Shrunk, "runs" | "needed" | "isMinimal"> | null;
}

/** How many times as bad as with other seeds alone a run has to be to count as a finding. */
export const notable = 1.5;

/** What a run left undone, to be said with its value. */
export function caveatsOf(goal: Goal, trial: Trial): Pick<ExploredRun, "atLeast" | "shortfall"> {
  const { metrics } = trial;
  if (metrics === null) return {};
  const atLeast = goal.kind === "metric" && isCensored(trial, goal.metric.name) ? metrics[goal.metric.name] : null;
  const shortfall = formatShortfall([{ metrics }]);
  return { ...(atLeast == null ? {} : { atLeast }), ...(shortfall === null ? {} : { shortfall }) };
}

export function isAsWritten({ settings }: ExploredRun): boolean {
  return settings.length === 0;
}

/** Null for none. The first of several that are as bad. */
export function worstOf(runs: readonly ExploredRun[]): ExploredRun | null {
  return runs.reduce<ExploredRun | null>(
    (worst, run) => (worst === null || isWorseThan(run, worst) ? run : worst),
    null,
  );
}

function isWorseThan(run: ExploredRun, other: ExploredRun): boolean {
  if (run.badness !== other.badness) return run.badness > other.badness;
  return (run.atLeast ?? Number.POSITIVE_INFINITY) > (other.atLeast ?? Number.POSITIVE_INFINITY);
}
