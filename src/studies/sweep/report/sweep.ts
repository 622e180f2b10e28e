import type { ExpectedValue } from "../../../measure/measurements.ts";
import type { MetricValues, RunMetrics } from "../../../measure/metrics/metric-values.ts";
import type { ConvergenceCurves } from "../../../measure/updates/convergence-curves.ts";
import type { Defect } from "../../../report/health/defect.ts";
import type { SetUp } from "../../../report/scorecard/set-up.ts";
import type { Expectation } from "../../../scenario/expect/settings.ts";
import { type MetricName, metrics, metricsNamed } from "../../../scenario/metrics/catalog.ts";
import type { Metric } from "../../../scenario/metrics/metric.ts";
import type { Price } from "../../../scenario/network/settings.ts";
import type { Scenario } from "../../../scenario/scenario.ts";
import type { Axis, PointLevels } from "../../../scenario/sweep/sweep.ts";

/** A sweep and its results so far. */
export interface SweepResult {
  /** The name of the scenario that is swept. */
  readonly name: string;
  readonly description: string;
  /** The protocols, policies and overlays of its points. */
  readonly subject?: string;
  /** How it was measured, for `--verbose`. */
  readonly method?: string;
  /** Of all points together. */
  readonly setUp?: SetUp;
  /** Warnings about settings that do not do what they seem to. */
  readonly remarks?: readonly string[];
  /** How the finished runs of a point fail to do their job. */
  readonly defectsAt?: (point: number, runs: readonly SweepRun[]) => readonly Defect[];
  /** What the scenario guesses. */
  readonly assumed?: readonly string[] | undefined;
  readonly axes: readonly Axis[];
  /** Every point of the grid, or every sample, by its number from 0. */
  readonly points: readonly PointLevels[];
  /** For the window and the faults in figures. */
  readonly scenarioAt?: (point: number) => Scenario;
  /** The seeds, which all points share. */
  readonly seeds: readonly number[];
  /**
   * What is drawn against the parameters; not empty. The first time and the first size, or else rate, make the plane of
   * time against bytes.
   */
  readonly metrics: readonly MetricName[];
  /** Those of `metrics` that describe the faults. They choose no point. */
  readonly ofFaults?: readonly MetricName[];
  /** The scenario's `sweep.metrics`, and the rows that its `scorecard` adds. */
  readonly asked?: readonly string[] | undefined;
  readonly added?: readonly string[] | undefined;
  readonly pricePerGB?: Price | undefined;
  /**
   * The finished runs of a point in the order of the seeds. Read anew at each call: 10,000 runs need not be in memory
   * at once.
   */
  readonly runsOf: (point: number) => readonly SweepRun[];
  /** The names of the metrics that some run has; by default those of CockroachDB's protocol. */
  readonly measured?: readonly string[];
  /** By point, then by seed. Runs that are neither here nor finished are missing: the sweep was interrupted. */
  readonly failed: readonly FailedSweepRun[];
  /** Points then differ in their seeds, so nothing is judged, ranked or fitted. */
  readonly isInterrupted?: boolean;
  /** Absent where the scenario expects nothing. */
  readonly expect?: {
    /** The expectations that are about the metrics themselves, not about some keys, nodes or another time. */
    readonly limits: readonly Expectation[];
    /** A verdict on each expectation, given at least one finished run of the point. */
    readonly judge: (point: number, runs: readonly SweepRun[]) => readonly PointVerdict[];
  };
}

export interface PointVerdict {
  /** The metric and the part of the run. */
  readonly subject: string;
  readonly met: boolean;
  /** What was measured, in words. */
  readonly finding: string;
  /** By what share of the limit it is missed: 0 where it is met, and the largest number where there is no telling. */
  readonly miss: number;
}

/** The metrics on which `expect` sets a limit. */
export function limitedMetrics({ expect }: SweepResult): MetricName[] {
  return [...new Set(expect?.limits.map(({ metric }) => metric as MetricName))];
}

/** The metrics that are drawn, then the others that have a limit. */
export function shownMetrics(sweep: SweepResult): MetricName[] {
  return [...new Set([...sweep.metrics, ...limitedMetrics(sweep)])];
}

/** The metrics that choose a point, and of which the texts speak. */
export function rankedMetrics({ metrics, ofFaults = [] }: SweepResult): MetricName[] {
  return metrics.filter((name) => !ofFaults.includes(name));
}

/** The metrics of the page's charts, and of the tables of growth. With faults, the ranked ones depend on the duration. */
export function featuredMetrics(sweep: SweepResult): MetricName[] {
  return [...new Set([...(sweep.ofFaults?.length ? sweep.ofFaults : rankedMetrics(sweep)), ...limitedMetrics(sweep)])];
}

/** One finished run. */
export interface SweepRun extends RunMetrics {
  readonly seed: number;
  /** Digest of everything that happened. */
  readonly fingerprint: string;
  /** Absent where they were not recorded. */
  readonly curves?: ConvergenceCurves;
  /** The values of the expectations that are not among the metrics, for `judge`. */
  readonly expected?: Readonly<Record<string, ExpectedValue>>;
  readonly causes?: readonly string[];
  /** All of the list, by name. */
  readonly metrics: MetricValues;
}

export interface FailedSweepRun {
  readonly point: number;
  readonly seed: number;
  /** Why the run failed, in one line. */
  readonly reason: string;
}

/** How many runs there are to be, and what came of them. */
export interface RunCounts {
  readonly total: number;
  readonly finished: number;
  readonly failed: number;
  readonly missing: number;
}

export function measuredIn({ measured = [] }: SweepResult): readonly Metric<MetricName>[] {
  return measured.length === 0 ? metrics : metricsNamed(measured);
}
