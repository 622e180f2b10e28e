import { present } from "../kernel/assert.ts";
import type { Duration } from "../kernel/time.ts";
import { leastLatencies } from "../scenario/network/least-latencies.ts";
import type { Scenario } from "../scenario/scenario.ts";

/** The least time in which any protocol could bring an info from one node to another. */
export type PathBound = (from: number, to: number) => Duration;

/**
 * The shortest one-way paths over any number of relays. A hop takes the mean latency, and at each of its ends the processing of a message with
 * one info. Only nodes relay, so sites without any are left out.
 */
export function pathBound(scenario: Scenario): PathBound {
  const { network, cluster } = scenario;
  const processing = leastProcessing(scenario);
  const sites = [...processing.keys()];
  const count = sites.length;
  const latency = leastLatencies(network);
  const times = new Float64Array(count * count);
  for (const [row, from] of sites.entries()) {
    for (const [column, to] of sites.entries()) {
      const ends = present(processing.get(from)) + present(processing.get(to));
      times[row * count + column] = present(latency[from * network.sites.length + to]) + ends;
    }
  }
  shorten(times, count);
  const places = new Map(sites.map((site, place) => [site, place]));
  const placeOf = Int32Array.from(cluster.nodes, ({ site }) => present(places.get(site)));
  return (from, to) => (from === to ? 0 : (times[(placeOf[from - 1] ?? 0) * count + (placeOf[to - 1] ?? 0)] ?? 0));
}

/** By site: what the fastest of its nodes spends on a message with one info. */
function leastProcessing({ cluster, host, groupHosts = [] }: Scenario): Map<number, Duration> {
  const byGroup = new Map(groupHosts.map(({ group, processing }) => [group, processing]));
  const bySite = new Map<number, Duration>();
  for (const { site, group } of cluster.nodes) {
    const { message, info } = byGroup.get(group) ?? host.processing;
    bySite.set(site, Math.min(message + info, bySite.get(site) ?? Number.POSITIVE_INFINITY));
  }
  return bySite;
}

/** Floyd–Warshall, in place. The diagonal is the way between two nodes of one site. */
function shorten(times: Float64Array, count: number): void {
  for (let via = 0; via < count; via++) {
    for (let from = 0; from < count; from++) {
      const first = times[from * count + via] ?? 0;
      for (let to = 0; to < count; to++) {
        const detour = first + (times[via * count + to] ?? 0);
        if (detour < (times[from * count + to] ?? 0)) times[from * count + to] = detour;
      }
    }
  }
}
