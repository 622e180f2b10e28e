// Correct code can lose an update by bad luck. Such a loss is no defect as long as it is slight.

import { meanBy, sumBy } from "../../kernel/sum.ts";
import type { RunMetrics } from "../../measure/metrics/metric-values.ts";
import { isLossy } from "../../scenario/network/rates.ts";
import { isCockroach } from "../../scenario/protocol/settings.ts";
import { isUnfinished } from "../scorecard/rule.ts";
import type { HealthRules } from "./allowances.ts";

const lossIn = ({ metrics }: RunMetrics): number => 1 - (metrics["dissemination.delivered"] ?? 1);

export const meanLoss = (runs: readonly RunMetrics[]): number => meanBy(runs, lossIn);

const slightLoss = 0.01;

/** Whether the runs together miss under 1 % of their deliveries, give or take two standard deviations of such a count. */
export function losesLittle(runs: readonly RunMetrics[]): boolean {
  const loss = meanLoss(runs);
  const due = sumBy(runs, ({ metrics }) => metrics["dissemination.deliveries"] ?? 0) / (1 - loss);
  return loss < slightLoss + (due > 0 ? 2 * Math.sqrt(slightLoss / due) : 0);
}

/** Whether what the runs missed may be bad luck. */
export function isChanceLoss(runs: readonly RunMetrics[], { faults, network, protocol }: HealthRules): boolean {
  if (network === undefined || protocol === undefined) return false;
  // A protocol like memberlist tells a few peers and gives up, and in a small cluster misses nearly 1 % by design.
  if (!isCockroach(protocol) && !("module" in protocol)) return losesLittle(runs);
  return (faults.length > 0 || isLossy(network)) && meanLoss(runs) < slightLoss;
}

/** The runs without the few whose metric a slight loss left unfinished. The share delivered speaks for those. */
export function withoutUnlucky<Run extends RunMetrics>(runs: readonly Run[], name: string): readonly Run[] {
  const others = runs.filter((run) => lossIn(run) === 0 || !isUnfinished(run, name));
  return others.length > runs.length / 2 && losesLittle(runs) ? others : runs;
}
