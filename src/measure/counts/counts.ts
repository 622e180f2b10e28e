import type { Probe } from "../../simulation/trace.ts";
import type { Measurements } from "../measurements.ts";
import { groupOf } from "../updates/key-group.ts";

/** Counts the infos that nodes took in or refused, and the callbacks that they ran. */
export function countsProbe(): Probe & {
  received(): Omit<Measurements["infos"], "sent">;
  callbacks(): number;
} {
  let received = 0;
  let fresh = 0;
  let callbacks = 0;
  const refused = new Map<string, Measurements["infos"]["refused"][number]>();
  return {
    combined(_, __, all, accepted) {
      received += all;
      fresh += accepted;
    },
    refused(time, node, key) {
      const group = groupOf(key);
      const known = refused.get(group) ?? { key: group, count: 0, first: { time, node, key } };
      refused.set(group, { ...known, count: known.count + 1 });
    },
    calledBack(_, __, count) {
      callbacks += count;
    },
    received: () => ({
      received,
      fresh,
      redundancy: received === 0 ? null : (received - fresh) / received,
      refused: [...refused.values()].sort((a, b) => b.count - a.count),
    }),
    callbacks: () => callbacks,
  };
}
