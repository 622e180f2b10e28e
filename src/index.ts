/**
 * gossipsim as a library: load or define a scenario, run it, and inspect or compare the reports. Times are in
 * nanoseconds, sizes in bytes, shares are fractions of one. Only what is exported here is public. docs/api.md has
 * examples.
 */

export { parseDuration, parseSize } from "./kernel/units.ts";
export { assertScenario } from "./library/assertion/assert-scenario.ts";
export type { AssertScenarioOptions } from "./library/assertion/options.ts";
export { compareReports, compareWithBaseline, comparisonInWords } from "./library/comparisons.ts";
export type { PublicDefinition as ScenarioDefinition, ScenarioInput } from "./library/deprecated/definitions.ts";
export {
  type Figure,
  type FigureName,
  type FigureUnit,
  type FigureValues,
  figureOf,
  figures,
  formatFigure,
} from "./library/deprecated/exports.ts";
export type {
  PublicChange as Change,
  PublicComparison as Comparison,
  PublicMeasurements as Measurements,
  PublicReport as Report,
  PublicRun as Run,
  PublicScenario as Scenario,
  PublicVerdict as Verdict,
} from "./library/deprecated/results.ts";
export { metricOf } from "./library/metric-of.ts";
export {
  defineScenario,
  type LoadOptions,
  loadScenario,
  type ParseOptions,
  parseScenario,
} from "./library/scenarios.ts";
export { type SimulateAllOptions, type SimulateOptions, simulate, simulateAll } from "./library/simulate.ts";
export { Simulation, type SimulationOptions } from "./library/simulation.ts";
export type {
  FaultDefinition,
  NodeSelection,
  PublishingNode,
  SimulatedNode,
  SimulationDefinition,
} from "./library/simulation-types.ts";
export { terminalSummary } from "./library/terminal-summary.ts";
export { type TuneOptions, tune } from "./library/tune.ts";
export { isCensored, type MetricValues, type RunMetrics } from "./measure/metrics/metric-values.ts";
export type { App, AppHost, FullApp, FullGossipNode, GossipNode } from "./node/app/interface.ts";
export type * from "./node/app/policy-types.ts";
export type { OptionSpec } from "./protocols/options.ts";
export type { Program, ProgramHost, ProgramNode } from "./protocols/program.ts";
export type {
  Host as ProtocolHost,
  Item,
  Node as ProtocolNode,
  PeerState,
  Protocol,
  Size,
  Stream,
  StreamListener,
} from "./protocols/protocol.ts";
export type { Tunable } from "./protocols/tunable.ts";
export { BaselineError } from "./report/check/baseline.ts";
export { formatMetric } from "./report/format.ts";
export { type Replication, serializeReport } from "./report/run/report.ts";
export { type MetricName, metrics } from "./scenario/metrics/catalog.ts";
export type { Metric, MetricUnit } from "./scenario/metrics/metric.ts";
export { ScenarioError } from "./scenario/scenario-error.ts";
export type { TuningResult } from "./studies/tune/report/result.ts";
