import { meanBy, meanOrNull } from "../../../kernel/sum.ts";
import { costedCountPrefix, infoSizePrefix } from "../../../measure/costs/gated-costs.ts";
import { metricNamesIn, type RunMetrics } from "../../../measure/metric-values.ts";
import { kindIn } from "../../../scenario/metrics/by-key.ts";
import { metricNamed, type RecordedRun } from "../../run/record.ts";
import { isOfStartUp } from "../../scorecard/rows.ts";
import { updateCostMetric } from "../../scorecard/traffic-view.ts";
import { valuesOf } from "./outliers.ts";
import { costedKinds } from "./primary.ts";
import { windowOf } from "./window.ts";

/** Numbers of updates within this ratio count as the same pace, since a window may cut a period. */
const samePace = 1.25;

export const costOf = (kind: string): string => `${updateCostMetric}.${kind}`;

/** The number of updates that the cost of a kind or form of key covers. */
export function costedCount({ metrics }: RunMetrics, kind: string): number {
  return metrics[costedCountPrefix + kind] ?? 0;
}

/** The kinds and forms of key that have a cost in `runs`, but not in `others`. */
export function unmatchedKinds(runs: readonly RunMetrics[], others: readonly RunMetrics[]): string[] {
  const known = costedKinds(others);
  return costedKinds(runs).filter((kind) => !known.includes(kind));
}

/**
 * The recorded runs, with the costs and times of renamed kinds of key under their present names. As for the duties,
 * kinds that only one side has are assumed to be renamed.
 */
export function withPresentNames(recorded: readonly RecordedRun[], present: readonly RecordedRun[]): RecordedRun[] {
  const pairs = renamedKinds(recorded, present);
  const names = new Map<string, string>();
  for (const { was, is } of pairs) {
    names.set(costOf(was), costOf(is)).set(infoSizePrefix + was, infoSizePrefix + is);
    for (const time of timesOnlyOf(was, recorded, present))
      if (timesOnlyOf(is, present, recorded).includes(time)) names.set(`${time}.${was}`, `${time}.${is}`);
  }
  return recorded.map((run) => {
    const stages: Record<string, number> = {};
    for (const { was, is } of pairs)
      if (isOfStartUp(run, costOf(was))) stages[`warmup.updates.${is}`] = run.metrics[`warmup.updates.${was}`] ?? 0;
    const metrics = Object.entries(run.metrics).map(([name, value]) => [names.get(name) ?? name, value]);
    return {
      ...run,
      metrics: { ...stages, ...Object.fromEntries(metrics) },
      ...(run.censored && { censored: run.censored.map((name) => names.get(name) ?? name) }),
    };
  });
}

/** The times that `runs` have for a kind, and `others` lack. A kind that was merely divided into forms keeps its own. */
function timesOnlyOf(pattern: string, runs: readonly RunMetrics[], others: readonly RunMetrics[]): string[] {
  const known = new Set(metricNamesIn(others));
  return metricNamesIn(runs).flatMap((name) => {
    const kind = kindIn(name);
    return kind?.pattern === pattern && !known.has(name) && metricNamed(name).unit === "ns" ? kind.metric : [];
  });
}

/**
 * Kinds with the same pace are paired first, and of those the closest in cost, so that a kind that is merely added is
 * not taken for the old one.
 */
function renamedKinds(recorded: readonly RecordedRun[], present: readonly RecordedRun[]) {
  const only = (runs: readonly RecordedRun[], others: readonly RunMetrics[]) =>
    unmatchedKinds(runs, others).map((kind) => ({
      kind,
      cost: meanOrNull(valuesOf(runs, costOf(kind))) ?? 0,
      count: meanBy(runs, (run) => costedCount(run, kind)),
    }));
  const ratio = (a: number, b: number): number => Math.max(a / b, b / a);
  // Recurring updates grow with the window, and one-off ones do not.
  const stretches = [1, windowOf(present) / windowOf(recorded)];
  const added = only(present, recorded);
  const candidates = only(recorded, present)
    .flatMap((was) =>
      added.map((is) => ({
        was: was.kind,
        is: is.kind,
        hasSamePace: stretches.some((stretch) => ratio(stretch * was.count, is.count) <= samePace),
        gap: ratio(was.cost, is.cost),
      })),
    )
    .sort((a, b) => Number(b.hasSamePace) - Number(a.hasSamePace) || a.gap - b.gap);
  const pairs: typeof candidates = [];
  for (const one of candidates) if (!pairs.some(({ was, is }) => was === one.was || is === one.is)) pairs.push(one);
  return pairs;
}
