import type { LinkFacts } from "../link-policy.ts";
import type { KnownNode } from "../policy.ts";
import type { RegionalOverlay } from "./overlay.ts";

/** A candidate to which there is no link. */
interface Attempt {
  readonly since: number;
  /** When the last dial or link ended; null before the first. */
  failedAt: number | null;
}

// Every new link begins with all that the peer lacks. Without these limits, a congested node would add to the
// congestion until it had dialled everybody.
const maxSilent = 2;
const maxDialling = 8;

/**
 * Chooses a node's uplink, or a root's link to each other region: the first candidate that answers. Better candidates
 * that do not are dialled again and again, so the overlay returns to its shape. Only the node's own links and dials
 * count, since another's view of who is alive says nothing about whom this one can reach.
 *
 * Rules: R2, R3.
 */
export class PeerChoice {
  /** To dial, or to go on dialling. */
  addresses: string[] = [];
  /** The ids of the chosen peers. */
  readonly chosen = new Set<number>();
  /** These, better candidates that are silent, and a root's peers in its tree's branches. */
  readonly wanted = new Set<number>();
  /** No member above the node answers. */
  isRoot = false;
  /** It has its uplink, or a link to each region. */
  isComplete = false;
  readonly #timeout: number;
  #attempts = new Map<string, Attempt>();
  #earlier = new Map<string, Attempt>();
  /** For the branches to which a root has no link, by their place. */
  #apartSince = new Map<number, number>();
  #links: readonly LinkFacts[] = [];
  #now = 0;

  constructor(linkTimeout: number) {
    this.#timeout = linkTimeout;
  }

  update(overlay: RegionalOverlay, links: readonly LinkFacts[], now: number): void {
    this.addresses = [];
    this.chosen.clear();
    this.wanted.clear();
    this.#earlier = this.#attempts;
    this.#attempts = new Map();
    this.#links = links;
    this.#now = now;
    const uplink = this.#choose(overlay.uplinks(), false);
    this.isRoot = uplink === "nobody";
    // What has taken out a root may have taken out others.
    const found = this.isRoot ? overlay.abroad.map((region) => this.#choose(region, overlay.rank > 0)) : [uplink];
    this.isComplete = found.every((outcome) => outcome === "linked");
    const earlier = this.#apartSince;
    this.#apartSince = new Map();
    if (this.isRoot && !found.includes("linked")) this.#bridge(overlay, earlier);
  }

  /**
   * The nodes above a stand-in may be alive and merely out of its reach, and so may a root's children. Another region
   * would join the parts; without one, the node links to each branch of its own tree that does not come to it.
   */
  #bridge(overlay: RegionalOverlay, earlier: ReadonlyMap<number, number>): void {
    const peers = new Set(this.#links.map(({ peerId }) => peerId));
    const isStandIn = overlay.rank > 0;
    for (const [index, branch] of overlay.otherBranches().entries()) {
      const linked = branch.find(({ nodeId }) => peers.has(nodeId));
      if (linked !== undefined) {
        this.wanted.add(linked.nodeId);
        continue;
      }
      const since = earlier.get(index) ?? this.#now;
      this.#apartSince.set(index, since);
      // A root's own children dial it when they can.
      if (this.#now - since >= this.#timeout * (isStandIn ? 0.5 : 2))
        this.#choose(isStandIn ? branch : branch.slice(1), true);
    }
  }

  failed(address: string, now: number): void {
    this.#attempts.set(address, { since: this.#attempts.get(address)?.since ?? now, failedAt: now });
  }

  #choose(candidates: Iterable<KnownNode>, isUrgent: boolean): "linked" | "waiting" | "nobody" {
    let [passed, silent, dialling] = [0, 0, 0];
    for (const { nodeId, address } of candidates) {
      const state = this.#linkTo(nodeId);
      if (state !== "none") this.wanted.add(nodeId);
      if (state === "heard") {
        this.chosen.add(nodeId);
        return "linked";
      }
      if (state === "silent") {
        this.failed(address, this.#now);
        if (++silent === maxSilent) return "waiting";
      } else {
        const { since, failedAt } = this.#dial(address, passed);
        const timeout = isUrgent || passed > 0 ? this.#timeout / 4 : 2 * this.#timeout;
        if (failedAt === null && (this.#now - since < timeout || ++dialling === maxDialling)) return "waiting";
      }
      passed++;
    }
    return "nobody";
  }

  /** Only a peer that shares the policy sends heartbeats. */
  #linkTo(nodeId: number): "heard" | "silent" | "none" {
    let state: "silent" | "none" = "none";
    for (const { peerId, isShared, heardAt } of this.#links) {
      if (peerId !== nodeId) continue;
      if (!isShared || this.#now - heardAt < this.#timeout) return "heard";
      state = "silent";
    }
    return state;
  }

  /**
   * After a failure it pauses: the longer, the longer the candidate has been away and the later it comes in the order.
   */
  #dial(address: string, place: number): Attempt {
    const attempt = this.#earlier.get(address) ?? { since: this.#now, failedAt: null };
    this.#attempts.set(address, attempt);
    const pause = Math.min(Math.max((this.#now - attempt.since) / 32, this.#timeout / 8), 2 * this.#timeout);
    if (attempt.failedAt === null || this.#now - attempt.failedAt >= pause * (1 + place)) this.addresses.push(address);
    return attempt;
  }
}
