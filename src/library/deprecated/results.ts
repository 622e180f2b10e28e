// The library's results as programs get them: today's, with the names of commit 2e5641a beside the present ones.

import type { Release } from "../../gossip/releases/versions.ts";
import type { Measurements } from "../../measure/measurements.ts";
import type { MetricValues } from "../../measure/metrics/metric-values.ts";
import type { BaselineFindings } from "../../report/check/baseline-comparison.ts";
import type { Change, Comparison } from "../../report/compare/comparison.ts";
import type { Report, ReportedRun } from "../../report/run/report.ts";
import type { Verdict } from "../../report/run/verdicts.ts";
import type { Scorecard } from "../../report/scorecard/scorecard.ts";
import type { cockroachKinds } from "../../scenario/cockroach/metrics.ts";
import type { ProtocolSettings } from "../../scenario/cockroach/settings.ts";
import {
  renamedInComparison,
  renamedInScenario,
  withOldReportNames,
  withOldRunNames,
} from "../../scenario/compat/old-names.ts";
import { withNewNames, withOldNames } from "../../scenario/compat/renamed.ts";
import type { HostedSettings } from "../../scenario/protocol/settings.ts";
import type { Scenario } from "../../scenario/scenario.ts";

type Expectation = Scenario["expect"][number];
type Tolerance = Scenario["tolerances"][number];

/** `Base` with these members added or replaced. */
type With<Base, Members> = Omit<Base, keyof Members> & Members;

interface OldMetric<Value> {
  /** @deprecated Use `metric`. */
  readonly figure: Value;
}

interface OldMetrics<Value> {
  /** @deprecated Use `metrics`. */
  readonly figures: Value;
}

interface OldMet {
  /** @deprecated Use `met`. */
  readonly kept: boolean;
}

/** The type of `preset` is the released union, although it holds the name of any preset. */
type ReleasedProtocol = With<ProtocolSettings, { readonly preset: Release }>;

/** No union, so that programs that read CockroachDB's options still compile. */
type PublicProtocol = ReleasedProtocol & {
  /** The options of a protocol other than CockroachDB's, which has only these and `preset`. */
  readonly options?: HostedSettings["options"];
};

type ByKind = Measurements["bytes"]["byKind"];

interface ScenarioMembers {
  readonly protocol: PublicProtocol;
  readonly groupReleases: readonly With<Scenario["groupReleases"][number], { readonly protocol: ReleasedProtocol }>[];
  readonly expect: readonly (Expectation & OldMetric<Expectation["metric"]>)[];
  readonly tolerances: readonly (Tolerance & OldMetrics<string>)[];
}

export interface PublicScenario extends With<Scenario, ScenarioMembers> {}

export interface PublicMeasurements extends Measurements {
  /** Runs of other protocols have their own kinds in place of CockroachDB's. */
  readonly bytes: With<
    Measurements["bytes"],
    { readonly byKind: ByKind & Record<(typeof cockroachKinds)[number], ByKind[string]> }
  >;
  /** @deprecated Use `expected`. */
  readonly promised: Measurements["expected"];
  /** @deprecated Use the `faults` whose `to` is null. */
  readonly openFaults: readonly string[];
}

export interface PublicRun extends ReportedRun, OldMetrics<MetricValues> {
  readonly measurements: PublicMeasurements;
}

export interface PublicVerdict extends Verdict, OldMetric<string>, OldMet {
  readonly bounds: readonly (Verdict["bounds"][number] & OldMet)[];
}

export interface PublicReport extends Report {
  readonly scenario: With<Report["scenario"], ScenarioMembers>;
  readonly runs: readonly PublicRun[];
  readonly verdicts: readonly PublicVerdict[];
}

export interface PublicChange extends Change, OldMetric<Change["metric"]> {}

type Recorded = Comparison["before"];
type PublicRecord = With<Recorded, { readonly runs: readonly (Recorded["runs"][number] & OldMetrics<MetricValues>)[] }>;

export interface PublicComparison extends Comparison, BaselineFindings {
  /** From `compareWithBaseline`: the first unhandled error of the application, if it had any. */
  readonly appError?: string;
  /** The table that `gossipsim compare` or `gossipsim check` prints for these two. */
  readonly scorecard?: Scorecard;
  readonly before: PublicRecord;
  readonly after: PublicRecord;
  readonly changes: readonly PublicChange[];
  /** @deprecated Use `divergences`. */
  readonly partings: readonly {
    readonly seed: number;
    readonly parting: Comparison["divergences"][number]["divergence"];
  }[];
}

/** What a program may pass as tolerances. */
export type GivenTolerances = readonly (Tolerance | (Omit<Tolerance, "metrics"> & OldMetrics<string>))[];

export function publicScenario(scenario: Scenario): PublicScenario {
  return withOldNames(scenario, renamedInScenario) as PublicScenario;
}

export function publicRun(run: ReportedRun): PublicRun {
  return withOldRunNames(run) as PublicRun;
}

export function publicReport(report: Report): PublicReport {
  return withOldReportNames(report) as PublicReport;
}

export function publicComparison(comparison: Comparison): PublicComparison {
  return withOldNames(comparison, renamedInComparison) as PublicComparison;
}

/** A scenario that a program passes, which it may have put together with old names. */
export function givenScenario(scenario: Scenario): Scenario {
  return withNewNames(scenario, renamedInScenario);
}

export function givenTolerances(tolerances: GivenTolerances): Scenario["tolerances"] {
  return withNewNames({ tolerances }, renamedInScenario).tolerances as Scenario["tolerances"];
}
