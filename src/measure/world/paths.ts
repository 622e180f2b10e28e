import type { Time } from "../../kernel/time.ts";
import type { NetworkLimits } from "../../network/fabric/host-queue.ts";
import type { TransportComponent } from "../../network/observer.ts";
import { cutsDatagrams } from "../../scenario/faults/kinds.ts";
import { highestLoss } from "../../scenario/network/rates.ts";
import { overlayNeighbours } from "../../scenario/overlay/graph.ts";
import { isUsersProtocol } from "../../scenario/protocol/settings.ts";
import type { Driver } from "../../simulation/driver.ts";
import type { Probe } from "../../simulation/trace.ts";
import type { ActiveFault, FaultLog } from "../impact/active-fault.ts";
import type { Reach } from "./reach.ts";

/** The ways that a message can take from node to node, given the overlay and the faults. */
export class Paths {
  readonly probe: Probe;
  readonly hasDeadLinks: boolean;
  /** Whether the protocol uses TCP. For a protocol without an overlay, only a scenario with faults finds out. */
  hasStreams: boolean;
  /** The permanent faults that together split the cluster. The list is empty until the run has ended. */
  barriers: readonly ActiveFault[] = [];
  readonly #driver: Driver;
  readonly #reach: Reach;
  readonly #faults: FaultLog;
  readonly #hasLeftOverlay: () => boolean;
  /** The active faults that drop all packets on their links, or all datagrams. */
  #blocking: ActiveFault[] = [];
  #neighbours: number[][] | undefined;
  readonly #reachable = new Map<number, Set<number>>();
  /** The network, kept only if some link loses every packet. */
  #network: NetworkLimits | undefined;

  constructor(driver: Driver, reach: Reach, faults: FaultLog, hasLeftOverlay: () => boolean) {
    this.#driver = driver;
    this.#reach = reach;
    this.#faults = faults;
    this.#hasLeftOverlay = hasLeftOverlay;
    this.hasDeadLinks = highestLoss(driver.scenario.network) === 1;
    this.hasStreams = driver.hasOverlay;
    const wireControl = (_time: Time, _node: number, component: TransportComponent): void => {
      this.hasStreams ||= component === "handshake";
    };
    this.probe = {
      ...(!driver.hasOverlay && driver.scenario.faults.length > 0 && { wireControl }),
      networkCreated: (network) => {
        if (this.hasDeadLinks) this.#network = network;
      },
      fault: () => {
        this.#blocking = [...faults.active.values()].filter(
          (one) => one.action === "cuts" || cutsDatagrams(one.effect),
        );
      },
      isWaiting: () => false,
    };
  }

  /** Whether the `barriers` leave no path from one node to another, over any relays. */
  isBarred(from: number, to: number): boolean {
    if (this.barriers.length === 0) return false;
    const reachable = this.#reachable.getOrInsertComputed(from, () => {
      const found = new Set([from]);
      const all = this.#driver.scenario.cluster.nodes.map((_, index) => index + 1);
      for (const node of found) {
        for (const peer of this.neighboursOf(node) ?? all)
          if (!found.has(peer) && !this.barriers.some(({ hitsFrom }) => hitsFrom(node, peer))) found.add(peer);
      }
      return found;
    });
    return !reachable.has(to);
  }

  /** Whether both nodes run, and no fault or link drops all that the first sends to the second. */
  passes(from: number, to: number): boolean {
    return this.isOpen(from, to) && !this.isDead(from, to);
  }

  /** Whether the route has a loss of 100 %, whatever the faults. */
  isDead(from: number, to: number): boolean {
    return this.#network?.losesAll(from, to) ?? false;
  }

  /** Whether both nodes run, and no fault drops all that the first sends to the second. */
  isOpen(from: number, to: number): boolean {
    for (const fault of this.#blocking) if (this.isCut(fault) && fault.hitsFrom(from, to)) return false;
    return this.#reach.runs(from) && this.#reach.runs(to);
  }

  /** Whether a fault drops all of the protocol's messages on its links. */
  isCut({ action, effect }: ActiveFault): boolean {
    return action === "cuts" || (cutsDatagrams(effect) && !this.hasStreams);
  }

  /** The faults that dropped everything on their links. A fault with a detour ends when packets took the detour. */
  cuts(): ActiveFault[] {
    return this.#faults.all.flatMap((fault) => {
      if (fault.reroutedAt !== undefined) return { ...fault, to: Math.min(fault.reroutedAt, fault.to ?? Infinity) };
      return this.isCut(fault) ? fault : [];
    });
  }

  /** Whether the nodes have sent only to their neighbours in a fixed overlay. memberlist only joins along one. */
  keepsToOverlay(): boolean {
    const { scenario, hasOverlay } = this.#driver;
    if (scenario.cluster.overlay === undefined) return false;
    return hasOverlay || (isUsersProtocol(scenario.protocol) && !this.#hasLeftOverlay());
  }

  /** The node's neighbours in ascending order, or undefined unless the nodes keep to a fixed overlay. */
  neighboursOf(node: number): readonly number[] | undefined {
    const { overlay, nodes } = this.#driver.scenario.cluster;
    if (overlay === undefined || !this.keepsToOverlay()) return undefined;
    this.#neighbours ??= overlayNeighbours(overlay, nodes.length).map(({ dials, admits }) =>
      [...dials, ...admits].sort((a, b) => a - b),
    );
    return this.#neighbours[node - 1];
  }
}

/** Maps each node to the first node of its connected component. Without `neighboursOf`, any two may be joined. */
export function connectedComponents(
  nodes: readonly number[],
  joins: (a: number, b: number) => boolean,
  neighboursOf?: Paths["neighboursOf"],
): Map<number, number> {
  const [components, left] = [new Map<number, number>(), new Set(nodes)];
  for (const first of left) {
    left.delete(first);
    const found = [first];
    for (const node of found) {
      components.set(node, first);
      for (const peer of neighboursOf?.(node) ?? left) {
        if (left.has(peer) && joins(node, peer) && left.delete(peer)) found.push(peer);
      }
    }
  }
  return components;
}
