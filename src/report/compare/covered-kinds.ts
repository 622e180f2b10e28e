import { meanBy, sumBy } from "../../kernel/sum.ts";
import { patternsOf } from "../../measure/metrics/kind-metrics.ts";
import type { RunMetrics } from "../../measure/metrics/metric-values.ts";
import { wildcard } from "../../scenario/wildcard.ts";

const counts = ["workload.updates", "warmup.updates", "readable.keys", "readable.pending", "readable.growth"];

/**
 * Both sides, with the kinds of key that only one has counted under a pattern that the other has them in. The same key
 * is a kind of its own where the workload spells it out, as `load:1`, and part of `load:*` where it does not.
 */
export function withCoveredKindsMerged<Run extends RunMetrics>(
  runs: readonly Run[],
  others: readonly Run[],
): readonly [runs: readonly Run[], others: readonly Run[]] {
  const mergedWith = (side: readonly Run[], other: readonly Run[]): readonly Run[] =>
    coveredKinds(side, other).reduce((all, { kinds, pattern }) => all.map((run) => merged(run, kinds, pattern)), side);
  return [mergedWith(runs, others), mergedWith(others, runs)];
}

/** The kinds that only `runs` have, by the pattern under which `others` have their keys. */
function coveredKinds(
  runs: readonly RunMetrics[],
  others: readonly RunMetrics[],
): { pattern: string; kinds: string[] }[] {
  const known = patternsOf("workload.updates", others).sort((a, b) => b.length - a.length);
  const own = patternsOf("workload.updates", runs).filter((kind) => !known.includes(kind));
  const narrowest = new Map(own.map((kind) => [kind, known.find((pattern) => wildcard(pattern)(kind))]));
  const keysOf = (side: readonly RunMetrics[], kind: string): number =>
    meanBy(side, ({ metrics }) => metrics[`readable.keys.${kind}`] ?? 0);
  return known.flatMap((pattern) => {
    const kinds = own.filter((kind) => narrowest.get(kind) === pattern);
    const missing = keysOf(others, pattern) - keysOf(runs, pattern);
    // A key that merely fits the pattern, as `load:total` does, has taken none away from it.
    return kinds.length > 0 && missing > sumBy(kinds, (kind) => keysOf(runs, kind)) / 2 ? { pattern, kinds } : [];
  });
}

function merged<Run extends RunMetrics>(run: Run, kinds: readonly string[], pattern: string): Run {
  const metrics = { ...run.metrics };
  const published = [pattern, ...kinds].filter((kind) => metrics[`workload.updates.${kind}`]).length;
  if (metrics["workload.kinds"] && published > 1) metrics["workload.kinds"] -= published - 1;
  for (const kind of kinds) {
    for (const count of counts) {
      const value = metrics[`${count}.${kind}`];
      if (value != null) metrics[`${count}.${pattern}`] = (metrics[`${count}.${pattern}`] ?? 0) + value;
      delete metrics[`${count}.${kind}`];
    }
  }
  return { ...run, metrics };
}
