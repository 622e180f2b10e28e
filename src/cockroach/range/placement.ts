import { assertDefined } from "../../kernel/assert.ts";
import { filledIn, tiersOfGroups } from "../../scenario/cluster/placeholders.ts";
import { regionsAmong } from "../../scenario/cluster/regions.ts";
import type { Scenario } from "../../scenario/scenario.ts";

/** Where a node is, each as the values of tiers from the widest to the narrowest. */
export interface Position {
  readonly locality: readonly string[];
  readonly site: readonly string[];
}

export const nowhere: Position = { locality: [], site: [] };

/** By node id - 1. */
export function positionsOf({ cluster, network }: Scenario): Position[] {
  const tiersOf = tiersOfGroups(cluster);
  const sites = network.sites.map((name) => [regionsAmong([name])[0] ?? name, name]);
  return cluster.nodes.map((place, index) => ({
    locality: tiersOf(place.group).map(({ value }) => filledIn(value, index + 1, place, network.sites)),
    site: assertDefined(sites[place.site]),
  }));
}

/** How many replicas a range has among so many nodes. */
export function neededReplicas(wanted: number, nodes: number): number {
  return nodes < wanted ? Math.min(3, nodes) : wanted;
}

/**
 * Chooses replicas as CockroachDB's allocator does: each next one is the node whose locality differs most from those
 * chosen. It breaks ties by load, which scatters replicas; here sites break them, and then the order of `nodes`.
 */
export function spreadReplicas(
  nodes: readonly number[],
  count: number,
  positionOf: (node: number) => Position,
): number[] {
  let candidates = nodes.map((node) => ({ node, position: positionOf(node), byLocality: 0, bySite: 0 }));
  const chosen: number[] = [];
  while (chosen.length < count) {
    const next = candidates.reduce((best, other) => {
      const gain = other.byLocality - best.byLocality;
      return (Math.abs(gain) > roundingError ? gain : other.bySite - best.bySite) > 0 ? other : best;
    });
    chosen.push(next.node);
    candidates = candidates.filter((other) => other !== next);
    for (const other of candidates) {
      other.byLocality += diversity(other.position.locality, next.position.locality);
      other.bySite += diversity(other.position.site, next.position.site);
    }
  }
  return chosen;
}

const roundingError = 1e-9;

/** The share of tiers from the first difference on, as in CockroachDB's `Locality.DiversityScore`. */
function diversity(a: readonly string[], b: readonly string[]): number {
  const first = (a.length > b.length ? a : b).findIndex((_, tier) => a[tier] !== b[tier]);
  return first < 0 ? 0 : 1 - first / Math.max(first + 1, Math.min(a.length, b.length));
}
