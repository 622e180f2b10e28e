import type { Time } from "../kernel/time.ts";
import type { NetworkLimits } from "../network/fabric/host-queue.ts";
import { highestLoss } from "../scenario/network/rates.ts";
import type { Scenario } from "../scenario/scenario.ts";
import type { Probe } from "../simulation/trace.ts";
import type { Measurements } from "./measurements.ts";
import { connectedComponents } from "./paths.ts";

/** Finds the routes with a loss of 100 % that kept nodes apart: those that nodes tried, and found no way around. */
export function deadRoutesProbe({ cluster: { nodes }, network }: Scenario): Probe & {
  measurement(): Pick<Measurements, "deadRoutes">;
} {
  if (highestLoss(network) < 1) return { measurement: () => ({}) };
  const tried = new Map(nodes.map((_, index) => [index + 1, new Set<number>()]));
  const sent = (_time: Time, from: number, to: number): void => {
    tried.get(from)?.add(to);
    tried.get(to)?.add(from);
  };
  let limits: NetworkLimits | undefined;
  const isDead = (from: number, to: number): boolean => limits?.losesAll(from, to) ?? false;
  return {
    networkCreated: (created) => {
      limits = created;
    },
    wireMessage: (time, from, _parts, to) => sent(time, from, to),
    wireControl: (time, from, _component, _bytes, to) => sent(time, from, to),
    measurement() {
      const peersOf = (node: number): number[] => [...(tried.get(node) ?? [])];
      const parts = connectedComponents([...tried.keys()], (a, b) => !isDead(a, b) && !isDead(b, a), peersOf);
      const routes = new Map<string, readonly [number, number]>();
      for (const [index, { site }] of nodes.entries()) {
        for (const peer of peersOf(index + 1)) {
          const other = nodes[peer - 1]?.site;
          if (other === undefined || parts.get(index + 1) === parts.get(peer) || !isDead(index + 1, peer)) continue;
          routes.set(`${site} ${other}`, [site, other]);
        }
      }
      return routes.size === 0 ? {} : { deadRoutes: [...routes.values()].sort((a, b) => a[0] - b[0] || a[1] - b[1]) };
    },
  };
}
