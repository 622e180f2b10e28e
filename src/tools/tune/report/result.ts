import type { WrittenConfiguration } from "../../../protocols/tunable.ts";
import type { Scorecard } from "../../../report/scorecard/scorecard.ts";
import type { MetricUnit } from "../../../scenario/metrics/metric.ts";

/** What `tune` has found, as `tuning.json` holds it. Values are in base units. */
export interface TuningResult {
  readonly format: "gossipsim-tuning/2";
  /** The name of the scenario. */
  readonly name: string;
  /** Its protocol, policy and overlay. */
  readonly subject: string;
  /**
   * `tuned`: use `recommended`. `unchanged`: the present settings meet the requirements, and nothing was confirmed to
   * be better. `unconfirmed`: what met them in the search failed on new seeds. `infeasible`: nothing that was tried met
   * them.
   */
  readonly outcome: "tuned" | "unchanged" | "unconfirmed" | "infeasible";
  readonly objectives: readonly {
    readonly metric: string;
    readonly unit: MetricUnit;
    readonly direction: "minimize" | "maximize";
  }[];
  /** The fields that varied, with their values as `--set` takes them. */
  readonly axes: readonly {
    readonly path: string;
    readonly values: readonly string[];
    readonly present: string | null;
  }[];
  readonly seeds: { readonly search: readonly number[]; readonly confirmation: readonly number[] };
  readonly runs: { readonly budget: number; readonly done: number };
  /** The scenario as it is. */
  readonly present: TunedSettings;
  /** The winner, or the Pareto front by its first metric; empty unless the outcome is `tuned`. */
  readonly recommended: readonly TunedSettings[];
  /** Finalists that on the new seeds did not meet the requirements, or were no better. */
  readonly rejected: readonly TunedSettings[];
  /** Null unless the outcome is `infeasible`. */
  readonly nearest: TunedSettings | null;
  /** All that were run, in that order; the present settings first. */
  readonly candidates: readonly TriedCandidate[];
  readonly skipped: readonly SkippedCandidate[];
  /** The present settings beside the recommended or the nearest ones. */
  readonly scorecard?: Scorecard;
}

/** Settings with their results. */
export interface TunedSettings {
  /** What they change, as `--set` takes it. */
  readonly settings: readonly string[];
  /** The value on each axis. */
  readonly values: readonly (string | null)[];
  /** The `--set` options for a shell, with those that the search was given. */
  readonly set: string;
  /** Repeats the runs of `seeds`. */
  readonly command: string;
  /** The settings in the real program's configuration format; null if the protocol has none. */
  readonly configuration: WrittenConfiguration | null;
  /** The seeds behind `metrics`: the confirmation's, if these settings got that far. */
  readonly seeds: readonly number[];
  /** Whether the settings meet the requirements, on the search's seeds too. */
  readonly meets: boolean;
  readonly requirements: readonly Requirement[];
  /** What did not reach every node, in words; null for nothing. */
  readonly loss: string | null;
  /** What they do, or may do untested, to membership and failure detection. */
  readonly warnings: readonly string[];
  /** The objectives, then some key metrics. */
  readonly metrics: readonly ComparedMetric[];
}

export interface Requirement {
  readonly subject: string;
  readonly met: boolean;
  /** What was measured, in words. */
  readonly finding: string;
  /** It is no part of `expect`, and keeps the search from a broken cluster. */
  readonly isImplied?: true;
  /** It is no part of `expect`: an objective has no exact value. */
  readonly isUnranked?: true;
}

export interface ComparedMetric {
  readonly name: string;
  readonly unit: MetricUnit;
  /** Null unless every run has a value. */
  readonly mean: number | null;
  /** How many runs have none. */
  readonly missing: number;
  /** The mean is only a lower bound. */
  readonly censored: boolean;
  /** Against the present settings, seed by seed; null unless both have exact values. */
  readonly change: MetricChange | null;
}

/** Intervals are at 95 %, and null for one seed. */
export interface MetricChange {
  readonly mean: number;
  readonly interval: readonly [number, number] | null;
  /** The difference as a share of the current settings' mean; null if that mean is 0. */
  readonly relative: number | null;
  readonly relativeInterval: readonly [number, number] | null;
}

/** A candidate's results on the search seeds that it ran. */
export interface TriedCandidate {
  readonly settings: readonly string[];
  /** The number of runs after which the search found it. */
  readonly foundAt: number;
  readonly seeds: number;
  readonly meets: boolean;
  /** The safeguards that it fails, if it meets everything else. */
  readonly safeguards: readonly string[];
  /** The means of the objectives; null without exact values. */
  readonly means: readonly number[] | null;
}

export interface SkippedCandidate {
  readonly settings: readonly string[];
  /**
   * `invalid`: its values do not go together. `abandoned`: its run was far longer than one with the present settings,
   * or would not fit into memory.
   */
  readonly kind: "invalid" | "failed" | "abandoned";
  readonly reason: string;
}
