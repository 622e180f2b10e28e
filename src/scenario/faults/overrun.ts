import type { Time } from "../../kernel/time.ts";
import type { Scenario } from "../scenario.ts";
import { lastEffectOf } from "./fault-end.ts";

/**
 * Nobody chose that a recurring fault should overlap the end of the run, so what it holds up then is as late as in
 * earlier rounds, and not lost. Returns until when it may hold things up; 0 without such a fault.
 */
export function faultOverrun({ faults, duration, stop }: Pick<Scenario, "faults" | "duration" | "stop">): Time {
  return faults.reduce((last, fault) => {
    if (stop !== null || !("for" in fault) || fault.times === 1) return last;
    // Exponential back-off can double an outage.
    const until = lastEffectOf(fault) + fault.for;
    return until > duration && Number.isFinite(until) ? Math.max(last, until) : last;
  }, 0);
}
