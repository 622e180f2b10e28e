// A message that exceeds TCP's window is simulated segment by segment, which can outweigh all other work of a run.

import { type Duration, second } from "../../kernel/time.ts";
import { fastRate } from "../../network/fabric/host-queue.ts";
import { initialWindow } from "../../network/tcp/congestion.ts";
import { fullSegment } from "../../network/tcp/overhead.ts";
import { longestRoundTrip } from "../../scenario/cockroach/longest-round-trip.ts";
import { isLossy, lowestRate } from "../../scenario/network/rates.ts";
import { overlayDepth } from "../../scenario/overlay/graph.ts";
import { isCockroach, isUsersProtocol } from "../../scenario/protocol/settings.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { congestionFrom } from "../../simulation/network.ts";

/** Milliseconds for a segment, as in work.ts. On a thin link it also passes queues. */
const segmentCost = { thin: 0.005, fast: 0.0015 };

/** The copies of an update that a node receives. A module's are unknown, so this assumes gossipsub's mesh degree. */
const usualCopies = { cockroach: 1.5, module: 6 };

/** What the segments of one large update take to reach all nodes: milliseconds of work, over a span of virtual time. */
export function transferOf(scenario: Scenario, size: number): { readonly work: number; readonly span: Duration } {
  const { network, cluster } = scenario;
  if (network.congestionWindow === "none") return { work: 0, span: 0 };
  const [nodes, rate, copies] = [cluster.nodes.length, lowestRate(scenario), copiesOf(scenario)];
  const sites = cluster.nodes.map(({ site }) => site);
  const roundTrip = longestRoundTrip(network, sites).time;
  const hasWindow = isLossy(network) || roundTrip >= congestionFrom[network.congestionWindow];
  const each = rate < fastRate ? segmentCost.thin : hasWindow ? segmentCost.fast : 0;
  // Fewer hops than a random mesh has, since each is taken to be as slow as the slowest.
  const hops = cluster.overlay ? overlayDepth(cluster.overlay, nodes) : Math.log10(nodes);
  const slowStart = roundTrip * Math.log2(1 + size / initialWindow);
  return {
    work: (nodes * copies * size * each) / fullSegment,
    span: hops * Math.max(slowStart, (8 * copies * size * second) / rate),
  };
}

export function isLarge({ size }: { readonly size: number }): boolean {
  return size > initialWindow;
}

/** Over TCP: the other presets gossip in datagrams. */
function copiesOf({ protocol, cluster: { overlay, nodes } }: Scenario): number {
  // A flood crosses each link in both directions, except for those of its spanning tree.
  const flooded = overlay && Math.max(1, (2 * overlay.connections.length) / nodes.length - 1);
  if (isCockroach(protocol)) return flooded ?? usualCopies.cockroach;
  return isUsersProtocol(protocol) ? Math.min(flooded ?? usualCopies.module, usualCopies.module) : 0;
}
