import type { Neighbour } from "../../../gossip/extension/extension.ts";
import { routineReasons } from "../../../gossip/peers/close-reason.ts";
import type { NodeParts } from "../parts.ts";
import { Dials } from "./dials.ts";
import { memberLocality, possibleParents, sharedTiers } from "./locality.ts";
import { planMoves } from "./tree-plan.ts";

/** In ticks, between attempts that fail. */
const firstPauses = [4, 8, 16, 32];
const longestPause = 60;

/** Moves a node that has a locality to its planned parent (tree-plan.ts). The old link stays until the new one stands. */
export class TreePlacement {
  readonly #parts: NodeParts;
  readonly #adopt: (parent: number) => void;
  readonly #dials: Dials;
  /** `to` is null while the core follows a forward. */
  #move: { readonly root: number; readonly from: number; to: number | null } | null = null;
  /** Since the node was last in its place. */
  #attempts = 0;
  /** As `Platform.elapsed`. */
  #retryAt = Number.NEGATIVE_INFINITY;
  /** For that version of the watch graph and that root: the parent by the records, and by the plan. */
  #plan = { version: -1, root: 0, recorded: 0, planned: 0 };

  /** `adopt` is told the new parent, before the link to the old one closes. */
  constructor(parts: NodeParts, adopt: (parent: number) => void) {
    this.#adopt = adopt;
    this.#parts = parts;
    this.#dials = new Dials(parts);
  }

  /** To be called when a sentinel arrives. All members then move together, and their new records share messages. */
  review(root: number, parent: number): void {
    const planned = this.#plannedParent(root, parent);
    if (planned === parent) this.#settle();
    else if (planned !== null && this.#parts.platform.elapsed() >= this.#retryAt)
      this.#begin(root, parent, this.#attempts % 2 === 0 ? planned : this.#substitute(root, parent, planned));
  }

  /** The move goes on to the server's child. A spare link there would hold up the next attempt until it is pruned. */
  forwardedBy(id: number): void {
    if (this.#move?.to === id) this.#move.to = null;
  }

  answered(link: Neighbour): void {
    const { extension } = this.#parts;
    const move = this.#move;
    if (move?.to === null && link.dialled !== null && this.#isNearer(link.peerId, move.from)) move.to = link.peerId;
    if (move?.to !== link.peerId) return;
    // A refusal is a server's second message at the latest.
    if (!Number.isFinite(link.responseTime)) {
      link.ping();
      return;
    }
    this.cancel();
    if (!extension.isLinked(move.from) || this.#isBelow(move.to, move.root)) return;
    this.#settle();
    this.#adopt(move.to);
    for (const old of [...extension.links]) if (old.peerId === move.from) old.hangUp(routineReasons.pruned);
  }

  cancel(): void {
    this.#move = null;
    this.#dials.cancel();
  }

  #settle(): void {
    this.cancel();
    this.#attempts = 0;
    this.#retryAt = Number.NEGATIVE_INFINITY;
  }

  /** Null while the records lag behind the tree, since the ranks then mean nothing. */
  #plannedParent(root: number, parent: number): number | null {
    const { platform, roster } = this.#parts;
    const { graph } = roster;
    if (sharedTiers(this.#parts, parent) === memberLocality(this.#parts, platform.id).length) return parent;
    if (this.#plan.version !== graph.version || this.#plan.root !== root) {
      const parents = graph.parentsTowards(root);
      const members = graph
        .succession(root)
        .filter((id) => parents.has(id))
        .map((id) => ({ id, parent: parents.get(id) ?? 0, locality: memberLocality(this.#parts, id) }));
      const recorded = parents.get(platform.id) ?? 0;
      const planned = planMoves(members, platform.gossip.server.incoming.maxSize).get(platform.id) ?? recorded;
      this.#plan = { version: graph.version, root, recorded, planned };
    }
    return this.#plan.recorded === parent && graph.isKnown ? this.#plan.planned : null;
  }

  #begin(root: number, from: number, to: number): void {
    const { platform, extension, roster } = this.#parts;
    const member = roster.get(to);
    this.cancel();
    if (member === undefined) return;
    const pause = firstPauses[this.#attempts++] ?? longestPause;
    this.#retryAt = platform.elapsed() + pause * platform.timing.tick;
    this.#move = { root, from, to };
    const link = [...extension.links].find(({ peerId }) => peerId === to);
    if (link === undefined) this.#dials.add(member);
    else link.ping();
  }

  /** The planned parent may be the only one that is out of reach. */
  #substitute(root: number, parent: number, planned: number): number {
    const parts = this.#parts;
    const nearer = possibleParents(parts, root).filter((id) => id !== planned && this.#isNearer(id, parent));
    return nearer[Math.floor(parts.platform.random() * nearer.length)] ?? planned;
  }

  #isNearer(id: number, than: number): boolean {
    return sharedTiers(this.#parts, id) > sharedTiers(this.#parts, than);
  }

  /** The tree may have changed during a slow dial. */
  #isBelow(id: number, root: number): boolean {
    const { platform, roster } = this.#parts;
    return !roster.graph.distancesFrom(root, new Set([platform.id])).has(id);
  }
}
