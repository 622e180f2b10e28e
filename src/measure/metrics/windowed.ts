import { measureWindow } from "../../scenario/measure-window.ts";
import type { Driver } from "../../simulation/driver.ts";
import type { Probe } from "../../simulation/trace.ts";
import { bytesProbe } from "../bytes/bytes.ts";
import { countsProbe } from "../counts/counts.ts";
import { connectivityProbe } from "../members/connectivity.ts";
import { callbackQueuesProbe } from "../world/load.ts";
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

/** The probes, restricted to the window; none if the window is the whole run, which has its own probes anyway. */
export function restricted(window: Part, probes: ReturnType<typeof windowedProbes>): Probe[] {
  return window === everything ? [] : Object.values(probes).map((probe) => within(window, probe));
}

/** The number of nodes, spread evenly over the ids, whose messages stand for all. */
const sampled = 8;

/**
 * Measures the share of the high-water stamps in messages that the receiver did not already have from that sender,
 * which is what `highWaterStamps: delta` would send. The share is null if no stamps were sent.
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
