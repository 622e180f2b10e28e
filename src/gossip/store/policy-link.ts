import type { Activity, ClientStream, Environment, Loops, ServerStream } from "../environment.ts";
import type { Extension } from "../extension/extension.ts";
import { needsStamps } from "../extension/flags.ts";
import { announcementOf, announcingId } from "../policy/announcement.ts";
import type { LinkFacts, LinkPolicy } from "../policy/link-policy.ts";
import { longestWaitOf, type Policy } from "../policy/policy.ts";
import type { GossipOptions } from "../releases/options.ts";
import type { Stamp } from "../stamp.ts";
import type { StampEntries } from "../wire/message-stamps.ts";
import type { RequestKind, ResponseKind } from "../wire/messages.ts";
import type { InfoStore } from "./infostore.ts";
import { Outbox } from "./outbox.ts";
import type { PeerView, PeerViews } from "./peer-view.ts";
import type { Delta } from "./records/info-table.ts";
import type { MessageId } from "./records/message-records.ts";
import type { Records } from "./records/records.ts";
import type { StampMapId } from "./records/stamp-maps.ts";

/** A node as its links see it. */
export interface LinkNode {
  readonly records: Records;
  readonly store: InfoStore;
  readonly views: PeerViews;
  readonly environment: Environment;
  readonly options: GossipOptions;
  readonly extension: Extension | null;
  readonly policy: Policy;
  /** Null under a policy without a name, which is told nothing of links. */
  readonly links: LinkList | null;
}

export interface LinkList {
  /** False if the node has stopped. */
  add(link: PolicyLink): boolean;
  remove(link: PolicyLink): void;
}

/** The other end of a stream. */
export interface LinkPeer extends Pick<LinkFacts, "peerId" | "address" | "isOutgoing"> {
  readonly stream: ClientStream | ServerStream;
}

/** Whatever a policy asks for, heartbeats cannot keep a node busy. */
const leastHeartbeat = 10_000_000;

const never = Number.POSITIVE_INFINITY;

/**
 * One end of a stream under a policy with a name. It announces the policy and, once the peer is known and the first
 * delta has left, takes over from the stream's own sender.
 *
 * Rules: P1 to P4.
 */
export class PolicyLink implements Loops {
  /** What the policy sees. */
  readonly facts: { -readonly [Name in keyof LinkFacts]: LinkFacts[Name] } = {
    peerId: 0,
    address: "",
    isOutgoing: false,
    isShared: false,
    since: 0,
    heardAt: 0,
    sentAt: 0,
    deltaSentAt: 0,
  };
  readonly #node: LinkNode;
  readonly #view: PeerView;
  /** The stamps that infos on this link, in either direction, have implied. */
  readonly #implied: StampMapId;
  #pacing: Pacing | null = null;
  #timerAt = never;
  #hasHeard = false;
  #hasSent = false;
  #isOpen = true;

  constructor(node: LinkNode, view: PeerView) {
    this.#node = node;
    this.#view = view;
    this.#implied = node.records.stampMaps.create();
  }

  /** The peer is known. `send` sends a delta to it. */
  establish({ stream, ...peer }: LinkPeer, send: (delta: Delta) => void): void {
    const { environment, links, policy } = this.#node;
    Object.assign(this.facts, peer, { since: environment.elapsed() });
    if (!links?.add(this) || policy.link === undefined) return;
    const own = policy.link(this.facts);
    this.#pacing = {
      policy: own,
      outbox: new Outbox(this.#node, { view: this.#view, policy: own, longestWait: longestWaitOf(policy) }),
      sender: environment.activity(this, stream),
      timer: environment.activity(this, stream),
      send,
    };
    this.wake();
  }

  /** Has the sender look for news. False while that is still the stream's own job. */
  wake(): boolean {
    if (this.#pacing === null || !this.#isOpen || !this.#node.views.hasBegun(this.#view)) return false;
    this.#pacing.sender.signal();
    return true;
  }

  stop(): void {
    this.#pacing?.sender.stop();
    this.#pacing?.timer.stop();
  }

  keepOnly(nodeIds: ReadonlySet<number>): void {
    this.#node.records.stampMaps.keepOnly(this.#implied, nodeIds);
  }

  /** Frees its records. */
  close(): void {
    this.#isOpen = false;
    this.stop();
    this.#node.records.stampMaps.free(this.#implied);
    this.#node.links?.remove(this);
  }

  pass(loop: Activity): void {
    if (this.#pacing === null) return;
    const { outbox, timer, send } = this.#pacing;
    const { views, environment } = this.#node;
    const now = environment.elapsed();
    if (loop === timer) this.#timerAt = never;
    outbox.add(views.news(this.#view), now);
    const delta = outbox.take(now);
    views.countAsKnown(this.#view, delta);
    if (delta.length > 0 || this.#heartbeatAt() <= now) send(delta);
    if (!this.#isOpen) return;
    // A timer that comes too early costs a pass, which is less than moving it with every message.
    const next = Math.min(outbox.nextDueAt, this.#heartbeatAt());
    if (next >= this.#timerAt) return;
    this.#timerAt = next;
    timer.setTimer(Math.max(1, Math.ceil(next - now)));
  }

  #heartbeatAt(): number {
    const wanted = this.facts.isShared ? (this.#pacing?.policy.heartbeatAt?.() ?? never) : never;
    return wanted < never ? Math.max(wanted, this.facts.sentAt + leastHeartbeat) : never;
  }

  heard(message: MessageId): void {
    this.facts.heardAt = this.#node.environment.elapsed();
    if (!this.#hasHeard) this.facts.isShared = this.#announces(message);
    this.#hasHeard = true;
    if (!this.facts.isShared) return;
    this.#node.views.infer(this.#view, message);
    this.#node.views.infer(this.#implied, message);
  }

  #announces(message: MessageId): boolean {
    const { messages } = this.#node.records;
    for (let place = 0; place < messages.changeCountOf(message); place++) {
      if (messages.changedNodeAt(message, place) === announcingId)
        return messages.changedStampAt(message, place) === this.#announcement();
    }
    return false;
  }

  #announcement(): Stamp {
    return announcementOf(this.#node.policy.name ?? "");
  }

  /** As `PeerViews.compose`. */
  compose(kind: RequestKind | ResponseKind, delta: Delta, flags: StampEntries | null): MessageId {
    const { views, environment } = this.#node;
    const tellsAll = flags !== null && this.#hasSent && needsStamps(flags);
    const stamps = tellsAll ? null : this.#stampsFor(delta);
    // The policy is asked even if it has no say, since it may time its heartbeats by that.
    if (tellsAll && this.facts.isShared) this.#pacing?.policy.stamps?.();
    this.#hasSent = true;
    this.facts.sentAt = environment.elapsed();
    if (delta.length > 0) this.facts.deltaSentAt = this.facts.sentAt;
    if (stamps !== null) return views.composeWith(flags === null ? stamps : [...flags, ...stamps], kind, delta);
    return flags === null
      ? views.compose(this.#view, kind, delta)
      : views.composeFlagged(this.#view, flags, kind, delta);
  }

  /** Null for those of the release. */
  #stampsFor(delta: Delta): StampEntries | null {
    const { views, records } = this.#node;
    const { stampMaps } = records;
    if (!this.#hasSent) return [[announcingId, this.#announcement()], ...views.untold(this.#view)];
    if (!this.facts.isShared || this.#pacing === null) return null;
    views.countAsKnown(this.#implied, delta);
    const choice = this.#pacing.policy.stamps?.() ?? "changed";
    if (choice === "none") return [];
    const untold = views.untold(this.#view);
    return choice === "changed" ? untold : untold.filter(([id, stamp]) => stampMaps.lacks(this.#implied, id, stamp));
  }
}

interface Pacing {
  readonly policy: LinkPolicy;
  readonly outbox: Outbox;
  readonly sender: Activity;
  /** Apart from the sender, so that a pass can tell whether the timer has gone off. */
  readonly timer: Activity;
  readonly send: (delta: Delta) => void;
}
