import type { Time } from "../../kernel/time.ts";
import { actionOf, type FaultAction, linksHit } from "../../scenario/faults/kinds.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import type { FaultEffect } from "../../simulation/faults/fault-effect.ts";
import { victimsOf } from "../alarms.ts";
import { endsOf } from "../recording/cuts.ts";

/** A fault as it happens. */
export interface ActiveFault {
  readonly effect: FaultEffect;
  readonly source: number;
  readonly from: Time;
  /** Null while it lasts. */
  to: Time | null;
  /** As in the table of kinds, except that a link that is rerouted only `slows`. */
  readonly action: FaultAction;
  /** Whether it makes connections useless, and not only worse. */
  readonly severs: boolean;
  /** Whether it hits a connection between two nodes. */
  readonly hits: (a: number, b: number) => boolean;
}

export function activeFaultOf(from: Time, effect: FaultEffect, source: number, scenario: Scenario): ActiveFault {
  const action = isRerouted(effect, scenario) ? "slows" : actionOf(effect);
  const fault = { effect, source, from, to: null, action, severs: severs[action] };
  const links = linksHit(effect);
  if (links === null) {
    const nodes = new Set(victimsOf(effect));
    return { ...fault, hits: (a, b) => nodes.has(a) || nodes.has(b) };
  }
  const ends = links.flatMap((reach) => endsOf(reach, scenario)).map(([a, b]) => [new Set(a), new Set(b)] as const);
  return {
    ...fault,
    hits: (a, b) => ends.some(([one, other]) => (one.has(a) && other.has(b)) || (one.has(b) && other.has(a))),
  };
}

const severs: Readonly<Record<FaultAction, boolean>> = {
  stops: true,
  pauses: true,
  cuts: true,
  drops: false,
  slows: false,
  heals: false,
};

/** Connections survive a failed link if packets find another path in time; those that do not are seen to break. */
export function isRerouted(effect: FaultEffect, { network }: Scenario): boolean {
  return effect.kind === "linkDown" && !effect.only && effect.reach.kind === "link" && network.reroute !== undefined;
}
