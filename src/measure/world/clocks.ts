import type { Time } from "../../kernel/time.ts";
import type { FaultEffect } from "../../simulation/faults/fault-effect.ts";
import { type Skew, WallClock } from "../../simulation/faults/wall-clock.ts";
import type { Probe } from "../../simulation/trace.ts";

/** What a node's wall clock shows at a true time. */
export type WallTime = (node: number, time: Time) => Time;

/** Follows the `clock` faults, since each node judges expiry by its own clock. */
export function clocksProbe(): Probe & { readonly wallTime: WallTime } {
  const clocks = new Map<number, WallClock>();
  const skews = new Map<FaultEffect, Skew>();
  return {
    fault(time, effect, isActive) {
      if (effect.kind !== "clock") return;
      const skew = skews.getOrInsert(effect, { offset: effect.offset, drift: effect.drift, since: time });
      for (const node of effect.nodes) {
        const clock = clocks.getOrInsertComputed(node, () => new WallClock());
        if (isActive) clock.add(skew);
        else clock.remove(skew);
      }
    },
    isWaiting: () => false,
    wallTime: (node, time) => (clocks.size === 0 ? time : time + (clocks.get(node)?.errorAt(time) ?? 0)),
  };
}
