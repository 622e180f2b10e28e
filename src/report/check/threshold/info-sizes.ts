import { meanBy } from "../../../kernel/sum.ts";
import { infoSizePrefix } from "../../../measure/costs/gated-costs.ts";
import { metricNamesIn, type RunMetrics } from "../../../measure/metrics/metric-values.ts";

/** In bytes. A smaller info is the lesser part of its message, and a few bytes more would overstate its cost. */
const largeInfo = 128;

export function isInfoSize(name: string): boolean {
  return name.startsWith(infoSizePrefix);
}

/** The names of the sizes that are worth judging. */
export function largeInfoSizes(runs: readonly RunMetrics[]): string[] {
  return metricNamesIn(runs).filter(
    (name) => isInfoSize(name) && meanBy(runs, ({ metrics }) => metrics[name] ?? 0) >= largeInfo,
  );
}
