import { formatGaugeEnd, formatGaugeTolerance, type GaugeMeasurement } from "../../../measure/gauges/gauge.ts";
import type { Report, ReportedRun } from "../report.ts";

export function gaugeNamesOf(runs: readonly ReportedRun[]): string[] {
  return [...new Set(runs.flatMap(({ measurements }) => measurements.gauges?.map(({ name }) => name) ?? []))].sort();
}

export function gaugeOf({ measurements }: ReportedRun, name: string): GaugeMeasurement | undefined {
  return measurements.gauges?.find((gauge) => gauge.name === name);
}

/** A gauge's tolerance, and where it ended in the first seed, or the first that did not converge. */
export function formatGauge({ runs }: Report, name: string): string | null {
  const run = runs.find((one) => gaugeOf(one, name)?.time === null) ?? runs.find((one) => gaugeOf(one, name));
  const gauge = run && gaugeOf(run, name);
  return gauge
    ? `${formatGaugeTolerance(gauge)}; ${formatGaugeEnd(gauge)}${runs.length > 1 ? ` (seed ${run.seed})` : ""}`
    : null;
}
