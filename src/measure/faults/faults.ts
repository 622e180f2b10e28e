import type { Duration, Time } from "../../kernel/time.ts";
import type { FaultEffect } from "../../simulation/faults/fault-effect.ts";
import type { Probe } from "../../simulation/trace.ts";
import type { FaultImpact } from "../impact/fault-impact.ts";
import type { FaultMeasurement, MembershipMeasurement, RecoveryTimes } from "../measurements.ts";
import { type CompletedSpread, SpreadWatch } from "./spread-watch.ts";

/** Records when faults began and ended, and how the cluster recovered. `format` names the faults. */
export function faultsProbe(format: (effect: FaultEffect) => string): Probe & {
  /** Must be called when a version has reached every node. */
  spread(time: Time, spread: CompletedSpread): void;
  measurement(record: RecoveryRecord): FaultMeasurement[];
} {
  const faults: { readonly from: Time; to: Time | null; readonly effect: FaultEffect }[] = [];
  const watch = new SpreadWatch();
  return {
    fault(time, effect, active) {
      if (active) {
        faults.push({ from: time, to: null, effect });
        watch.faultBegan(time);
        return;
      }
      const index = faults.findLastIndex((fault) => fault.to === null && fault.effect === effect);
      const ended = faults[index];
      if (ended === undefined) return;
      ended.to = time;
      watch.faultEnded(time, index);
    },
    spread: (time, spread) => watch.spread(time, spread),
    measurement: (record) =>
      faults.map(({ from, to, effect }, index) => ({
        from,
        to,
        words: format(effect),
        recovery: recoveryFrom(to, { ...record, spreadAgain: watch.recoveredAt(index) }),
        impact: null,
      })),
  };
}

/** Adds a fault's impact. One fast update is no recovery while the fault leaves others incomplete. */
export function withImpact(fault: FaultMeasurement, impact: FaultImpact): FaultMeasurement {
  const isLasting = impact.spread.incomplete !== undefined && impact.spread.recovered === false;
  return {
    ...fault,
    ...(isLasting && fault.recovery && { recovery: { ...fault.recovery, dissemination: null } }),
    impact,
  };
}

/** A span in which the cluster was at rest, as `SettledProbe` defines it. */
export interface Quiet {
  readonly from: Time;
  readonly to: Time;
}

/** The facts about a finished run from which recovery times follow. */
interface RecoveryRecord {
  readonly membership: MembershipMeasurement;
  /** The quiet spans that lasted at least the settle time, in order. */
  readonly quiet: readonly Quiet[];
  readonly settle: Duration;
  readonly endTime: Time;
}

/** The recovery times, from the end of a fault; null for a fault that never ended. */
export function recoveryFrom(
  to: Time | null,
  { membership, quiet, settle, endTime, spreadAgain }: RecoveryRecord & { readonly spreadAgain: Time | null },
): RecoveryTimes | null {
  if (to === null) return null;
  // A span that began during the fault counts only if it outlasts the fault by the settle time, or lasts to the end.
  const rest = quiet.find((span) => span.to > to && span.to >= Math.min(to + settle, endTime));
  const afterEnd = (moment: Time | null) => (moment === null ? null : moment - to);
  return {
    membership: afterEnd(completeFrom(membership, to)),
    connections: afterEnd(rest === undefined ? null : Math.max(rest.from, to)),
    dissemination: afterEnd(spreadAgain),
  };
}

/** The first moment from `start` on at which membership was complete. */
function completeFrom({ time, changes }: MembershipMeasurement, start: Time): Time | null {
  if (time === null) return null;
  if (time > start) return time;
  const isComplete = changes.findLast((change) => change.time <= start)?.complete ?? true;
  if (isComplete) return start;
  return changes.find((change) => change.time > start && change.complete)?.time ?? null;
}
