import { metricByName } from "../metrics/catalog.ts";
import { type MetricContext, whyNotApplicable } from "../metrics/meaning.ts";
import { whyNoMetric } from "../metrics/named.ts";
import type { Problems } from "../problems.ts";

/** A statistical comparison with the baseline, in place of the exact one. */
export interface Gate {
  /** How much worse a metric may get, as a fraction of its recorded mean. */
  readonly threshold: number;
  readonly metrics: readonly string[];
  /** Set where the scenario names no `metrics`. Further ones are then judged too, less strictly. */
  readonly isDefault?: true;
  /** Whether the scenario has `seeds`. Otherwise `check --update` chooses how many to run. */
  readonly hasFixedSeeds: boolean;
}

/** The default metrics whose noise decides how many seeds are recorded. */
export const headlineMetrics: readonly string[] = [
  "bytes.wire",
  "bytes.total",
  "dissemination.t99.p50",
  "dissemination.delivered",
];

interface DeclaredGate {
  readonly baseline?: {
    readonly threshold?: number;
    readonly metrics?: readonly string[];
    readonly tolerance?: unknown;
  };
  readonly seeds?: unknown;
}

/** Empty without `baseline.threshold`. */
export function resolveGate(
  { baseline, seeds }: DeclaredGate,
  scenario: MetricContext,
  problems: Problems,
): { gate?: Gate } {
  if (baseline === undefined) return {};
  const { threshold, metrics, tolerance } = baseline;
  if (threshold === undefined) {
    if (metrics !== undefined) problems.add(["baseline", "metrics"], "needs a threshold, as in threshold: 5 %");
    else if (tolerance === undefined) problems.add(["baseline"], "expected a threshold or a tolerance");
    return {};
  }
  if (tolerance !== undefined) problems.addBoth(["baseline"], "threshold", "tolerance");
  if (threshold === 0) problems.add(["baseline", "threshold"], "must be above 0 %; leave it out for an exact check");
  for (const [index, name] of (metrics ?? []).entries()) {
    const problem = whyNotGated(name, scenario);
    if (problem !== null) problems.add(["baseline", "metrics", index], problem);
  }
  return {
    gate: {
      threshold,
      metrics: [...new Set(metrics ?? headlineMetrics)],
      hasFixedSeeds: seeds !== undefined,
      ...(metrics === undefined && { isDefault: true }),
    },
  };
}

function whyNotGated(name: string, scenario: MetricContext): string | null {
  const unknown = whyNoMetric(name);
  if (unknown !== null) return unknown;
  if (metricByName.get(name)?.worse === "neither") return `${name} only describes a run, and cannot get worse`;
  const lack = whyNotApplicable(name, scenario);
  return lack === null ? null : `${name} ${lack}`;
}
