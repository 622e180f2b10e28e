import { assertDefined } from "../../../kernel/assert.ts";
import { exactDuration, exactPercent, exactSize } from "../../../kernel/units.ts";
import { isCensored } from "../../../measure/metrics/metric-values.ts";
import { metricByName, traitsOf } from "../../../scenario/metrics/catalog.ts";
import type { Metric } from "../../../scenario/metrics/metric.ts";
import type { Scenario } from "../../../scenario/scenario.ts";
import type { Written } from "../../../scenario/written.ts";
import type { Trial } from "../trial.ts";
import type { Space } from "./space.ts";

/** What an exploration looks for: a violated expectation, or the worst value of a metric. */
export type Goal = { readonly kind: "violation" } | { readonly kind: "metric"; readonly metric: Metric };

export function goalOf({ metric, plan, asWritten: { scenario } }: Space): Goal {
  if (metric !== null) return { kind: "metric", metric: assertDefined(metricByName.get(metric)) };
  if (plan !== null || scenario.expect.length > 0 || scenario.invariants !== null) return { kind: "violation" };
  return { kind: "metric", metric: assertDefined(metricByName.get(usualMetric(scenario))) };
}

function usualMetric({ cluster, faults }: Scenario): string {
  return cluster.descriptors && faults.length === 0 ? "membership.time" : "dissemination.t99.p99";
}

/** The more, the worse; Infinity where it cannot be worse, as where what the metric waits for never happened. */
export function badnessOf(goal: Goal, trial: Trial): number {
  const { metrics, strain } = trial;
  if (metrics === null) return Number.POSITIVE_INFINITY;
  if (goal.kind === "violation") return strain;
  const { name, worse } = goal.metric;
  if (isCensored(trial, name)) return Number.POSITIVE_INFINITY;
  const value = metrics[name] ?? null;
  if (value !== null) return worse === "lower" ? -value : value;
  // A delivery that never happens censors its time, so there a missing value means that nothing was published.
  const { awaits } = traitsOf(name);
  return awaits === undefined || awaits === "delivery" ? Number.NEGATIVE_INFINITY : Number.POSITIVE_INFINITY;
}

/** What a scenario expects so that only runs worse than `limit` violate it, as its file says that. */
export function expectationOf({ name, unit, worse }: Metric, limit: number): Written {
  const place = { file: "explore", line: 0, column: 0 };
  const value = Math.abs(limit);
  const written = {
    ns: exactDuration,
    B: exactSize,
    "B/s": (rate: number) => `${exactSize(rate)}/s`,
    share: exactPercent,
  };
  const text = unit in written ? written[unit as keyof typeof written](value) : value;
  const bound: Written = { kind: "scalar", place, value: text };
  const mapping = (key: string, value: Written): Written => ({
    kind: "mapping",
    place,
    entries: new Map([[key, { keyPlace: place, value }]]),
  });
  return mapping(name, mapping(worse === "lower" ? "min" : "max", bound));
}
