import type { RunMetrics } from "../../measure/metric-values.ts";
import { meanOfMetric } from "../compare/delivery-gap.ts";
import type { RowDefinition } from "./rows.ts";
import { isUnsteady } from "./rule.ts";

/** Rates over different spans are this far apart by chance. */
export const sameRate = 1.1;

/** Whether a row says nothing that another does not, on any side. */
export function isRepeated(
  { metric, repeats }: RowDefinition,
  sides: readonly { readonly runs: readonly RunMetrics[] }[],
): boolean {
  return repeats !== undefined && !sides.some(({ runs }) => isUnsteady(runs, metric) || differ(runs, metric, repeats));
}

/** Whether the runs have a `rate` that the `other` does not match. */
export function differ(runs: readonly RunMetrics[], rate: string, other: string): boolean {
  const [a, b] = [meanOfMetric(runs, rate), meanOfMetric(runs, other)];
  return a !== null && (b === null || Math.max(a, b) > sameRate * Math.min(a, b));
}
