import type { Duration } from "../../kernel/time.ts";
import type { Scenario } from "../../scenario/scenario.ts";

/** How far the clocks of a scenario may be from the true time, either way. */
export function clockError({ faults, duration }: Scenario): Duration {
  return faults.reduce((sum, fault) => {
    if (fault.kind !== "clock") return sum;
    // Skews add up, and so does each time that a fault comes again before it is over.
    return sum + fault.times * (Math.abs(fault.offset) + Math.ceil(Math.abs(fault.drift) * duration));
  }, 0);
}
