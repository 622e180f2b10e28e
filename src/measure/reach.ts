import type { Driver } from "../simulation/driver.ts";
import type { FaultEffect } from "../simulation/faults/fault-effect.ts";
import type { Probe } from "../simulation/trace.ts";
import type { TracedNode } from "../simulation/traced.ts";
import { cutsOf } from "./recording/cuts.ts";

/** Which live nodes can still reach each other when the run ends, over connections that work. */
export interface Reach {
  /** Whether the live nodes of a cluster form more than one connected component. */
  readonly isSplit: boolean;
  /** Whether a fault still cuts links or freezes a node. */
  readonly isCut: boolean;
  /**
   * Whether a live node is cut off from an info's origin. If the origin is down, the info may be anywhere, so only a
   * split separates them.
   */
  separates(origin: number, node: number): boolean;
}

/** The nodes themselves take seconds to notice that a connection is dead, so the faults are consulted as well. */
export function reachProbe({ scenario, hasOverlay }: Driver): Probe & { reach(): Reach } {
  const live = new Map<number, TracedNode>();
  const frozen = new Set<number>();
  const faults = new Set<FaultEffect>();
  let reach: Reach = { isSplit: false, isCut: false, separates: () => false };
  return {
    nodeUp: (_, node, state) => void live.set(node, state),
    nodeDown(_, node) {
      live.delete(node);
      frozen.delete(node);
    },
    paused: (_, node) => void frozen.add(node),
    resumed: (_, node) => void frozen.delete(node),
    fault: (_, effect, active) => void (active ? faults.add(effect) : faults.delete(effect)),
    ended() {
      const cuts = [...faults].flatMap((effect) => cutsOf(effect, scenario)).map(([a, b]) => [new Set(a), new Set(b)]);
      if (!hasOverlay && cuts.length === 0 && frozen.size === 0) return;
      const isCut = (a: number, b: number) => cuts.some(([one, other]) => one?.has(a) && other?.has(b));
      const runs = (node: number) => live.has(node) && !frozen.has(node);
      const works = (a: number, b: number) => runs(a) && runs(b) && !isCut(a, b) && !isCut(b, a);
      const classOf = (node: number) =>
        frozen.has(node) ? "frozen" : cuts.map((sides) => sides.map((side) => side.has(node))).join();
      const components = hasOverlay ? componentsOf(live, works) : unconnectedComponents(live, works, classOf);
      const clusters = new Set([...live.keys()].map((node) => scenario.cluster.nodes[node - 1]?.cluster));
      const isSplit = new Set(components.values()).size > clusters.size;
      reach = {
        isSplit,
        isCut: cuts.length > 0 || frozen.size > 0,
        separates: (origin, node) =>
          components.has(origin) ? components.get(origin) !== components.get(node) : isSplit,
      };
    },
    reach: () => reach,
  };
}

/**
 * The connected components when any node may send to any other. Nodes of one class are on the same sides of all cuts,
 * so one of them stands for all.
 */
function unconnectedComponents(
  live: ReadonlyMap<number, TracedNode>,
  works: (a: number, b: number) => boolean,
  classOf: (node: number) => string,
): Map<number, number> {
  const firsts = new Map<string, number>();
  const components = new Map<number, number>();
  for (const node of live.keys()) {
    const kind = classOf(node);
    if (!firsts.has(kind)) firsts.set(kind, node);
    const first = firsts.get(kind) ?? node;
    components.set(node, first === node || works(node, first) ? first : node);
  }
  const all = { clientPeers: () => [...firsts.values()] };
  const ofFirsts = componentsOf(new Map(all.clientPeers().map((first) => [first, all])), works);
  for (const [node, first] of components) components.set(node, ofFirsts.get(first) ?? node);
  return components;
}

/** For each live node, a node that stands for its connected component (union–find). */
function componentsOf(
  live: ReadonlyMap<number, Pick<TracedNode, "clientPeers">>,
  works: (a: number, b: number) => boolean,
): Map<number, number> {
  const parents = new Map<number, number>();
  const rootOf = (node: number): number => {
    let root = node;
    for (let above = parents.get(root); above !== undefined; above = parents.get(root)) root = above;
    if (root !== node) parents.set(node, root);
    return root;
  };
  for (const [node, state] of live) {
    for (const peer of state.clientPeers()) {
      const [a, b] = [rootOf(node), rootOf(peer)];
      if (a !== b && works(node, peer)) parents.set(a, b);
    }
  }
  return new Map([...live.keys()].map((node) => [node, rootOf(node)]));
}
