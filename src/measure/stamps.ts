import type { Probe } from "../simulation/trace.ts";

/** So many nodes are followed, spread over the ids: their messages stand for all. */
const sampled = 8;

/**
 * Which share of the high-water stamps in messages the receiver did not have from that sender already: what `highWaterStamps: delta` sends of
 * them. Null without any.
 */
export function stampsProbe(options: { nodes: number }): Probe & { changedShare(): number | null } {
  const step = Math.max(1, Math.floor(options.nodes / sampled));
  let all = 0;
  let changed = 0;
  return {
    borrowsMessages: true,
    messageSent(_, node, message) {
      if (node % step !== 0) return;
      all += message.stampCount;
      changed += message.changeCount;
    },
    changedShare: () => (all === 0 ? null : changed / all),
  };
}
