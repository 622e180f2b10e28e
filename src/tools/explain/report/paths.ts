import type { Arrival, Spread } from "../probes/spread.ts";

/**
 * The hops by which a node got an info, the first one first; empty for the publisher, and for a node that never had it.
 */
export function pathTo(spread: Spread, node: number): Arrival[] {
  const { afterRestart } = spread;
  const find = pathFinder(spread);
  return afterRestart?.node === node ? [...find(afterRestart.from), afterRestart] : find(node);
}

/** Like `pathTo`, but indexes the arrivals once for many look-ups. */
export function pathFinder({ arrivals }: Spread): (node: number) => Arrival[] {
  const byNode = new Map(arrivals.map((arrival) => [arrival.node, arrival]));
  return (node) => {
    const path: Arrival[] = [];
    for (let hop = byNode.get(node); hop !== undefined; hop = byNode.get(hop.from)) path.unshift(hop);
    return path;
  };
}
