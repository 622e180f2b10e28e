// Correct code can lose an update by bad luck. Such a loss is no defect as long as it is slight.

import { meanBy } from "../../kernel/sum.ts";
import type { RunMetrics } from "../../measure/metrics/metric-values.ts";
import { isLossy } from "../../scenario/network/rates.ts";
import { isCockroach } from "../../scenario/protocol/settings.ts";
import { isUnfinished } from "../scorecard/rule.ts";
import type { HealthRules } from "./allowances.ts";

const lossIn = ({ metrics }: RunMetrics): number => 1 - (metrics["dissemination.delivered"] ?? 1);

export const meanLoss = (runs: readonly RunMetrics[]): number => meanBy(runs, lossIn);

/** Whether the runs together miss under 1 % of their deliveries. */
export function losesLittle(runs: readonly RunMetrics[]): boolean {
  return meanLoss(runs) < 0.01;
}

/** Whether the scenario has faults, packet loss, or a protocol like memberlist, which tells a few peers and gives up. */
export function losesByChance({ faults, network, protocol }: HealthRules): boolean {
  if (network === undefined || protocol === undefined) return false;
  return faults.length > 0 || isLossy(network) || !(isCockroach(protocol) || "module" in protocol);
}

/** The runs without the few whose metric a slight loss left unfinished. The share delivered speaks for those. */
export function withoutUnlucky<Run extends RunMetrics>(runs: readonly Run[], name: string): readonly Run[] {
  const others = runs.filter((run) => lossIn(run) === 0 || !isUnfinished(run, name));
  return others.length > runs.length / 2 && losesLittle(runs) ? others : runs;
}
