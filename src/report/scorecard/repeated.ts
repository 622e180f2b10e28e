import type { RunMetrics } from "../../measure/metric-values.ts";
import { meanOfMetric } from "../compare/delivery-gap.ts";
import type { RowDefinition } from "./rows.ts";
import { isUnsteady } from "./rule.ts";
import { backgroundMetric, lastingRate } from "./traffic-view.ts";

/** Rates over different spans are this far apart by chance. */
const sameRate = 1.1;

/** Whether a row says nothing that another does not, on any side. */
export function isRepeated(
  { metric, repeats }: RowDefinition,
  sides: readonly { readonly runs: readonly RunMetrics[] }[],
): boolean {
  return repeats !== undefined && !sides.some(({ runs }) => isUnsteady(runs, metric) || differ(runs, metric, repeats));
}

/** Whether the row is a rate that a longer run might change. */
export function isProvisional({ metric, lasts }: RowDefinition, runs: readonly RunMetrics[]): boolean {
  if (lasts === undefined) return isUnsteady(runs, metric);
  const [ofWindow, longTerm] = lasts;
  // The background has no long-term rate until it is steady. Any other is missing only from an older report.
  if (meanOfMetric(runs, longTerm) === null) return ofWindow === backgroundMetric || isUnsteady(runs, longTerm);
  return isUnsteady(runs, longTerm) || differ(runs, ofWindow, longTerm, lastingRate);
}

/** Whether the runs have a `rate` that the `other` does not match. */
export function differ(runs: readonly RunMetrics[], rate: string, other: string, factor = sameRate): boolean {
  const [a, b] = [meanOfMetric(runs, rate), meanOfMetric(runs, other)];
  return a !== null && (b === null || Math.max(a, b) > factor * Math.min(a, b));
}
