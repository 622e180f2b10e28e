// Lower times and costs that do not count as an improvement.

import { isDeliveryMetric, meanOfMetric } from "../../compare/delivery-gap.ts";
import { lesserOutput } from "../../compare/duties.ts";
import type { Recorded } from "../../run/record.ts";
import type { RowDefinition } from "../../scorecard/rows.ts";
import { standingOf } from "../../scorecard/standing.ts";
import { isCostOfUpdate, updateCostMetric } from "../../scorecard/traffic-view.ts";
import type { Baseline } from "../baseline.ts";
import { isInfoSize } from "./info-sizes.ts";
import type { JudgedMetric } from "./judge.ts";
import { haveOtherWindows, windowOf } from "./window.ts";

/** `judged` with "ok" for "better" where the cluster merely does less, or divides the same bytes among more updates. */
export function withoutFalseGains(
  judged: readonly JudgedMetric[],
  threshold: number,
  before: Baseline,
  after: Baseline,
  deliversLess: boolean | undefined,
): JudgedMetric[] {
  const doesLess =
    deliversLess ||
    reachesFewerNodes(threshold, before, after) ||
    lesserOutput(after.runs, before.runs) !== undefined ||
    judged.some(({ metric, result }) => result === "worse" && isDeliveryMetric(metric.name));
  const isDiluted = hasMoreUpdatesForNoLess(threshold, before, after);
  const isFalse = (name: string): boolean => doesLess || (isDiluted && (isCostOfUpdate(name) || isInfoSize(name)));
  return judged.map((one) => (one.result === "better" && isFalse(one.metric.name) ? { ...one, result: "ok" } : one));
}

/** A longer run has more deliveries in all, which hides that nodes were removed or are down. */
function reachesFewerNodes(threshold: number, before: Baseline, after: Baseline): boolean {
  const receiversOf = ({ means = {} }: Baseline): number =>
    (means["dissemination.deliveries"] ?? Number.NaN) / (means["dissemination.published"] ?? Number.NaN);
  return haveOtherWindows(before.runs, after.runs) && receiversOf(after) < (1 - threshold / 2) * receiversOf(before);
}

/** Whether the same bytes are only divided among more updates, as when a key is split in two. */
function hasMoreUpdatesForNoLess(threshold: number, before: Recorded, after: Recorded): boolean {
  const ratioOf = (name: string): number =>
    (meanOfMetric(after.runs, name) ?? Number.NaN) / (meanOfMetric(before.runs, name) ?? Number.NaN);
  const moreOften = ratioOf("workload.updates") * Math.min(1, windowOf(before.runs) / windowOf(after.runs));
  return moreOften > 1 + threshold && moreOften * ratioOf(updateCostMetric) > 1 - threshold;
}

/** Whether the change is worse in some row, even one that does not fail the check. */
export function hasDrawback(
  rows: readonly RowDefinition[],
  threshold: number,
  before: Recorded,
  after: Recorded,
): boolean {
  const sides = [before, after].map(({ runs }) => ({ name: "", runs }));
  return standingOf(sides, rows, { threshold, tests: 1 }).regressions.some(({ loser }) => loser === sides[1]);
}
