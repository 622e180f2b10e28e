import type { Duration } from "../../kernel/time.ts";
import type { Link } from "./settings.ts";

/**
 * Lengths of the shortest paths between all sites, row-major; Infinity where no path leads. Dijkstra's algorithm from
 * each site, on arrays: graph libraries also build every path, which takes ten seconds for a thousand sites.
 */
export function shortestPaths(siteCount: number, links: readonly Link[]): Duration[] {
  const leaving: Link[][] = Array.from({ length: siteCount }, () => []);
  for (const link of links) leaving[link.from]?.push(link);
  const lengths: Duration[] = new Array(siteCount * siteCount);
  const distance = new Float64Array(siteCount);
  const frontier = new Frontier(distance);
  for (let from = 0; from < siteCount; from++) {
    distance.fill(Number.POSITIVE_INFINITY);
    frontier.lower(from, 0);
    for (let site = frontier.pop(); site !== -1; site = frontier.pop()) {
      for (const { to, latency } of leaving[site] as Link[]) {
        const length = (distance[site] as number) + latency;
        if (length < (distance[to] as number)) frontier.lower(to, length);
      }
    }
    for (let to = 0; to < siteCount; to++) lengths[from * siteCount + to] = distance[to] as number;
  }
  return lengths;
}

/** The sites that are reached but not yet left: a binary heap by their distance. */
class Frontier {
  readonly #distance: Float64Array;
  readonly #heap: Int32Array;
  /** The position of each site in the heap; -1 for the others. */
  readonly #place: Int32Array;
  #size = 0;

  constructor(distance: Float64Array) {
    this.#distance = distance;
    this.#heap = new Int32Array(distance.length);
    this.#place = new Int32Array(distance.length).fill(-1);
  }

  /** Adds the site, or moves it up. */
  lower(site: number, distance: number): void {
    this.#distance[site] = distance;
    let at = this.#place[site] === -1 ? this.#size++ : (this.#place[site] as number);
    for (; at > 0 && this.#distanceAt((at - 1) >> 1) > distance; at = (at - 1) >> 1) {
      this.#put(this.#heap[(at - 1) >> 1] as number, at);
    }
    this.#put(site, at);
  }

  /** Removes the nearest site; -1 when there is none. */
  pop(): number {
    if (this.#size === 0) return -1;
    const nearest = this.#heap[0] as number;
    const last = this.#heap[--this.#size] as number;
    let at = 0;
    for (let child = 1; child < this.#size; child = 2 * at + 1) {
      if (child + 1 < this.#size && this.#distanceAt(child + 1) < this.#distanceAt(child)) child++;
      if (this.#distanceAt(child) >= (this.#distance[last] as number)) break;
      this.#put(this.#heap[child] as number, at);
      at = child;
    }
    this.#put(last, at);
    this.#place[nearest] = -1;
    return nearest;
  }

  #distanceAt(at: number): number {
    return this.#distance[this.#heap[at] as number] as number;
  }

  #put(site: number, at: number): void {
    this.#heap[at] = site;
    this.#place[site] = at;
  }
}

/** Shortens all paths in place (Floyd–Warshall), which suits a dense table. The diagonal holds the time between two nodes of one site. */
export function shorten(times: Float64Array, count: number): void {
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
