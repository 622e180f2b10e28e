import { assertDefined } from "../../kernel/assert.ts";
import type { Time } from "../../kernel/time.ts";
import { actionOf } from "../../scenario/faults/kinds.ts";
import { overlayNeighbours } from "../../scenario/overlay/graph.ts";
import type { Driver } from "../../simulation/driver.ts";
import type { FaultEffect } from "../../simulation/faults/fault-effect.ts";
import type { Probe } from "../../simulation/trace.ts";
import type { TracedNode } from "../../simulation/traced.ts";
import { cutsWithoutDetour } from "../impact/detours.ts";
import { cutsOf } from "../recording/cuts.ts";
import type { StateTable } from "./state-table.ts";

/** Which live nodes can reach each other over connections that work: now, or when the run ended. */
export interface Reach {
  /** Whether the live nodes of a cluster form more than one connected component. */
  isSplit(): boolean;
  /**
   * Returns a test of whether a fault cuts a live node off from an info's origin. If the origin is down, the info may
   * be anywhere, so any split counts. A node that goes down with its memory is paused first, so a pause that begins at
   * `time` does not count.
   */
  cutOff(time?: Time): (origin: number, node: number) => boolean;
  /** Whether this fault is a cut or a pause, while cuts and pauses split the nodes further than outages alone. */
  separates(effect: FaultEffect): boolean;
  /** Whether faults have left two live nodes no path at any moment from `time` on. A paused node can be reached. */
  wereApart(a: number, b: number, time: Time): boolean;
  /** How many nodes were neither down nor paused at the end. */
  running(): number;
  /** Whether the node is neither down nor paused. */
  runs(node: number): boolean;
  /** Maps each live node to a representative of the nodes that working connections join it to. */
  connected(): Map<number, number>;
}

/** Follows which nodes reach each other. Nodes take seconds to notice a dead connection, so faults count as well. */
export function reachProbe({ scenario, hasOverlay }: Driver, table: StateTable): Probe & Reach {
  const pausedSince = new Map<number, Time>();
  const frozenBefore = (time = Number.POSITIVE_INFINITY) =>
    new Set([...pausedSince].flatMap(([node, since]) => (table.isLive(node) && since < time ? node : [])));
  const cuts = new Map<FaultEffect, Set<number>[][]>();
  const { nodes, overlay } = scenario.cluster;
  const isFixed = hasOverlay && overlay !== undefined;
  let isSplit = false;
  let running = 0;
  /** The components that faults leave now, and in `healed` those before each cut healed, computed on demand. */
  let present: Map<number, number> | undefined;
  const healed: { readonly time: Time; readonly cuts: Set<number>[][]; components?: Map<number, number> }[] = [];

  /** Finds the components, given whom each node has dialled. `peers` is null if any node may send to any other. */
  const componentsOver = (
    peers: ReadonlyMap<number, Pick<TracedNode, "clientPeers">> | null,
    frozen: ReadonlySet<number>,
    all = [...cuts.values()].flat(),
  ) => {
    const isCut = (a: number, b: number) => all.some(([one, other]) => one?.has(a) && other?.has(b));
    const runs = (node: number) => table.isLive(node) && !frozen.has(node);
    const works = (a: number, b: number) => runs(a) && runs(b) && !isCut(a, b) && !isCut(b, a);
    const classOf = (node: number) =>
      frozen.has(node) ? "frozen" : all.map((sides) => sides.map((side) => side.has(node))).join();
    return peers === null ? unconnectedComponents(table.live(), works, classOf) : componentsOf(peers, works);
  };
  const fixedPeers = () => {
    const neighbours = overlayNeighbours(assertDefined(overlay), nodes.length);
    return new Map(table.live().map((node) => [node, { clientPeers: () => neighbours[node - 1]?.dials ?? [] }]));
  };
  const possibleComponents = (frozen: ReadonlySet<number>, all = [...cuts.values()].flat()) =>
    all.length + frozen.size === 0 && !(isFixed && table.wasAnyDown)
      ? new Map<number, number>()
      : componentsOver(isFixed ? fixedPeers() : null, frozen, all);

  const connected = () =>
    componentsOver(
      hasOverlay ? new Map(table.live().map((node) => [node, table.stateOf(node)])) : null,
      frozenBefore(),
    );

  return {
    runs: (node) => table.isLive(node) && !pausedSince.has(node),
    connected,
    nodeUp() {
      present = undefined;
    },
    nodeDown: (_, node) => void pausedSince.delete(node),
    paused: (time, node) => void pausedSince.set(node, pausedSince.get(node) ?? time),
    resumed: (_, node) => void pausedSince.delete(node),
    fault(time, effect, isActive) {
      present = undefined;
      if (!isActive && cuts.has(effect)) healed.push({ time, cuts: [...cuts.values()].flat() });
      const own = isActive ? (cutsWithoutDetour(time, effect, scenario) ?? cutsOf(effect, scenario)) : [];
      const sets = own.map((sides) => sides.map((side) => new Set(side)));
      if (sets.length === 0) cuts.delete(effect);
      else cuts.set(effect, sets);
    },
    ended() {
      const frozen = frozenBefore();
      running = table.live().length - frozen.size;
      if (!hasOverlay && cuts.size + frozen.size === 0) return;
      const clusters = new Set(table.live().map((node) => nodes[node - 1]?.cluster));
      isSplit = new Set(connected().values()).size > clusters.size;
    },
    isSplit: () => isSplit,
    running: () => running,
    separates(effect) {
      if (!cuts.has(effect) && actionOf(effect) !== "pauses") return false;
      const count = (of: Map<number, number>): number => Math.max(1, new Set(of.values()).size);
      return count(possibleComponents(frozenBefore())) > count(possibleComponents(new Set(), []));
    },
    wereApart(a, b, time) {
      const separates = (of: Map<number, number>) => of.has(a) && of.has(b) && of.get(a) !== of.get(b);
      present ??= possibleComponents(new Set());
      if (separates(present)) return true;
      return healed.slice(healed.findLastIndex((past) => past.time < time) + 1).some((past) => {
        past.components ??= possibleComponents(new Set(), past.cuts);
        return separates(past.components);
      });
    },
    isWaiting: () => false,
    cutOff(time) {
      const components = possibleComponents(frozenBefore(time));
      const hasParts = new Set(components.values()).size > 1;
      return (origin, node) => (components.has(origin) ? components.get(origin) !== components.get(node) : hasParts);
    },
  };
}

/**
 * The connected components when any node may send to any other. Nodes of one class are on the same sides of all cuts,
 * so one of them stands for all.
 */
function unconnectedComponents(
  live: readonly number[],
  works: (a: number, b: number) => boolean,
  classOf: (node: number) => string,
): Map<number, number> {
  const firsts = new Map<string, number>();
  const components = new Map<number, number>();
  for (const node of live) components.set(node, firsts.getOrInsert(classOf(node), node));
  const all = { clientPeers: () => [...firsts.values()] };
  const ofFirsts = componentsOf(new Map(all.clientPeers().map((first) => [first, all])), works);
  for (const [node, first] of components) {
    // Where the links within a class are down, its nodes can still reach each other through another class.
    const peer = node === first || works(node, first) ? first : all.clientPeers().find((other) => works(node, other));
    components.set(node, peer === undefined ? node : assertDefined(ofFirsts.get(peer)));
  }
  return components;
}

/** Maps each live node to a representative of its connected component, by union–find. */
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
