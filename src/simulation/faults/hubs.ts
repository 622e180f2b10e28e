import type { World } from "../world.ts";

/**
 * The candidates by their number of live neighbours, most first, and ties by id. Neighbours are those of the fixed
 * overlay, or else the peers of the connections that are open now.
 */
export function byDegree(candidates: readonly number[], world: World): number[] {
  const live = world.live();
  const links =
    world.scenario.cluster.overlay?.connections ??
    live.flatMap((id) => (world.machine(id).host?.traced.clientPeers() ?? []).map((peer) => [id, peer] as const));
  const neighbours = new Map(live.map((id) => [id, new Set<number>()]));
  for (const [a, b] of links) {
    if (neighbours.has(b)) neighbours.get(a)?.add(b);
    if (neighbours.has(a)) neighbours.get(b)?.add(a);
  }
  const degree = (id: number) => neighbours.get(id)?.size ?? 0;
  return candidates.toSorted((a, b) => degree(b) - degree(a) || a - b);
}
