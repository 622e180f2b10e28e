// Sites and the links between them, with or without zones. Without, each site is a region of its own.

import { assertDefined } from "../../kernel/assert.ts";
import type { Duration } from "../../kernel/time.ts";
import { latencyAlong } from "../sites/graph-sites.ts";
import type { NetworkSettings } from "./settings.ts";

export type Regional = Pick<NetworkSettings, "sites" | "regions">;

export type Linked = Pick<NetworkSettings, "sites" | "regions" | "latency" | "links">;

export function regionNames({ sites, regions = sites }: Regional): readonly string[] {
  return regions;
}

export function zonesPerRegion(network: Regional): number {
  return network.sites.length / regionNames(network).length;
}

/** The index of a site's region. */
export function regionOfSite(network: Regional, site: number): number {
  return Math.floor(site / zonesPerRegion(network));
}

export function regionNameOf(network: Regional, site: number): string {
  return assertDefined(regionNames(network)[regionOfSite(network, site)]);
}

/** The names of what links lead from and to, by index: the regions, and then their zones if they have any. */
export function linkEndNames({ sites, regions = [] }: Regional): readonly string[] {
  return [...regions, ...sites];
}

/** The index of a site among the `linkEndNames`. */
export function endOfSite({ regions = [] }: Regional, site: number): number {
  return regions.length + site;
}

/** The sites of one of the `linkEndNames`. */
export function sitesOfEnd(network: Regional, end: number): number[] {
  const [site, count] = [end - endOfSite(network, 0), zonesPerRegion(network)];
  return site >= 0 ? [site] : Array.from({ length: count }, (_, zone) => end * count + zone);
}

/** The mean one-way latencies between regions, row-major. */
export function regionLatency(network: Linked): readonly Duration[] {
  const { sites, regions, latency } = network;
  const firsts = regions?.map((_, region) => region * zonesPerRegion(network));
  return firsts?.flatMap((from) => firsts.map((to) => assertDefined(latency[from * sites.length + to]))) ?? latency;
}

/** Replaces the latencies of individual links by `latencyOf` their ends, and recomputes a graph's shortest paths. */
export function withLinkLatencies(
  network: Linked,
  latencyOf: (from: number, to: number, stated: Duration) => Duration,
): Pick<Linked, "latency" | "links"> {
  const [count, { length }] = [regionNames(network).length, network.sites];
  const links = network.links?.map((link) => ({ ...link, latency: latencyOf(link.from, link.to, link.latency) }));
  const along = links && latencyAlong(count, links, 0);
  const latency = network.latency.map((stated, pair) => {
    const [from, to] = [Math.floor(pair / length), pair % length];
    const [a, b] = [regionOfSite(network, from), regionOfSite(network, to)];
    if (a === b) return latencyOf(endOfSite(network, from), endOfSite(network, to), stated);
    return along?.[a * count + b] ?? latencyOf(a, b, stated);
  });
  return { latency, links: links ?? null };
}
