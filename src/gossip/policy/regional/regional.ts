import { routineReasons } from "../../peers/close-reason.ts";
import { maxPeers } from "../../peers/node-set.ts";
import type { LinkFacts, LinkPolicy } from "../link-policy.ts";
import type { Admission, NodeFacts, Peer, Policy, PolicyFactory } from "../policy.ts";
import { forwardToAny } from "../shipped.ts";
import { RegionalOverlay } from "./overlay.ts";
import { PeerChoice } from "./peer-choice.ts";
import { type Place, RegionalLink } from "./regional-link.ts";
import { type RegionalSettings, regionalDefaults } from "./settings.ts";

/**
 * A tree in each region and a full mesh of their roots, so that an info crosses to each region once. The nodes that run
 * it are its *members*; a link that the overlay does not ask for is *spare*. Joining and the search for the sentinel
 * work as shipped, and remain the last resort.
 *
 * Rules: R1, R6; peer-choice.ts and regional-link.ts have the others.
 */
export function regionalPolicy(own: Partial<RegionalSettings> = {}): PolicyFactory {
  const {
    rootDelay = regionalDefaults.rootDelay,
    treeFanout = regionalDefaults.treeFanout,
    linkTimeout = regionalDefaults.linkTimeout,
  } = own;
  return (node) => new RegionalPolicy(node, { rootDelay, treeFanout, linkTimeout });
}

const maxLinks = 64;
/** The most spare links to members that a node dials while it searches for the sentinel. */
const maxSpare = 2;

class RegionalPolicy implements Policy, Place {
  readonly name: string;
  readonly reviewInterval: number;
  readonly longestWait: number;
  readonly node: NodeFacts;
  readonly settings: RegionalSettings;
  readonly choice: PeerChoice;
  overlay: RegionalOverlay | null = null;
  #planned = { version: 0, at: 0 };
  /** The changes of the descriptors that the overlay does not follow yet. */
  #changes: { readonly version: number; readonly firstAt: number; readonly lastAt: number } | null = null;
  readonly #spareSince = new WeakMap<LinkFacts, number>();
  #knownNodes = 0;
  #hadSentinel = false;
  /** When it last missed a sentinel that it once had. */
  #stalledAt = Number.NEGATIVE_INFINITY;

  constructor(node: NodeFacts, settings: RegionalSettings) {
    const { linkTimeout, rootDelay } = settings;
    // Nodes with another timeout would take each other's heartbeats for silence.
    this.name = linkTimeout === regionalDefaults.linkTimeout ? "regional" : `regional-${linkTimeout}`;
    this.reviewInterval = linkTimeout / 8;
    this.longestWait = Math.max(linkTimeout, 1.25 * rootDelay, node.options.batchDelay);
    this.node = node;
    this.settings = settings;
    this.choice = new PeerChoice(linkTimeout);
  }

  peers(): readonly string[] {
    const { node } = this;
    const now = node.elapsed();
    if (node.hasSentinel()) this.#hadSentinel = true;
    else if (this.#hadSentinel) this.#stalledAt = now;
    if (this.#isPlanDue(now)) this.#plan(now);
    if (this.overlay === null) return [];
    this.choice.update(this.overlay, node.links(), now);
    return this.choice.addresses;
  }

  /**
   * Descriptors come in bursts, and each plan in between would cost new links. They also expire, which nothing reports.
   */
  #isPlanDue(now: number): boolean {
    const { linkTimeout } = this.settings;
    const version = this.node.nodesVersion();
    if (version === this.#planned.version) return now - this.#planned.at >= 10 * linkTimeout;
    if (version !== this.#changes?.version)
      this.#changes = { version, firstAt: this.#changes?.firstAt ?? now, lastAt: now };
    return now - this.#changes.lastAt >= linkTimeout / 3 || now - this.#changes.firstAt >= 2 * linkTimeout;
  }

  #plan(now: number): void {
    const { node } = this;
    const members = node.nodes().filter(({ policy }) => policy === this.name);
    const own = members.find(({ nodeId }) => nodeId === node.nodeId());
    if (own !== undefined) this.overlay = new RegionalOverlay(members, own, this.settings.treeFanout);
    this.#planned = { version: node.nodesVersion(), at: now };
    this.#changes = null;
  }

  hungUp(address: string, reason: string): void {
    if (reason !== "culled" && reason !== routineReasons.redundant) this.choice.failed(address, this.node.elapsed());
  }

  /** Make before break. A link to another policy's node stays, since it may be that node's only way in. */
  keeps(link: LinkFacts): boolean {
    const now = this.node.elapsed();
    // A stand-in outlasts the return of the better peer, which may not have its own links yet.
    if (this.choice.wanted.has(link.peerId)) this.#spareSince.set(link, now + 2 * this.settings.linkTimeout);
    if (!this.#isSpareToMember(link)) return true;
    const since = this.#spareSince.getOrInsert(link, now);
    const timeouts = (from: number) => (now - from) / this.settings.linkTimeout;
    // It has not brought the sentinel back, so another one gets its turn.
    if (this.#stalledAt === now) return timeouts(since) < 5;
    return timeouts(this.#stalledAt) < 3 || timeouts(since) < (this.choice.isComplete ? 1 : 30);
  }

  #isSpareToMember({ peerId }: LinkFacts): boolean {
    return this.#isMember(peerId) && !this.choice.wanted.has(peerId);
  }

  #isMember(nodeId: number): boolean {
    return this.overlay?.isAtHome(nodeId) !== undefined;
  }

  bootstraps(): boolean {
    const { node } = this;
    const links = node.links();
    if (node.hasSentinel()) return links.length + node.outgoingCount() === 0;
    return links.filter((link) => link.isOutgoing && this.#isSpareToMember(link)).length < maxSpare;
  }

  /**
   * A node with an uplink leaves its own region to the tree; and the others too, in a cluster that has no sentinel to
   * find.
   */
  bootstrapsAt(address: string): boolean {
    const member = this.overlay?.memberAt(address);
    if (member === undefined) return true;
    if (this.node.isDialled(address) || this.node.links().some(({ peerId }) => peerId === member)) return false;
    if (!this.choice.isComplete) return true;
    return this.#hadSentinel && (this.choice.isRoot || this.overlay?.isAtHome(member) === false);
  }

  followsForward(): boolean {
    return true;
  }

  shortcut(): null {
    return null;
  }

  /** Only links to other policies' nodes are left to this: the newest goes when they have reached the shipped limit. */
  cull(): number | null {
    const others = this.node.links().filter(({ peerId, isOutgoing }) => isOutgoing && !this.#isMember(peerId));
    return others.length >= this.#shippedLimit() ? (others.at(-1)?.peerId ?? null) : null;
  }

  /** Members come on top of the shipped limit. */
  admit({ peerId }: Peer): Admission {
    const { node } = this;
    const others = node.admitted().filter((peer) => !this.#isMember(peer.peerId));
    const isKnown = this.#isMember(peerId) || node.nodeOf(peerId)?.policy === this.name;
    const hasSpace = isKnown || others.length < this.#shippedLimit() + node.options.incomingSlack;
    return hasSpace && node.hasIncomingSpace() ? "accept" : forwardToAny(node);
  }

  #shippedLimit(): number {
    return maxPeers(this.#knownNodes, this.node.options);
  }

  limits(knownNodes: number): ReturnType<Policy["limits"]> {
    this.#knownNodes = knownNodes;
    return { outgoing: maxLinks, incoming: maxLinks };
  }

  link(link: LinkFacts): LinkPolicy {
    return new RegionalLink(this, link);
  }
}
