import { sumBy } from "../../kernel/sum.ts";
import { type Duration, roundUp, second } from "../../kernel/time.ts";
import { doublings, type Timing } from "../../protocols/timing.ts";
import { libraryNodesOf } from "../cockroach/library-nodes.ts";
import { longestRoundTrip } from "../cockroach/longest-round-trip.ts";
import { lowestRate } from "../network/rates.ts";
import { overlayDegree } from "../overlay/graph.ts";
import { hasOverlay } from "../protocol/settings.ts";
import type { Scenario } from "../scenario.ts";
import { volumesOf } from "../workload/volume.ts";

/** How long what is owed may stay unfinished before it counts as missed. */
export interface AccountDeadlines {
  readonly delivery: Duration;
  /** The clock of a delivery starts no earlier than this long after the start of its origin and of its receiver. */
  readonly join: Duration;
  readonly detection: Duration;
  /** Set by `measure.deadline`: then what finishes late is missed too. */
  readonly isStrict: boolean;
}

export function deadlinesOf({
  scenario,
  timing,
}: {
  readonly scenario: Scenario;
  readonly timing: Timing;
}): AccountDeadlines {
  const { deadline } = scenario.measure;
  if (deadline !== undefined) return { delivery: deadline, join: 0, detection: deadline, isStrict: true };
  const derived = derivedDeadlines(scenario, timing);
  // Library nodes take up to twice their failure timeout to drop several members.
  const dropping = 2 * (libraryNodesOf(scenario)?.failureTimeout ?? 0);
  const detection = Math.max(derived.detection, dropping + derived.delivery);
  // What gossip missed is not lost until the protocol's repair has had its turn.
  return { ...derived, detection, delivery: derived.delivery + roundedUp(timing.repair ?? 0) };
}

/** What a healthy cluster needs at most without repairs, whatever `measure.deadline` asks of it. */
export function derivedDeadlines(scenario: Scenario, timing: Timing): AccountDeadlines {
  const { hops, round, join, founding = 0, detection } = timing;
  const { network, cluster, host } = scenario;
  const sites = cluster.nodes.map(({ site }) => site);
  const roundTrip = (network.latencyChanges ?? []).reduce(
    (longest, { latency }) => Math.max(longest, 2 * latency),
    longestRoundTrip(network, sites).time,
  );
  const hop = round + roundTrip + copies * (host.processing.message + host.processing.info);
  const isLossy = network.loss > 0 || network.limits.some(({ loss }) => loss);
  // Where an update has only one connection to take, loss may double TCP's timeout of 200 ms a few times.
  const slack = isLossy && hasOverlay(scenario.protocol) ? 3 * second + 8 * roundTrip : second;
  const delivery = roundedUp(slack + hops * hop + transferTime(scenario, hops, roundTrip));
  return {
    delivery,
    join: cluster.start.within + Math.max(join, founding) + 4 * hops * roundTrip,
    detection: roundedUp(detection + delivery),
    isStrict: false,
  };
}

/** A node sends each update to about this many peers. */
const copies = 4;

/** TCP's initial congestion window (RFC 6928). */
export const firstFlightBytes = 14_600;

/** The time for one round of the workload to pass the slowest link, and for its largest value to pass every hop. */
function transferTime(scenario: Scenario, hops: number, roundTrip: Duration): Duration {
  const { workload, cluster } = scenario;
  const volumes = volumesOf(workload);
  const replayed = workload.flatMap((item) => ("replay" in item ? item.replay : []));
  const largest = [...volumes, ...replayed].reduce((most, { size }) => Math.max(most, size), 0);
  // A hub sends a copy to each of its neighbours.
  const fanOut = Math.max(copies, cluster.overlay ? overlayDegree(cluster.overlay, cluster.nodes.length) : 0);
  const bytes = fanOut * sumBy(volumes, ({ count, size }) => count * size) + copies * hops * largest;
  return (
    (8 * bytes * second) / lowestRate(scenario) + hops * roundTrip * doublings(Math.ceil(largest / firstFlightBytes))
  );
}

function roundedUp(duration: Duration): Duration {
  return roundUp(duration, second / 10);
}
