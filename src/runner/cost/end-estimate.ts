import { endOfFault } from "../../scenario/faults/faults.ts";
import { isCockroach } from "../../scenario/protocol/settings.ts";
import type { Scenario } from "../../scenario/scenario.ts";

/**
 * Estimates the virtual time at which a run will end from its progress: the virtual time and the share of membership
 * known. While a run that ends with complete membership lacks some of it, that share is assumed to go on growing as it
 * has. That holds only for CockroachDB's protocol: with an epidemic one, the last few pairs can take most of the run.
 */
export function endEstimate({
  duration,
  stop,
  faults,
  protocol,
}: Scenario): (time: number, membership: number) => number {
  const faultsOver = faults.reduce((last, fault) => Math.max(last, endOfFault(fault)), 0);
  let completeSince: number | null = null;
  return (time, membership) => {
    if (membership < 1) completeSince = null;
    else completeSince ??= time;
    if (stop === null || membership === 0 || (membership < 1 && !isCockroach(protocol))) return duration;
    return Math.min(duration, Math.max(completeSince ?? time / membership, faultsOver) + stop.settle);
  };
}
