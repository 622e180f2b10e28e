import { distributions, listedMetrics as metrics } from "../metrics/catalog.ts";
import { unknownMetric } from "../metrics/named.ts";
import { isUnderOwnMetrics } from "../metrics/own-metrics.ts";
import { shareEntries } from "../metrics/timed-shares.ts";
import type { Problems } from "../problems.ts";
import type { Scenario } from "../scenario.ts";
import { wildcard } from "../wildcard.ts";
import type { DeclaredTolerance } from "./schema.ts";

/**
 * How far which metrics may be from the baseline, in the order in which it is written: a later entry holds over an
 * earlier one.
 */
export function resolveTolerances(declared: DeclaredTolerance | undefined, problems: Problems): Scenario["tolerances"] {
  if (declared === undefined) return [];
  if (typeof declared === "number") return [{ metrics: "*", tolerance: declared }];
  return Object.entries(declared).map(([pattern, tolerance]) => {
    const fits = wildcard(pattern);
    if (!isUnderOwnMetrics(pattern) && ![...metrics, ...shareEntries(pattern)].some(({ name }) => fits(name))) {
      const areas = new Set(metrics.map(({ name }) => `${name.split(".", 1)}.*`));
      const known = [...areas, ...distributions.map((name) => `${name}.*`)];
      problems.add(["baseline", "tolerance", pattern], unknownMetric(pattern, known));
    }
    return { metrics: pattern, tolerance };
  });
}
