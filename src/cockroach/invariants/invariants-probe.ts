import type { Duration, Time } from "../../kernel/time.ts";
import { isLibraryCluster, libraryNodesOf } from "../../scenario/cockroach/library-nodes.ts";
import { recoveryOf } from "../../scenario/cockroach/recovery.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import type { BrokenInvariant } from "../../simulation/traced.ts";
import type { CockroachProbe } from "../probe.ts";
import { agreement } from "./agreement.ts";
import { convergence } from "./convergence.ts";
import { Ledger } from "./ledger.ts";
import { OverlayChecks } from "./overlay-checks.ts";
import { Violation } from "./violation.ts";
import { watch } from "./watch.ts";

/** Watches the invariants that a scenario expects (`expect.invariants`), until the first one that does not hold. */
export function invariantsProbe(scenario: Scenario): {
  readonly probes: readonly CockroachProbe[];
  /** The first; null while all hold. */
  broken(): BrokenInvariant | null;
} {
  const { invariants } = scenario;
  if (invariants === null) return { probes: [], broken: () => null };
  let broken: BrokenInvariant | null = null;
  /** Calls a handler of a probe while nothing is broken. */
  const call = (handle: (time: Time, ...rest: unknown[]) => void, time: Time, rest: unknown[]): void => {
    if (broken !== null) return;
    try {
      handle(time, ...rest);
    } catch (error) {
      if (!(error instanceof Violation)) throw error;
      broken = { invariant: error.invariant, text: error.message, time };
    }
  };
  const guarded = (probe: CockroachProbe): CockroachProbe =>
    Object.fromEntries(
      Object.entries(probe).map(([event, handle]) => [
        event,
        (time: Time, ...rest: unknown[]) => call(handle as Parameters<typeof call>[0], time, rest),
      ]),
    );
  const ledger = new Ledger(() => clockError(scenario));
  const { overlay, nodes } = scenario.cluster;
  const fixed = overlay === undefined ? null : new OverlayChecks(overlay, nodes.length);
  const probes = [watch(ledger, fixed)];
  if (invariants === "converge") {
    if (libraryNodesOf(scenario) !== undefined) probes.push(agreement(ledger, isLibraryCluster(scenario)));
    if (!isLibraryCluster(scenario)) probes.push(convergence(ledger, recoveryOf(scenario), fixed !== null));
  }
  return { probes: probes.map(guarded), broken: () => broken };
}

/** How far the clocks of a scenario may be from the true time, either way. */
function clockError({ faults, duration }: Scenario): Duration {
  return faults.reduce((sum, fault) => {
    if (fault.kind !== "clock") return sum;
    // Skews add up, and so does each time that a fault comes again before it is over.
    return sum + fault.times * (Math.abs(fault.offset) + Math.ceil(Math.abs(fault.drift) * duration));
  }, 0);
}
