import { notNull } from "../../kernel/assert.ts";
import { sumBy } from "../../kernel/sum.ts";
import type { Duration } from "../../kernel/time.ts";
import { HostQueue, type LimitedQueue, type RateLimit } from "./host-queue.ts";
import type { Jitter } from "./topology.ts";

/** One direction of a link between two sites. */
export interface SiteLink {
  readonly from: number;
  readonly to: number;
  /** Mean one-way latency. */
  readonly latency: Duration;
  /** How it varies; null: not at all; undefined: as everywhere. */
  readonly jitter?: Jitter | null | undefined;
  /** Bits per second; Infinity for no limit. */
  readonly rate: number;
  /** Share of segments that it loses; null: as everywhere. */
  readonly loss: number | null;
}

/** A queue on the way, and the latency between it and the one before. */
export interface Hop {
  readonly latency: Duration;
  readonly jitter: Jitter | null;
  readonly queue: HostQueue;
}

/** The way from site to site: its queues, and how the latency behind the last of them varies. */
export interface Way {
  readonly hops: readonly Hop[];
  readonly jitter: Jitter | null;
}

/** The links from site to site, in order, as indices. */
export type Route = (from: number, to: number) => readonly number[];

type QueuedLink = SiteLink & { readonly queue: HostQueue };

/**
 * The links between sites that are more than a latency which never changes. A link with a limit is one FIFO, shared by
 * all connections over it.
 */
export class Links {
  readonly #links: QueuedLink[];
  readonly #loss: number;
  #route: Route;
  /** By the two sites, for the current routes. */
  #limits: (readonly RateLimit[])[][] = [];
  readonly hasLimits: boolean;
  /** Latencies may change during the run, or routes. */
  readonly hasChangingLatencies: boolean;
  readonly hasChangingRoutes: boolean;
  /** Counts changes of latencies, and of routes. */
  latencyChanges = 0;
  routeChanges = 0;

  /** `route` gives indices into `links`; `loss` applies where none of them has one of its own. */
  constructor(options: {
    links: readonly SiteLink[];
    route: Route;
    loss: number;
    hasChangingLatencies?: boolean;
    hasChangingRoutes?: boolean;
  }) {
    this.#links = options.links.map((link) => ({ ...link, queue: new HostQueue(link.rate) }));
    this.hasLimits = this.#links.some(({ queue }) => !queue.isUnlimited);
    this.#route = options.route;
    this.#loss = options.loss;
    this.hasChangingLatencies = options.hasChangingLatencies ?? false;
    this.hasChangingRoutes = options.hasChangingRoutes ?? false;
  }

  /** Does any link have a jitter of its own? */
  get hasJitter(): boolean {
    return this.#links.some(({ jitter }) => jitter !== undefined && jitter !== null);
  }

  /** Changes a link's latency from now on. */
  setLatency(from: number, to: number, latency: Duration): void {
    const index = this.#links.findIndex((link) => link.from === from && link.to === to);
    this.#links[index] = { ...notNull(this.#links[index] ?? null), latency };
    this.latencyChanges++;
  }

  queues(): LimitedQueue[] {
    return this.#links.map(({ from, to, queue }) => ({ kind: "link", ends: [from, to], queue }));
  }

  limitsBetween(from: number, to: number): readonly RateLimit[] {
    this.#limits[from] ??= [];
    this.#limits[from][to] ??= this.way(from, to, null).hops.map(({ queue }) => queue);
    return this.#limits[from][to];
  }

  get route(): Route {
    return this.#route;
  }

  /** Changes the routing from now on. */
  setRoute(route: Route): void {
    this.#route = route;
    this.#limits = [];
    this.routeChanges++;
  }

  /** The way from site to site; `jitter` is that of links that say nothing of it. */
  way(from: number, to: number, jitter: Jitter | null): Way {
    const hops: Hop[] = [];
    let passed: SiteLink[] = [];
    for (const link of this.#linksBetween(from, to)) {
      if (!link.queue.isUnlimited) {
        hops.push({ latency: latencyOf(passed), jitter: jitterAlong(passed, jitter), queue: link.queue });
        passed = [];
      }
      passed.push(link);
    }
    return { hops, jitter: jitterAlong(passed, jitter) };
  }

  /** Mean latency from site to site now; null where no link of these is on the way. */
  latency(from: number, to: number): Duration | null {
    const links = this.#linksBetween(from, to);
    return links.length === 0 ? null : latencyOf(links);
  }

  /** Share of segments lost on the way. */
  loss(from: number, to: number): number {
    const losses = this.#linksBetween(from, to).flatMap(({ loss }) => loss ?? []);
    return losses.length === 0 ? this.#loss : combinedShare(losses);
  }

  /** Whether the route from site to site uses the link from `a` to `b`. */
  leadsOver(way: { from: number; to: number }, a: number, b: number): boolean {
    return this.#linksBetween(way.from, way.to).some((link) => link.from === a && link.to === b);
  }

  #linksBetween(from: number, to: number): QueuedLink[] {
    return this.#route(from, to).flatMap((index) => this.#links[index] ?? []);
  }
}

function latencyOf(links: readonly SiteLink[]): Duration {
  return sumBy(links, ({ latency }) => latency);
}

/**
 * How the latency of several links in a row varies: those that say nothing of it vary together, each of the others by
 * itself.
 */
function jitterAlong(links: readonly SiteLink[], general: Jitter | null): Jitter | null {
  const own = links.filter(({ jitter }) => jitter !== undefined);
  const [first] = own;
  if (first === undefined) return general;
  if (links.length === 1) return first.jitter ?? null;
  const total = latencyOf(links);
  const parts = own.map(({ latency, jitter = null }) => ({ share: latency / total, jitter }));
  const rest = 1 - sumBy(parts, ({ share }) => share);
  if (rest > 0) parts.push({ share: rest, jitter: general });
  if (parts.every(({ jitter }) => jitter === null)) return null;
  return (random) => sumBy(parts, ({ share, jitter }) => share * (jitter?.(random) ?? 1));
}

/** The share of segments hit by at least one of several causes, each of which hits its share independently. */
export function combinedShare(shares: readonly number[]): number {
  const [first = 0] = shares;
  return shares.length < 2 ? first : 1 - shares.reduce((spared, share) => spared * (1 - share), 1);
}

/** Routes where each pair of sites has a link of its own, or none. */
export function directRoute(links: readonly SiteLink[]): Route {
  const routes = new Map<string, readonly number[]>(links.map(({ from, to }, index) => [`${from} ${to}`, [index]]));
  return (from, to) => routes.get(`${from} ${to}`) ?? none;
}

const none: readonly number[] = [];
