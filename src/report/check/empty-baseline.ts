import type { RunMetrics } from "../../measure/metric-values.ts";
import type { Expectation } from "../../scenario/expect/settings.ts";

/**
 * Why recorded runs have no delivery that a later run could miss; null if they have one, or need none. The `current`
 * runs tell whether the scenario has keys of the user's, which older baselines do not.
 */
export function whyEmpty(
  recorded: readonly RunMetrics[],
  current: readonly RunMetrics[],
  expect: readonly Expectation[],
): string | null {
  const has = (runs: readonly RunMetrics[], name: string) => runs.some(({ metrics }) => metrics[name] != null);
  const ratios = recorded.map(({ metrics }) => metrics["dissemination.delivered"]);
  if (ratios.some((ratio) => ratio !== 0 && ratio !== null) || expect.some(allowsNothing)) return null;
  if (ratios.includes(0)) return "the baseline has no delivery: none of its updates reached another node";
  if (!has(current, "readable.keys") || has(recorded, "gauges.converged")) return null;
  const isSilent = recorded.every(({ metrics }) => !metrics["workload.kinds"]);
  return `the baseline has no delivery: ${isSilent ? "none of your keys was published" : "no other node was live to receive an update"}`;
}

export const emptyAdvice =
  "repair the cluster and record it again, or expect this with `dissemination.deliveries: { max: 0 }`";

function allowsNothing({ metric, min, max, scope }: Expectation): boolean {
  return (
    /^(?:dissemination\.(?:deliver|published)|workload\.updates)/.test(metric) &&
    (max === 0 || min === 0) &&
    scope.keys === null &&
    scope.nodes === null
  );
}
