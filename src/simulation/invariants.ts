import { formatDuration } from "../kernel/units.ts";
import type { Scenario } from "../scenario/scenario.ts";
import type { InvariantWatch } from "./code.ts";
import { ConvergenceCheck } from "./convergence.ts";
import { repeatUntilEnd } from "./inspection.ts";
import type { BrokenInvariant } from "./traced.ts";
import type { World } from "./world.ts";

/**
 * Checks `Protocol.invariants` once per bin, if the scenario expects them. Returns a function that makes the last
 * check.
 */
export function scheduleInvariants(world: World): () => void {
  const { scenario, scheduler, protocol } = world;
  if (scenario.invariants === null || protocol.invariants === undefined) return () => {};
  return repeatUntilEnd(scheduler, scenario.measure.bin, () => checkInvariants(world));
}

function checkInvariants({ scheduler, protocol, machines, trace }: World): void {
  const time = scheduler.now;
  for (const [invariant, check] of Object.entries(protocol.invariants ?? {})) {
    for (const { id, host } of machines) {
      const node = host?.node;
      if (host === null || node == null || host.isSuspended) continue;
      host.call(() => {
        const problem = check(node);
        if (problem == null) return;
        trace.broke({ invariant, time, text: `${invariant}: node ${id} at ${formatDuration(time)}: ${problem}` });
      });
    }
  }
}

/** Hears what those checks find, and tests convergence if the scenario expects it. */
export function declaredInvariants(scenario: Scenario): InvariantWatch {
  let first: BrokenInvariant | null = null;
  const broke = (broken: BrokenInvariant) => {
    first ??= broken;
  };
  const convergence = scenario.invariants === "converge" ? [new ConvergenceCheck(scenario, broke)] : [];
  return { probes: [{ broke }, ...convergence], broken: () => first };
}
