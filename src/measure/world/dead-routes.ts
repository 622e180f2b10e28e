import type { Scenario } from "../../scenario/scenario.ts";
import type { Probe } from "../../simulation/trace.ts";
import { connectedComponents, type Paths } from "./paths.ts";

/** Routes with a loss of 100 % that nodes tried, and found no way around. */
export interface DeadRoutes {
  /** The routes, as pairs of indices into `network.sites`, in ascending order. */
  readonly routes: readonly (readonly [from: number, to: number])[];
  /** Whether the routes separated nodes only together with faults that lasted until the end. */
  readonly needsFaults: boolean;
}

type Link = (from: number, to: number) => boolean;

export interface DeadRoutesProbe extends Probe {
  /** Whether dead routes alone have kept two nodes apart so far. */
  readonly separates: Link;
  measurement(): { deadRoutes?: DeadRoutes };
}

/** Finds the routes that lose every packet and keep nodes apart. */
export function deadRoutesProbe({ cluster }: Scenario, paths: Paths): DeadRoutesProbe {
  if (!paths.hasDeadLinks) return { separates: () => false, measurement: () => ({}) };
  const sites = cluster.nodes.map(({ site }) => site);
  const tried = new Map(sites.map((_, index) => [index + 1, new Set<number>()]));
  let cached: Link | undefined;
  const sent = (from: number, to: number): void => {
    if (tried.get(from)?.has(to)) return;
    cached = undefined;
    tried.get(from)?.add(to);
    tried.get(to)?.add(from);
  };
  const peersOf = (node: number): number[] => [...(tried.get(node) ?? [])];
  const joinedOver = (works: Link): Link => {
    const parts = connectedComponents([...tried.keys()], (a, b) => works(a, b) && works(b, a), peersOf);
    return (a, b) => parts.get(a) === parts.get(b);
  };
  /** Returns a test for two nodes that the `open` routes would join, were none of those routes dead. */
  const separatedOver = (open: Link): Link => {
    const [wouldJoin, joins] = [joinedOver(open), joinedOver((a, b) => open(a, b) && !paths.isDead(a, b))];
    return (a, b) => wouldJoin(a, b) && !joins(a, b);
  };
  const separates: Link = (a, b) => {
    cached ??= separatedOver(() => true);
    return cached(a, b);
  };
  const routesBetween = (areSeparated: Link, open: Link = () => true): DeadRoutes["routes"] => {
    const routes = new Map<string, readonly [number, number]>();
    for (const [index, from] of sites.entries()) {
      const node = index + 1;
      for (const peer of peersOf(node)) {
        const to = sites[peer - 1];
        if (to !== undefined && open(node, peer) && paths.isDead(node, peer) && areSeparated(node, peer))
          routes.set(`${from} ${to}`, [from, to]);
      }
    }
    return [...routes.values()].sort((a, b) => a[0] - b[0] || a[1] - b[1]);
  };
  return {
    wireMessage: (_time, from, _parts, to) => sent(from, to),
    wireControl: (_time, from, _component, _bytes, to) => sent(from, to),
    separates,
    measurement() {
      const isOpen: Link = (a, b) => paths.isOpen(a, b);
      const alone = routesBetween(separates);
      const routes = alone.length > 0 ? alone : routesBetween(separatedOver(isOpen), isOpen);
      return routes.length === 0 ? {} : { deadRoutes: { routes, needsFaults: alone.length === 0 } };
    },
  };
}
