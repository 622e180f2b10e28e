import type { Time } from "../../kernel/time.ts";
import { lowestRate } from "../network/rates.ts";
import { overlayDegree, overlayDepth } from "../overlay/graph.ts";
import type { Scenario } from "../scenario.ts";
import { cockroachSettings } from "./settings.ts";

/** In a ring or a line, an update among descriptors saves a few batch delays at most: under 2 % of so many hops. */
const longChain = 256;

/**
 * An upper bound on how long the descriptors that nodes exchange at their start affect other updates, which share their
 * batches and connections. Infinite where there is no such bound.
 */
export function endOfDescriptors(scenario: Scenario): Time {
  const { cluster, network, host, groupHosts = [], groupReleases, workload, faults } = scenario;
  const { overlay, nodes, start } = cluster;
  const protocols = [cockroachSettings(scenario), ...groupReleases.map(({ protocol }) => protocol)];
  const processing = [host, ...groupHosts].map((one) => one.processing);
  const message = largest(processing.map((one) => one.message + one.wakeUp + one.wakeDelay + one.stream));
  const latency = latencyBound(scenario);
  const batch = largest(protocols.map(({ batchDelay }) => batchDelay));
  const transit = latency + batch;
  // Start-up decides in which order a node serves its links, which shows where processing is much of a hop.
  if (overlay === undefined || mayLinger(scenario) || message > 0.02 * transit) return Number.POSITIVE_INFINITY;

  const [depth, degree] = [overlayDepth(overlay, nodes.length), overlayDegree(overlay, nodes.length)];
  const hop = transit + 2 * degree * message;
  // Handshakes and slow start take a few round trips.
  const connected = start.within + largest(nodes.map(({ startDelay }) => startDelay)) + 16 * latency + hop;
  const isOnce = workload.every((item) => "infos" in item && item.every === null);
  // In a mesh, that order also decides which copies of an update cross each other, and so the steady rate. It does not
  // if nodes batch, and serve all their links well within a latency.
  const meanDegree = (2 * overlay.connections.length) / nodes.length;
  const isRace = protocols.some(({ batchDelay }) => batchDelay === 0) || latency < 2 * meanDegree * message;
  if (meanDegree > 2 && isRace && !isOnce) return Number.POSITIVE_INFINITY;

  // Over shorter links, the batches of neighbours overlap, and the update saves time all along the way.
  const isSpaced = network.latency.every((one) => one >= batch / 2);
  if (degree <= 2 && depth >= longChain && isSpaced && isOnce && faults.length === 0) return connected;

  const isRing = degree === 2 && overlay.connections.length === nodes.length;
  // A node may send and receive each descriptor on each of its links, which keeps a large star's hub busy for long.
  const handling = 2 * nodes.length * degree * largest(processing.map(({ info }) => info));
  // Recurring updates can keep TCP's delayed acknowledgements as descriptors left them, until a heartbeat resets them.
  const reset = isOnce || !Number.isFinite(network.keepalive.heartbeat) ? 0 : network.keepalive.heartbeat;
  return connected + (isRing ? 1 : 2) * depth * hop + handling + reset;
}

/** Whether queues, retransmissions or redials leave open how long descriptors are under way. */
function mayLinger(scenario: Scenario): boolean {
  const { network, host, cluster } = scenario;
  return (
    Number.isFinite(lowestRate(scenario)) ||
    [network, ...network.limits, ...(network.links ?? [])].some((link) => "loss" in link && link.loss) ||
    host.processor === "shared" ||
    cluster.start.ids !== "at-start" ||
    cluster.start.listen !== "early"
  );
}

function latencyBound({ network }: Scenario): number {
  const hasJitter = [network, ...network.limits].some(({ jitter }) => jitter !== undefined && jitter.kind !== "none");
  const changed = (network.latencyChanges ?? []).map(({ latency }) => latency);
  return Math.max(largest(network.latency), largest(changed)) * (hasJitter ? 2 : 1);
}

function largest(values: readonly number[]): number {
  return values.reduce((a, b) => Math.max(a, b), 0);
}
