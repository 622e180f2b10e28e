import type { Duration, Time } from "../../kernel/time.ts";
import { isLossy, lowestRate } from "../network/rates.ts";
import { overlayDegree, overlayDepth } from "../overlay/graph.ts";
import type { FixedOverlay } from "../overlay/settings.ts";
import { isCockroach } from "../protocol/settings.ts";
import type { Scenario } from "../scenario.ts";
import { isLibraryCluster } from "./library-nodes.ts";
import { baseRelease, descriptorTtlOf, startingSettings } from "./settings.ts";

/** In a ring or a line, an update among descriptors saves a few batch delays at most: under 2 % of so many hops. */
const longChain = 256;

/** In a mesh of more nodes, one more copy of each update is a negligible part of the traffic. */
const smallMesh = 64;

/** The share of a hop up to which the processing of one message does not show. */
const negligibleShare = 0.02;

/** An upper bound on the time from the last start until all descriptors have crossed an unlimited, lossless overlay. */
export function descriptorExchange(scenario: Scenario, overlay: FixedOverlay): Duration {
  const { connecting, spreading } = exchangeIn(scenario, overlay);
  return connecting + spreading;
}

/**
 * Without a warm-up: an upper bound on how long the descriptors that nodes exchange at their start affect other
 * updates, which share their batches and connections. Infinite where there is no such bound. The results of stored
 * scenarios depend on these cases.
 */
export function endOfDescriptors(scenario: Scenario): Time {
  const { cluster, network, workload, faults } = scenario;
  const { overlay, nodes, start } = cluster;
  if (overlay === undefined || mayLinger(scenario)) return Number.POSITIVE_INFINITY;
  const { message, latency, batches, degree, isLongChain, connecting, spreading } = exchangeIn(scenario, overlay);
  const batch = largest(batches);
  // Start-up decides in which order a node serves its links, which shows where processing is much of a hop.
  if (message > negligibleShare * (latency + batch)) return Number.POSITIVE_INFINITY;
  // Branches wait long for their turn at a wide hub, although each turn is short. A star's leaves are all alike.
  const share = message / (latency + batch);
  const isBranching = overlay.connections.length < nodes.length && degree < nodes.length - 1;
  if (isBranching && share <= negligibleShare && degree * share > 0.5) return Number.POSITIVE_INFINITY;

  const connected = start.within + largest(nodes.map(({ startDelay }) => startDelay)) + connecting;
  const isOnce = workload.every((item) => "infos" in item && item.every === null);
  // In a mesh, that order also decides which copies of an update cross each other, and so the steady rate. It does not
  // if nodes batch, and serve all their links well within a latency. A copy that is faster than a batch can still arrive
  // just as that batch leaves, but only on a few links.
  const meanDegree = (2 * overlay.connections.length) / nodes.length;
  const isRace = batches.includes(0) || latency < 2 * meanDegree * message + (nodes.length <= smallMesh ? batch : 0);
  if (meanDegree > 2 && isRace && !isOnce) return Number.POSITIVE_INFINITY;

  // Over shorter links, the batches of neighbours overlap, and the update saves time all along the way.
  const isSpaced = network.latency.every((one) => one >= batch / 2);
  if (isLongChain && isSpaced && isOnce && faults.length === 0) return connected;

  // Recurring updates can keep TCP's delayed acknowledgements as descriptors left them, until a heartbeat resets them.
  const reset = isOnce || !Number.isFinite(network.keepalive.heartbeat) ? 0 : network.keepalive.heartbeat;
  return connected + spreading + reset;
}

interface Exchange extends Readonly<Record<"message" | "latency" | "connecting" | "spreading", Duration>> {
  readonly batches: readonly Duration[];
  readonly degree: number;
  readonly isLongChain: boolean;
}

function exchangeIn(scenario: Scenario, overlay: FixedOverlay): Exchange {
  const { cluster, host, groupHosts = [] } = scenario;
  const nodes = cluster.nodes.length;
  const processing = [host, ...groupHosts].map((one) => one.processing);
  const message = largest(processing.map((one) => one.message + one.wakeUp + one.wakeDelay + one.stream));
  const latency = latencyBound(scenario);
  const batches = startingSettings(scenario).map(({ batchDelay }) => batchDelay);
  const [depth, degree] = [overlayDepth(overlay, nodes), overlayDegree(overlay, nodes)];
  const hop = latency + largest(batches) + 2 * degree * message;
  const isRing = degree === 2 && overlay.connections.length === nodes;
  // A node may send and receive each descriptor on each of its links, which keeps a large star's hub busy for long.
  const handling = 2 * nodes * degree * largest(processing.map(({ info }) => info));
  return {
    ...{ message, latency, batches, degree },
    isLongChain: degree <= 2 && depth >= longChain,
    // Handshakes and slow start take a few round trips.
    connecting: 16 * latency + hop,
    spreading: (isRing ? 1 : 2) * depth * hop + handling,
  };
}

/** Whether descriptors would expire during the run, since neither `use` nor the library renews them. */
export function outlivesDescriptors(scenario: Scenario): boolean {
  const { cluster, protocol, workload, duration } = scenario;
  if (!cluster.descriptors || !isCockroach(protocol) || isLibraryCluster(scenario)) return false;
  return duration >= descriptorTtlOf(baseRelease(protocol.preset)) && !workload.some((item) => "use" in item);
}

/** Whether queues, retransmissions or redials leave open how long descriptors are under way. */
function mayLinger(scenario: Scenario): boolean {
  const { network, host, cluster } = scenario;
  return (
    Number.isFinite(lowestRate(scenario)) ||
    isLossy(network) ||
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
