import { metricNamesIn, type RunMetrics } from "../../measure/metric-values.ts";
import { kindIn } from "../../scenario/metrics/by-key.ts";
import { wildcard } from "../../scenario/wildcard.ts";

const counts = ["workload.updates", "readable.keys", "readable.pending", "readable.growth"];

/**
 * Both sides, with each kind of key that only one has counted under a pattern of the other that covers it. The same key
 * is a kind of its own where the workload spells it out, as `load:1`, and part of `load:*` where it does not.
 */
export function withCoveredKindsMerged<Run extends RunMetrics>(
  runs: readonly Run[],
  others: readonly Run[],
): readonly [runs: readonly Run[], others: readonly Run[]] {
  return [merged(runs, others), merged(others, runs)];
}

function merged<Run extends RunMetrics>(runs: readonly Run[], others: readonly Run[]): readonly Run[] {
  const known = kindsOf(others);
  const covers = kindsOf(runs).flatMap((kind) => {
    const fitting = known.includes(kind) ? [] : known.filter((pattern) => wildcard(pattern)(kind));
    const [narrowest] = fitting.sort((a, b) => b.length - a.length);
    return narrowest === undefined ? [] : { kind, pattern: narrowest };
  });
  if (covers.length === 0) return runs;
  return runs.map((run) => {
    const metrics = { ...run.metrics };
    for (const { kind, pattern } of covers) {
      const kinds = metrics["workload.kinds"];
      if (kinds && metrics[`workload.updates.${kind}`] && metrics[`workload.updates.${pattern}`])
        metrics["workload.kinds"] = kinds - 1;
      for (const count of counts) {
        const value = metrics[`${count}.${kind}`];
        if (value != null) metrics[`${count}.${pattern}`] = (metrics[`${count}.${pattern}`] ?? 0) + value;
        delete metrics[`${count}.${kind}`];
      }
    }
    return { ...run, metrics };
  });
}

function kindsOf(runs: readonly RunMetrics[]): string[] {
  return metricNamesIn(runs).flatMap((name) => {
    const kind = kindIn(name);
    return kind?.metric === "workload.updates" ? kind.pattern : [];
  });
}
