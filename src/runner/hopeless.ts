import { totalmem } from "node:os";
import { UserError } from "../files/user-error.ts";
import { formatBytes } from "../kernel/units.ts";
import type { Scenario } from "../scenario/scenario.ts";
import { costInWords, memoryOf, untriedCost } from "./run-cost.ts";

/** The estimate of memory is rough, and a machine may swap: only what is far out of reach is refused. */
const margin = 3;

/** Throws `UserError` if a run of one of the scenarios needs several times `memory`, which is in bytes. */
export function refuseHopeless(scenarios: readonly Scenario[], memory: number = machineMemory()): void {
  const problems = scenarios
    .filter((scenario) => memoryOf(scenario) > margin * memory)
    .map((scenario) => {
      const cost = untriedCost(scenario);
      const needs =
        cost === null ? `a run takes about ${formatBytes(memoryOf(scenario))}` : costInWords(scenario, cost);
      return `${scenario.name}: ${needs}, and this machine has ${formatBytes(memory)}; use fewer nodes, or start it anyway with --yes`;
    });
  if (problems.length > 0) throw new UserError(...new Set(problems));
}

/** A container may have less than its host. */
function machineMemory(): number {
  return Math.min(totalmem(), process.constrainedMemory?.() || Number.POSITIVE_INFINITY);
}
