import type { Time } from "../../kernel/time.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import type { FaultEffect } from "../../simulation/faults/fault-effect.ts";
import { cutsOf } from "../recording/cuts.ts";

/** A fault as it happens. */
export interface ActiveFault {
  readonly effect: FaultEffect;
  readonly source: number;
  readonly from: Time;
  /** Null while it lasts. */
  to: Time | null;
  /** `stops`: the nodes do not run. `blocks`: nothing passes. `slows`: connections still work. */
  readonly action: "stops" | "blocks" | "slows";
  /** Whether it hits a connection between two nodes. */
  readonly hits: (a: number, b: number) => boolean;
}

export function activeFaultOf(from: Time, effect: FaultEffect, source: number, scenario: Scenario): ActiveFault {
  const fault = { effect, source, from, to: null };
  if ("nodes" in effect) {
    const nodes = new Set(effect.nodes);
    const action = effect.kind === "slow" || effect.kind === "clock" ? "slows" : "stops";
    return { ...fault, action, hits: (a, b) => nodes.has(a) || nodes.has(b) };
  }
  const blocking: FaultEffect = "reach" in effect ? { kind: "linkDown", reach: effect.reach } : effect;
  const cuts = cutsOf(blocking, scenario).map(([a, b]) => [new Set(a), new Set(b)] as const);
  return {
    ...fault,
    action:
      (effect.kind === "degrade" && effect.loss < 1) || "only" in effect || isRerouted(effect, scenario)
        ? "slows"
        : "blocks",
    hits: (a, b) => cuts.some(([one, other]) => (one.has(a) && other.has(b)) || (one.has(b) && other.has(a))),
  };
}

/** Connections survive a failed link if packets find another path in time; those that do not are seen to break. */
export function isRerouted(effect: FaultEffect, { network }: Scenario): boolean {
  return effect.kind === "linkDown" && effect.reach.kind === "link" && network.reroute !== undefined;
}
