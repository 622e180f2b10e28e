import { maxOrNull } from "../../kernel/sum.ts";
import type { Duration, Time } from "../../kernel/time.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import type { Driver } from "../../simulation/driver.ts";
import type { Quiet } from "../faults/faults.ts";

/** The half-open span of time [from, to). */
export interface Span {
  readonly from: Time;
  readonly to: Time;
}

/** The events of a run that decide when it was at rest. */
export interface RunPhases {
  readonly endTime: Time;
  /** The spans of at least `settle` in which no connection or view changed, ascending. */
  readonly quiet: readonly Quiet[];
  readonly settle: Duration;
  /** How long a dead connection can go unnoticed. */
  readonly unnoticed: Duration;
  /** When membership was first complete, or null if it never was. */
  readonly known: Time | null;
  readonly isSplit: boolean;
  /** The times at which faults began or ended. */
  readonly faultChanges: readonly Time[];
  /** When faults began or ended, except that a recurring fault, such as churn, counts only when it first begins. */
  readonly regimeChanges: readonly Time[];
}

/** Collects the phases of a finished run. `observed.faults` lists the faults that actually happened. */
export function runPhases(
  { scenario }: Driver,
  observed: Pick<RunPhases, "endTime" | "quiet" | "known" | "isSplit"> & {
    readonly faults: readonly { readonly from: Time; readonly to: Time | null }[];
  },
): RunPhases {
  const { measure, network, faults } = scenario;
  const faultChanges = observed.faults.flatMap(({ from, to }) => (to === null ? [from] : [from, to]));
  const recurs = faults.some((fault) => fault.kind === "churn" || fault.times > 1);
  return {
    ...observed,
    settle: measure.settle,
    unnoticed: 2 * network.keepalive.silence,
    faultChanges,
    regimeChanges: recurs && faultChanges.length > 0 ? faults.map(({ at }) => at) : faultChanges,
  };
}

/**
 * The first moment after the faults from which no connection changed for the settle span. It is null if there was none
 * before `until`, or the faults left the cluster split. Faults from `until` on are ignored.
 */
export function settledAt(phases: RunPhases, until: Time = phases.endTime): Time | null {
  const { quiet, settle, unnoticed, endTime, isSplit } = phases;
  const fault = lastBefore(phases.faultChanges, until);
  if (fault !== null && isSplit && until >= endTime) return null;
  const start = fault ?? 0;
  // The quiet between a fault and its detection does not count as rest.
  const isAtRest = ({ from, to }: Quiet) =>
    from >= start || to - start >= settle + (to >= Math.min(until, endTime) ? 0 : unnoticed);
  const rest = quiet.find((span) => span.from < until && isAtRest(span));
  return rest === undefined ? null : Math.max(rest.from, start);
}

/** The faults that have begun by `endTime`, and recur until then. */
export function faultsUntilEnd({ faults }: Scenario, endTime: Time): { at: Time; every: Duration }[] {
  return faults.flatMap((fault) => {
    const { at, every } = fault;
    if (every === null) return [];
    const until = fault.kind === "churn" ? fault.until : fault.times > 1 ? at + fault.times * every : at;
    return until >= endTime && at < endTime ? { at, every } : [];
  });
}

export function lastBefore(times: readonly Time[], until: Time): Time | null {
  return maxOrNull(times.filter((time) => time < until));
}
