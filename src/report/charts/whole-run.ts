import { beforePrefix } from "../../measure/metrics/kind-metrics.ts";
import type { RunMetrics } from "../../measure/metrics/metric-values.ts";
import { rateAfterFaultsLabel } from "../../scenario/metrics/row-labels.ts";
import { steadyRateMetric } from "../scorecard/rows.ts";

/** A figure's label for a metric. It must not pass for the scorecard's row, if that has its value before a fault. */
export function wholeRunLabel(label: string, metric: string, runs: readonly RunMetrics[]): string {
  const before = beforePrefix + metric;
  if (!runs.some(({ metrics }) => before in metrics && metrics[before] !== metrics[metric])) return label;
  return metric === steadyRateMetric ? rateAfterFaultsLabel : `${label}, whole run`;
}
