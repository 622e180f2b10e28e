import type { RunMetrics } from "../../../measure/metric-values.ts";
import { type RowDefinition, rowsFor, startUpCosts } from "../../scorecard/rows.ts";
import { backgroundMetric } from "../../scorecard/traffic-view.ts";

/** The rows that a threshold judges: after a warm-up also those of start-up, which the others no longer cover. */
export function gatedRows(runs: readonly RunMetrics[], asked: readonly string[]): RowDefinition[] {
  const hasWarmUp = runs.some(({ metrics }) => metrics["warmup.wire"] != null);
  const isGated = (name: string) =>
    name === backgroundMetric || startUpCosts.has(name) || (name === "membership.time" && hasWarmUp);
  return rowsFor(runs, asked).map((row) => (isGated(row.metric) ? { ...row, isContext: false } : row));
}
