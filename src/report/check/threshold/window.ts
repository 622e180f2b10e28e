import { meanBy } from "../../../kernel/sum.ts";
import type { RunMetrics } from "../../../measure/metric-values.ts";
import { pairBySeed } from "../../../measure/pair-by-seed.ts";
import { needsStep } from "../../../measure/steady.ts";
import { hasIqm } from "../../scorecard/median-jump.ts";
import { rowsFor } from "../../scorecard/rows.ts";
import { isUnsteady } from "../../scorecard/rule.ts";
import { backgroundMetric, trafficViews } from "../../scorecard/traffic-view.ts";
import type { Baseline } from "../baseline.ts";
import { changedKeys } from "../inputs.ts";

/**
 * The metrics that measure something else on each side, because the windows differ: totals, and the means over a window
 * that cuts a period or dilutes a single update. The three costs and the steady rates are left to decide. Over the same
 * window a total does compare, and it alone shows a greater number of one-off updates.
 */
export function boundToWindow(before: readonly RunMetrics[], after: readonly RunMetrics[]): string[] {
  const runs = [...before, ...after];
  const isOtherWindow = Math.abs(windowOf(after) / windowOf(before) - 1) > 1e-6;
  // The length of a run that stops by itself is a result.
  if (!isOtherWindow || !hasIqm(before) || trafficViews(runs).includes("total")) return [];
  return rowsFor(runs)
    .filter(
      ({ metric, suits, dependsOnWindow, lasts }) =>
        dependsOnWindow ||
        suits?.includes("total") ||
        (lasts && metric !== backgroundMetric && [before, after].some((side) => isCut(side, lasts))),
    )
    .map(({ metric }) => metric);
}

/**
 * Whether an edit takes effect only after the end of runs that are too short for a steady rate, as when it changes a
 * period that is longer than they are. It then moves the duration that they need, or changes no event at all.
 */
export function endsBeforeEdit(before: Baseline, after: Baseline): boolean {
  // Another release may need another duration for the same scenario.
  if (before.inputs?.gossipsim !== after.inputs?.gossipsim) return false;
  const needsOf = ({ runs }: Baseline) => runs.map(({ metrics }) => metrics["steady.needs"] ?? 0);
  const [was, is] = [needsOf(before), needsOf(after)];
  if ([...was, ...is].includes(0)) return false;
  const hasChanged = (part: "settings" | "modules") =>
    changedKeys(before.inputs?.[part], after.inputs?.[part]).length > 0;
  // Needs are rounded up to steps, so the slightest shift can move them by one.
  const gap = Math.max(Math.min(...is) - Math.max(...was), Math.min(...was) - Math.max(...is));
  if (gap > needsStep) return hasChanged("settings") || hasChanged("modules");
  // Edited code with the same events is usually a refactoring.
  return (
    hasChanged("settings") && pairBySeed(before.runs, after.runs).every(([a, b]) => a.fingerprint === b.fingerprint)
  );
}

function meanOf(runs: readonly RunMetrics[], name: string): number {
  return meanBy(runs, ({ metrics }) => metrics[name] ?? Number.NaN);
}

/** In seconds; NaN without traffic. */
function windowOf(runs: readonly RunMetrics[]): number {
  return meanOf(runs, "bytes.wire") / meanOf(runs, "bytes.wireRate");
}

/** Two windows can be off in opposite directions, so each may use only half of the usual threshold. */
function isCut(runs: readonly RunMetrics[], [ofWindow, longTerm]: readonly [string, string]): boolean {
  return !isUnsteady(runs, longTerm) && Math.abs(meanOf(runs, ofWindow) / meanOf(runs, longTerm) - 1) > 0.025;
}
