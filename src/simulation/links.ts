import type { Scheduler } from "../kernel/scheduler.ts";
import { directRoute, Links, type Route, type SiteLink } from "../network/fabric/links.ts";
import { Routes } from "../network/fabric/routes.ts";
import { endOfSite, regionLatency, regionNames, regionOfSite, sitesOfEnd } from "../scenario/network/regions.ts";
import type { LinkLimit, NetworkSettings } from "../scenario/network/settings.ts";
import { latencyAlong } from "../scenario/sites/graph-sites.ts";
import type { Link } from "../scenario/sites/settings.ts";
import { jitterOf } from "./jitter.ts";

const unlimited = Number.POSITIVE_INFINITY;

/** What a scenario says of the links between its sites; undefined where they are latencies that never change. */
export function linksOf(network: NetworkSettings): Links | undefined {
  const { links: graph, limits, loss, latencyChanges = [], reroute } = network;
  if (graph === null && limits.length === 0 && loss === 0 && latencyChanges.length === 0) return undefined;
  const changes = { hasChangingLatencies: latencyChanges.length > 0, hasChangingRoutes: reroute !== undefined };
  const { length: regions } = regionNames(network);
  const found =
    graph === null
      ? pairsOf(network)
      : [...graph, ...pairsOf(network).filter(({ from, to }) => from === to || from >= regions)];
  const limitOf = new Map(limits.map((limit) => [`${limit.from} ${limit.to}`, limit]));
  const links = found.map((link) => described(link, limitOf.get(`${link.from} ${link.to}`)));
  const direct = directRoute(links);
  const across = graph === null ? direct : routesAlong(regions, regionLatency(network), graph);
  const route: Route = (from, to) => {
    const [a, b] = [regionOfSite(network, from), regionOfSite(network, to)];
    // Within a region there is no link of the graph, but there may be losses.
    return a === b ? direct(endOfSite(network, from), endOfSite(network, to)) : across(a, b);
  };
  return new Links({ links, route, loss, ...changes });
}

function described(link: Link, limit: LinkLimit | undefined): SiteLink {
  const jitter = limit?.jitter;
  return {
    ...link,
    rate: limit?.rate ?? link.rate,
    loss: limit?.loss ?? null,
    ...(jitter === undefined ? {} : { jitter: jitterOf(jitter) }),
  };
}

/** The pairs of sites of which more is known than a latency, each with a link of its own. */
function pairsOf(network: NetworkSettings): Link[] {
  const { sites, latency, limits, latencyChanges = [] } = network;
  const pairs = new Map([...limits, ...latencyChanges].map((link) => [`${link.from} ${link.to}`, link]));
  return [...pairs.values()].map(({ from, to }) => {
    const [a = 0, b = 0] = [from, to].map((end) => sitesOfEnd(network, end)[0]);
    return { from, to, latency: latency[a * sites.length + b] ?? 0, rate: unlimited };
  });
}

function routesAlong(siteCount: number, latency: readonly number[], links: readonly Link[]): Route {
  const routes = new Routes({ siteCount, latency, links });
  return (from, to) => routes.links(from, to);
}

/** Leads paths around the links of a graph that are down, so long after one has failed or come back. */
export class Rerouting {
  readonly #network: NetworkSettings;
  readonly #links: Links;
  readonly #scheduler: Scheduler;
  readonly #original: Route;
  readonly #graph: readonly Link[];
  /** How many faults hold each link down, by its ends. */
  readonly #down = new Map<string, number>();

  constructor(network: NetworkSettings, links: Links, scheduler: Scheduler) {
    this.#network = network;
    this.#links = links;
    this.#scheduler = scheduler;
    this.#graph = network.links ?? [];
    this.#original = links.route;
  }

  /** One more fault holds the link down, or one less. */
  change({ from, to, oneWay }: { from: number; to: number; oneWay: boolean }, isDown: boolean): void {
    for (const key of oneWay ? [`${from} ${to}`] : [`${from} ${to}`, `${to} ${from}`]) {
      this.#down.set(key, (this.#down.get(key) ?? 0) + (isDown ? 1 : -1));
    }
    this.#scheduler.schedule(this.#network.reroute ?? 0, () => this.#links.setRoute(this.#routeNow()));
  }

  #routeNow(): Route {
    const isDown = ({ from, to }: Link) => (this.#down.get(`${from} ${to}`) ?? 0) > 0;
    if (!this.#graph.some(isDown)) return this.#original;
    const siteCount = regionNames(this.#network).length;
    const links = this.#graph.map((link) => (isDown(link) ? { ...link, latency: unlimited } : link));
    const working = this.#graph.filter((link) => !isDown(link));
    const latency = latencyAlong(siteCount, working, 0);
    const around = routesAlong(siteCount, latency, links);
    return (from, to) => {
      const [a, b] = [regionOfSite(this.#network, from), regionOfSite(this.#network, to)];
      // Where no path is left, packets are lost on the old one.
      return a !== b && Number.isFinite(latency[a * siteCount + b]) ? around(a, b) : this.#original(from, to);
    };
  }
}
