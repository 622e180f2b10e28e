import { assert, assertDefined } from "../../kernel/assert.ts";
import type { Duration } from "../../kernel/time.ts";

/** One direction of a link between two sites. */
export interface RoutedLink {
  readonly from: number;
  readonly to: number;
  /** More than 0, so that no shortest path visits a site twice. */
  readonly latency: Duration;
}

/** Finds the links of the shortest path from site to site. */
export class Routes {
  readonly #siteCount: number;
  readonly #links: readonly RoutedLink[];
  /** The first link of each path, row-major; -1 from a site to itself. */
  readonly #first: Int32Array;

  /** `latency` holds the length of the shortest path between any two different sites, row-major. */
  constructor(options: { siteCount: number; latency: readonly Duration[]; links: readonly RoutedLink[] }) {
    this.#siteCount = options.siteCount;
    this.#links = options.links;
    this.#first = firstLinks(options.siteCount, options.latency, options.links);
  }

  /**
   * Indices of the links from site to site, in the order in which a packet takes them; none from a site to itself.
   * Where several paths are shortest, the link with the lowest index is taken at each fork.
   */
  links(from: number, to: number): number[] {
    const path: number[] = [];
    for (let at = from; at !== to;) {
      const link = assertDefined(this.#first[at * this.#siteCount + to]);
      path.push(link);
      at = assertDefined(this.#links[link]).to;
    }
    return path;
  }
}

function firstLinks(siteCount: number, latency: readonly Duration[], links: readonly RoutedLink[]): Int32Array {
  const first = new Int32Array(siteCount * siteCount).fill(-1);
  const between = (from: number, to: number) => (from === to ? 0 : assertDefined(latency[from * siteCount + to]));
  for (const [index, link] of links.entries()) {
    assert(link.latency > 0, "a link takes time");
    for (let to = 0; to < siteCount; to++) {
      const slot = link.from * siteCount + to;
      // Latencies are whole numbers, so a link is on a shortest path when its latency and the rest add up to exactly
      // the length of the path.
      const fits = link.from !== to && link.latency + between(link.to, to) === between(link.from, to);
      if (fits && first[slot] === -1) first[slot] = index;
    }
  }
  for (let slot = 0; slot < first.length; slot++) {
    const isPair = Math.floor(slot / siteCount) !== slot % siteCount;
    assert(!isPair || first[slot] !== -1, "every pair of sites has a shortest path of links");
  }
  return first;
}
