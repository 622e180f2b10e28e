import { meanBy } from "../../../kernel/sum.ts";
import { infoSizePrefix } from "../../../measure/costs/gated-costs.ts";
import { metricNamesIn, type RunMetrics } from "../../../measure/metrics/metric-values.ts";

/** The size in bytes from which an info is judged. A smaller info is only the lesser part of its message. */
const largeInfo = 128;

export function isInfoSize(name: string): boolean {
  return name.startsWith(infoSizePrefix);
}

/** The metrics of the info sizes that are large enough to judge. */
export function largeInfoSizes(runs: readonly RunMetrics[]): string[] {
  return metricNamesIn(runs).filter(
    (name) => isInfoSize(name) && meanBy(runs, ({ metrics }) => metrics[name] ?? 0) >= largeInfo,
  );
}
