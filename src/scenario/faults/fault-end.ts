import type { Duration, Time } from "../../kernel/time.ts";
import type { Distribution } from "../distribution.ts";
import type { Fault, FaultTimes } from "./settings.ts";

/** When the last consequence of a fault is over. A node that is gone for good is none: the others are the cluster. */
export function lastEffectOf(fault: Fault): Time {
  if (fault.kind === "churn") return fault.until + longestOutage(fault.down);
  const begins = lastBeginning(fault);
  if (fault.kind === "heal") return begins;
  if ("for" in fault) return begins + fault.for + spanOf(fault);
  return begins + spanOf(fault) + ("drain" in fault ? fault.drain : 0) + (fault.restart ?? 0);
}

export function lastBeginning({ at, within, every, times }: FaultTimes): Time {
  return at + within + (times - 1) * (every ?? 0);
}

/** Whether nothing will end a fault that acts at `time`, given all `faults` of the scenario. */
export function isPermanent(fault: Fault, faults: readonly Fault[], time: Time): boolean {
  const healsLater = (other: Fault) => other.kind === "heal" && (other.every !== null || lastEffectOf(other) > time);
  if ("name" in fault && faults.some(healsLater)) return false;
  return "for" in fault ? fault.for === Number.POSITIVE_INFINITY : "restart" in fault && fault.restart === null;
}

/** Whether a fault, as written, recurs for as long as the run lasts. */
export function isEndless<Written extends object>(fault: Written): fault is Written & { readonly every: Duration } {
  return "every" in fault && !("times" in fault) && !("until" in fault);
}

/** From the first node to the last, one after the other. */
function spanOf(fault: Fault): Duration {
  if (!("each" in fault)) return 0;
  const { nodes, each } = fault;
  return each * (("random" in nodes ? nodes.random : nodes.length) - 1);
}

function longestOutage(down: Duration | Distribution): Duration {
  if (typeof down === "number") return down;
  return "max" in down ? down.max : Number.POSITIVE_INFINITY;
}
