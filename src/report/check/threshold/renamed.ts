import { meanOrNull } from "../../../kernel/sum.ts";
import { infoSizePrefix } from "../../../measure/costs/gated-costs.ts";
import type { RunMetrics } from "../../../measure/metric-values.ts";
import type { RecordedRun } from "../../run/record.ts";
import { isOfStartUp } from "../../scorecard/rows.ts";
import { updateCostMetric } from "../../scorecard/traffic-view.ts";
import { valuesOf } from "./outliers.ts";
import { costedKinds } from "./primary.ts";

export const costOf = (kind: string): string => `${updateCostMetric}.${kind}`;

/** The kinds and forms of key that have a cost in `runs`, but not in `others`. */
export function unmatchedKinds(runs: readonly RunMetrics[], others: readonly RunMetrics[]): string[] {
  const known = costedKinds(others);
  return costedKinds(runs).filter((kind) => !known.includes(kind));
}

/**
 * The recorded runs, with the costs of renamed kinds of key under their present names. As for the duties, kinds that
 * only one side has are assumed to be renamed.
 */
export function withPresentNames(recorded: readonly RecordedRun[], present: readonly RecordedRun[]): RecordedRun[] {
  const pairs = renamedKinds(recorded, present);
  return recorded.map((run) => {
    const names = new Map<string, string>();
    const stages: Record<string, number> = {};
    for (const { was, is } of pairs) {
      names.set(costOf(was), costOf(is)).set(infoSizePrefix + was, infoSizePrefix + is);
      if (isOfStartUp(run, costOf(was))) stages[`warmup.updates.${is}`] = run.metrics[`warmup.updates.${was}`] ?? 0;
    }
    const metrics = Object.entries(run.metrics).map(([name, value]) => [names.get(name) ?? name, value]);
    return {
      ...run,
      metrics: { ...stages, ...Object.fromEntries(metrics) },
      ...(run.censored && { censored: run.censored.map((name) => names.get(name) ?? name) }),
    };
  });
}

/** The closest costs are paired first, so that a kind that is merely added is not taken for a dearer old one. */
function renamedKinds(recorded: readonly RecordedRun[], present: readonly RecordedRun[]) {
  const only = (runs: readonly RecordedRun[], others: readonly RunMetrics[]) =>
    unmatchedKinds(runs, others).map((kind) => ({ kind, cost: meanOrNull(valuesOf(runs, costOf(kind))) ?? 0 }));
  const added = only(present, recorded);
  const candidates = only(recorded, present)
    .flatMap((was) =>
      added.map((is) => ({ was: was.kind, is: is.kind, gap: Math.max(was.cost / is.cost, is.cost / was.cost) })),
    )
    .sort((a, b) => a.gap - b.gap);
  const pairs: typeof candidates = [];
  for (const one of candidates) if (!pairs.some(({ was, is }) => was === one.was || is === one.is)) pairs.push(one);
  return pairs;
}
