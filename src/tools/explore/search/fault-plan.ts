import { type Duration, second, type Time } from "../../../kernel/time.ts";
import { UserError } from "../../../kernel/user-error.ts";
import type { InventedKind } from "../../../scenario/explore/schema.ts";
import type { Fault } from "../../../scenario/faults/settings.ts";
import { hasWallClock } from "../../../scenario/protocol/settings.ts";
import type { Scenario } from "../../../scenario/scenario.ts";
import { horizonOf, lastWriteOf, wholeSeconds } from "./recovery.ts";

/** Which faults a search invents, and when. */
export interface FaultPlan {
  readonly kinds: readonly InventedKind[];
  /** Kinds that were asked for, and cannot affect this scenario. */
  readonly idle: readonly InventedKind[];
  /** All invented faults are over by then. */
  readonly calm: Time;
  readonly recovery: Duration;
}

/** Throws `UserError` if none of the kinds can affect the scenario. */
export function planFaults(scenario: Scenario, asked: readonly InventedKind[], recovery: Duration): FaultPlan {
  const { duration, workload, cluster, protocol } = scenario;
  const isIdle = (kind: InventedKind) =>
    kind === "clock" ? !hasWallClock(protocol) : cluster.nodes.length < 2 && !["crash", "stop", "pause"].includes(kind);
  const [kinds, idle] = [asked.filter((kind) => !isIdle(kind)), asked.filter(isIdle)];
  if (kinds.length === 0) throw new UserError(`explore.faults: ${formatIdle(idle)}`);
  // A write that no fault can reach would overwrite the damage.
  const writes = workload.map(lastWriteOf).filter((time) => time < duration);
  const calm = Math.max(
    horizonOf(scenario) - recovery,
    wholeSeconds(duration / 2),
    ...writes.map((time) => wholeSeconds(time) + 2 * second),
  );
  return { kinds, idle, calm, recovery };
}

export function formatIdle(idle: readonly InventedKind[]): string {
  return idle.some((kind) => kind !== "clock")
    ? `${idle.join(", ")} cannot affect this one node`
    : "clock cannot affect this protocol, which has no wall clock";
}

/** In the words of `explore.faults`, where it has one. */
export function kindsOfFault(fault: Fault): string[] {
  if (fault.kind === "heal") return [];
  if (fault.kind === "one-way") return ["partition"];
  if (fault.kind === "powerOff") return ["crash"];
  if (fault.kind !== "degrade") return [fault.kind];
  const has = {
    loss: fault.loss > 0,
    delay: fault.latency > 1,
    duplicate: fault.duplicate > 0,
    rate: fault.rate < Infinity,
  };
  return Object.entries(has).flatMap(([kind, is]) => (is ? kind : []));
}
