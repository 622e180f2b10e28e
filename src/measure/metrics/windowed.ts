import { measureWindow } from "../../scenario/measure-window.ts";
import type { Driver } from "../../simulation/driver.ts";
import type { Probe } from "../../simulation/trace.ts";
import { bytesProbe } from "../bytes/bytes.ts";
import { countsProbe } from "../counts/counts.ts";
import { connectivityProbe } from "../members/connectivity.ts";
import { callbackQueuesProbe } from "../world/callback-queues.ts";
import { everything, type Part, within } from "./part.ts";

/** The probes of what `measure.from` and `measure.to` restrict. */
export function windowedProbes({ scenario, kinds }: Driver, window: Part) {
  const nodes = scenario.cluster.nodes.length;
  const { bin } = scenario.measure;
  const { from, to } = window;
  return {
    bytes: bytesProbe({ scenario, kinds, bin, from, to, earlyUntil: measureWindow(scenario).from }),
    counts: countsProbe(),
    callbackQueues: callbackQueuesProbe(),
    stamps: stampsProbe({ nodes }),
    connectivity: connectivityProbe({ nodes, bin }),
  };
}

export type WindowedProbes = ReturnType<typeof windowedProbes>;

/**
 * The probes that see only the window, beside those of the whole run that series and phases need; none where the window
 * is the whole run.
 */
export function restricted(window: Part, probes: WindowedProbes): Probe[] {
  return window === everything ? [] : Object.values(probes).map((probe) => within(window, probe));
}

/** So many nodes are followed, spread over the ids: their messages stand for all. */
const sampled = 8;

/**
 * Which share of the high-water stamps in messages the receiver did not have from that sender already: what
 * `highWaterStamps: delta` sends of them. Null without any.
 */
function stampsProbe(options: { nodes: number }): Probe & { changedShare(): number | null } {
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
