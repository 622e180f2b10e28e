import type { LinkFacts, LinkPolicy, StampChoice, WaitingInfo } from "../link-policy.ts";
import type { NodeFacts } from "../policy.ts";
import type { RegionalOverlay } from "./overlay.ts";
import type { PeerChoice } from "./peer-choice.ts";
import type { RegionalSettings } from "./settings.ts";

/** A node's place in the overlay, as it changes. */
export interface Place {
  readonly node: NodeFacts;
  readonly settings: RegionalSettings;
  /** Null until the node is a member. */
  readonly overlay: RegionalOverlay | null;
  readonly choice: PeerChoice;
}

/** A time in which infos from one region are relayed at once. */
interface Relaying {
  readonly until: number;
  readonly span: number;
}

/**
 * When infos leave under the regional policy. They wait once, where a root batches them for its region; and those from
 * one region to another are relayed only if they do not get there directly.
 *
 * Rules: R4, R5.
 */
export class RegionalLink implements LinkPolicy {
  readonly #place: Place;
  readonly #link: LinkFacts;
  /** By the root that the infos come from. */
  readonly #relaying = new Map<number, Relaying>();
  #stampsSentAt: number;

  constructor(place: Place, link: LinkFacts) {
    this.#place = place;
    this.#link = link;
    this.#stampsSentAt = link.since;
  }

  dueAt(info: WaitingInfo): number {
    const { node, settings, overlay, choice } = this.#place;
    const { peerId, deltaSentAt } = this.#link;
    if (overlay?.isAtHome(peerId) === undefined) return info.since + node.options.batchDelay;
    if (this.#isLazy(info, info.since)) return info.since + settings.linkTimeout;
    // Without other regions, the wait is most of the time to all nodes.
    const gap = overlay.abroad.length > 0 ? settings.rootDelay : 0.6 * settings.rootDelay;
    const leadsDown = overlay.isAtHome(peerId) && peerId > node.nodeId();
    if (!leadsDown) return deltaSentAt + gap / 8;
    if (choice.isRoot) return deltaSentAt + gap;
    // What comes from below waits a little longer than the root, to go with its next batch.
    return choice.chosen.has(info.from) ? info.since : deltaSentAt + 1.25 * gap;
  }

  goesAlong(info: WaitingInfo): boolean {
    return !this.#isLazy(info, this.#place.node.elapsed());
  }

  /** The direct way has failed. Relaying hides whether it works again, so it ends to find out: ever more rarely. */
  overdue({ from, since }: WaitingInfo): void {
    const { linkTimeout } = this.#place.settings;
    const now = this.#place.node.elapsed();
    const last = this.#relaying.get(from);
    if (now - since < linkTimeout || now < (last?.until ?? now)) return;
    const isAgain = last !== undefined && now - last.until < 4 * linkTimeout;
    const span = isAgain ? Math.min(2 * last.span, 48 * linkTimeout) : 6 * linkTimeout;
    this.#relaying.set(from, { until: now + span, span });
  }

  /** Whether the info comes from one root and goes to another. On a new link the mesh may still have gaps. */
  #isLazy({ from }: WaitingInfo, now: number): boolean {
    const { settings, choice } = this.#place;
    const { peerId, isShared, since } = this.#link;
    const isInMesh = isShared && choice.isRoot && choice.chosen.has(peerId) && choice.chosen.has(from);
    return isInMesh && now - since >= settings.linkTimeout && now >= (this.#relaying.get(from)?.until ?? now);
  }

  /** In a tree there is no other way for an info, so stamps would tell nothing. */
  stamps(): StampChoice {
    const now = this.#place.node.elapsed();
    if (this.#isAtHome() || now - this.#stampsSentAt < this.#stampsInterval() / 2) return "none";
    this.#stampsSentAt = now;
    return "unimplied";
  }

  /** A child has to notice the silence of its parent, but not the other way round. */
  heartbeatAt(): number {
    const { peerId, sentAt } = this.#link;
    if (!this.#isAtHome()) return this.#stampsSentAt + this.#stampsInterval();
    return peerId > this.#place.node.nodeId()
      ? sentAt + this.#place.settings.linkTimeout / 2
      : Number.POSITIVE_INFINITY;
  }

  #isAtHome(): boolean {
    return this.#place.overlay?.isAtHome(this.#link.peerId) === true;
  }

  #stampsInterval(): number {
    return this.#place.settings.linkTimeout / 3;
  }
}
