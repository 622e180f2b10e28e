import { second } from "../../kernel/time.ts";
import { doublings, type Timing } from "../timing.ts";
import { isSerf, type MemberlistOptions } from "./options.ts";
import { pushPullPeriod, retransmitLimit, suspicionBounds } from "./scaling.ts";

/** Serf's push/pull carries the events of this many recent Lamport times, so it grows until there have been as many. */
const serfEvents = 512;

/** The deadline is that of gossip: an update that has to wait for a push/pull is late. */
export function memberlistTiming(
  options: MemberlistOptions,
  { nodes, updateRate }: { readonly nodes: number; readonly updateRate: number },
): Timing {
  const { gossipInterval, gossipNodes, probeInterval, pushPullInterval, rejoinInterval } = options;
  // Without gossip rounds, updates ride on probes.
  const round = gossipInterval > 0 && gossipNodes > 0 ? gossipInterval : probeInterval;
  const fanout = Math.max(1, gossipNodes);
  const transmissions = retransmitLimit(options.retransmitMult, nodes);
  const joined = options.joinAt + options.joinWithin;
  const joinNews = nodes * transmissions * (60 + options.nameSize + options.metaSize);
  const drained = Math.ceil(joinNews / (fanout * options.udpBufferSize)) * round;
  const isFilling = isSerf(options) && pushPullInterval > 0 && updateRate > 0;
  // Events that are published before their nodes have heard of each other's share one Lamport time.
  const filled = isFilling ? serfEvents * (second / updateRate + round) : 0;
  return {
    hops: (fanout < 3 ? 2 : 1) * doublings(nodes) + Math.ceil(transmissions / fanout),
    round,
    join: joined + 2 * second + drained,
    detection: 5 * probeInterval + 2 * suspicionBounds(options, nodes).min,
    // The first push/pull comes a whole period after a random delay of up to one interval; the last few do not matter.
    warmUp: joined + Math.max(0.95 * pushPullInterval, 2 * drained, filled),
    periodic: [
      { name: "push/pull", period: pushPullPeriod(pushPullInterval, nodes) },
      { name: "probes", period: probeInterval },
      { name: "rejoins", period: rejoinInterval },
    ],
  };
}
