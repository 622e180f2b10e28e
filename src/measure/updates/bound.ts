import { assertDefined } from "../../kernel/assert.ts";
import type { Duration } from "../../kernel/time.ts";
import { linkEndNames, withLinkLatencies } from "../../scenario/network/regions.ts";
import type { NetworkSettings } from "../../scenario/network/settings.ts";
import type { FixedConnection } from "../../scenario/overlay/settings.ts";
import { hasOverlay } from "../../scenario/protocol/settings.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { shorten } from "../../scenario/sites/shortest-paths.ts";
import type { Probe } from "../../simulation/trace.ts";

/** The least time in which any protocol could bring an info from one node to another. */
export type PathBound = (from: number, to: number) => Duration;

/**
 * Provides a lower bound on delivery times that holds for the run so far. Only CockroachDB's protocol is held to a
 * fixed overlay, so any other's bound follows the overlay until a node sends past its neighbours.
 */
export function boundProbe(scenario: Scenario): Probe & { readonly bound: PathBound; hasLeftOverlay(): boolean } {
  const { overlay, ...cluster } = scenario.cluster;
  let bound = pathBound(scenario);
  if (overlay === undefined || hasOverlay(scenario.protocol)) return { bound, hasLeftOverlay: () => false };
  const pairOf = (a: number, b: number) => Math.min(a, b) * (cluster.nodes.length + 1) + Math.max(a, b);
  const edges = new Set(overlay.connections.map(([a, b]) => pairOf(a, b)));
  let hasLeft = false;
  return {
    borrowsMessages: true,
    messageSent(_, from, __, to) {
      if (hasLeft || from === to || edges.has(pairOf(from, to))) return;
      hasLeft = true;
      bound = pathBound({ ...scenario, cluster });
    },
    bound: (from, to) => bound(from, to),
    hasLeftOverlay: () => hasLeft,
  };
}

/**
 * Finds the shortest one-way paths over any number of relays, keeping to the connections of a fixed overlay. A hop
 * takes the mean latency, plus the processing of a message with one info at each end.
 */
export function pathBound(scenario: Scenario): PathBound {
  const { network, cluster } = scenario;
  const processing = leastProcessing(scenario);
  const latency = leastLatencies(network);
  const hop: SiteHop = (from, to) =>
    assertDefined(latency[from * network.sites.length + to]) +
    assertDefined(processing.get(from)) +
    assertDefined(processing.get(to));
  const siteOf = cluster.nodes.map(({ site }) => site);
  const { overlay } = cluster;
  return overlay === undefined ? overSites(siteOf, hop) : overConnections(siteOf, overlay.connections, hop);
}

/** How long one hop takes at least, between nodes at these sites. */
type SiteHop = (from: number, to: number) => Duration;

/** Finds the shortest paths over the sites that have nodes, since only nodes relay. `siteOf` is by node id - 1. */
function overSites(siteOf: readonly number[], hop: SiteHop): PathBound {
  const sites = [...new Set(siteOf)];
  const count = sites.length;
  const times = new Float64Array(count * count);
  for (const [row, from] of sites.entries()) {
    for (const [column, to] of sites.entries()) times[row * count + column] = hop(from, to);
  }
  shorten(times, count);
  const places = new Map(sites.map((site, place) => [site, place]));
  const placeOf = Int32Array.from(siteOf, (site) => assertDefined(places.get(site)));
  return (from, to) => (from === to ? 0 : (times[(placeOf[from - 1] ?? 0) * count + (placeOf[to - 1] ?? 0)] ?? 0));
}

/** Finds an origin's shortest paths when they are first needed (Bellman–Ford). Unreachable nodes get the bound 0. */
function overConnections(siteOf: readonly number[], connections: readonly FixedConnection[], hop: SiteHop): PathBound {
  const peers = Array.from({ length: siteOf.length + 1 }, (): number[] => []);
  for (const [a, b] of connections) {
    peers[a]?.push(b);
    peers[b]?.push(a);
  }
  const timesFrom = (origin: number) => {
    const times = new Float64Array(peers.length).fill(Number.POSITIVE_INFINITY);
    times[origin] = 0;
    const queue = new Set([origin]);
    for (const node of queue) {
      queue.delete(node);
      for (const peer of assertDefined(peers[node])) {
        const time = assertDefined(times[node]) + hop(assertDefined(siteOf[node - 1]), assertDefined(siteOf[peer - 1]));
        if (time >= assertDefined(times[peer])) continue;
        times[peer] = time;
        queue.add(peer);
      }
    }
    return times.map((time) => (Number.isFinite(time) ? time : 0));
  };
  const byOrigin = new Array<Float64Array | undefined>(peers.length);
  return (from, to) => {
    byOrigin[from] ??= timesFrom(from);
    return byOrigin[from][to] ?? 0;
  };
}

/** The time that the fastest node of each site spends on a message with one info. */
function leastProcessing({ cluster, host, groupHosts = [] }: Scenario): Map<number, Duration> {
  const byGroup = new Map(groupHosts.map(({ group, processing }) => [group, processing]));
  const bySite = new Map<number, Duration>();
  for (const { site, group } of cluster.nodes) {
    const { message, info } = byGroup.get(group) ?? host.processing;
    bySite.set(site, Math.min(message + info, bySite.get(site) ?? Number.POSITIVE_INFINITY));
  }
  return bySite;
}

/** The least latency between any two sites during the run, row-major. */
function leastLatencies(network: NetworkSettings): readonly Duration[] {
  const { latencyChanges = [] } = network;
  if (latencyChanges.length === 0) return network.latency;
  const { length } = linkEndNames(network);
  const least = new Map<number, Duration>();
  for (const { from, to, latency } of latencyChanges) {
    const pair = from * length + to;
    least.set(pair, Math.min(latency, least.get(pair) ?? latency));
  }
  return withLinkLatencies(network, (from, to, stated) => Math.min(stated, least.get(from * length + to) ?? stated))
    .latency;
}
