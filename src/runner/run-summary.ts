import { convergenceCurves } from "../measure/convergence-curves.ts";
import { withKindMetrics } from "../measure/kind-metrics.ts";
import { runMetrics } from "../measure/metric-values.ts";
import type { Scenario } from "../scenario/scenario.ts";
import { expectedById } from "./jobs/run-expectations.ts";
import type { RunSummary, SimulationResult } from "./simulator.ts";

/** Keeps only what a sweep needs. */
export function summaryOf(scenario: Scenario, { run, events, milliseconds }: SimulationResult): RunSummary {
  const { measurements: _, ...measured } = withKindMetrics({
    ...runMetrics(run.measurements),
    measurements: run.measurements,
  });
  const metrics = Object.entries(measured.metrics).map(([name, value]) => [name, finite(value)]);
  return {
    fingerprint: run.fingerprint,
    ...measured,
    metrics: Object.fromEntries(metrics),
    curves: convergenceCurves(run.measurements),
    expected: expectedById(scenario, run.measurements),
    events,
    milliseconds,
  };
}

/** An infinite value is a ratio to zero, which statistics cannot use. */
function finite(value: number | null): number | null {
  return Number.isFinite(value) ? value : null;
}
