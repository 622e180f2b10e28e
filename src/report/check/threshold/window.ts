import { meanBy } from "../../../kernel/sum.ts";
import type { RunMetrics } from "../../../measure/metric-values.ts";
import { hasIqm } from "../../scorecard/median-jump.ts";
import { rowsFor } from "../../scorecard/rows.ts";
import { isUnsteady } from "../../scorecard/rule.ts";
import { backgroundMetric, prefersSteadyBackground, trafficViews } from "../../scorecard/traffic-view.ts";

/**
 * The metrics that measure something else on each side, because the windows differ: totals, and the means over a window
 * that cuts a period or dilutes a single update. Over the same window a total does compare, and it alone shows a greater
 * number of one-off updates. After another warm-up, even a window of the same length may hold another part of a background
 * that is still settling.
 */
export function boundToWindow(
  before: readonly RunMetrics[],
  after: readonly RunMetrics[],
  hasOtherWarmUp = false,
): string[] {
  const runs = [...before, ...after];
  if (!haveOtherWindows(before, after))
    return hasOtherWarmUp && prefersSteadyBackground(runs) ? [backgroundMetric] : [];
  // The length of a run that stops by itself is a result.
  if (!hasIqm(before) || trafficViews(runs).includes("total")) return [];
  return rowsFor(runs)
    .filter(
      ({ metric, suits, dependsOnWindow, lasts }) =>
        dependsOnWindow ||
        suits?.includes("total") ||
        (lasts && metric !== backgroundMetric && [before, after].some((side) => isCut(side, lasts))),
    )
    .map(({ metric }) => metric);
}

export function haveOtherWindows(before: readonly RunMetrics[], after: readonly RunMetrics[]): boolean {
  return Math.abs(windowOf(after) / windowOf(before) - 1) > 1e-6;
}

function meanOf(runs: readonly RunMetrics[], name: string): number {
  return meanBy(runs, ({ metrics }) => metrics[name] ?? Number.NaN);
}

/** In seconds; NaN without traffic. */
export function windowOf(runs: readonly RunMetrics[]): number {
  return meanOf(runs, "bytes.wire") / meanOf(runs, "bytes.wireRate");
}

/** Two windows can be off in opposite directions, so each may use only half of the usual threshold. */
function isCut(runs: readonly RunMetrics[], [ofWindow, longTerm]: readonly [string, string]): boolean {
  return !isUnsteady(runs, longTerm) && Math.abs(meanOf(runs, ofWindow) / meanOf(runs, longTerm) - 1) > 0.025;
}
