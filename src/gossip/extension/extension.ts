import type { ClientStream, ServerStream } from "../environment.ts";
import type { Info, InfoRecord } from "../info.ts";
import type { CloseCode } from "../peers/close-reason.ts";
import type { Stamp } from "../stamp.ts";

/** How a library node's store differs from CockroachDB's. Its expiry also follows a wall clock that is set back. */
export interface ExtensionSettings {
  /** Tells this process from the node's earlier ones (life.ts). */
  readonly life: number;
  /** Whether an info is still held and sent after its expiry, until `InfoStore.evict`. */
  readonly isRetained: (info: InfoRecord) => boolean;
}

/** A stream in either direction, as the library sees it. */
export interface Neighbour {
  /** 0 until the peer has named itself. */
  readonly peerId: number;
  /** The address that this node dialled; null if the peer did. */
  readonly dialled: string | null;
  /** The address that was dialled, or that the caller has advertised; null until it has. */
  readonly address: string | null;
  /** When the peer's first message came, as `Environment.elapsed`. */
  readonly since: number;
  /** From then to its next message; infinite before that. For a peer that dialled, about a round trip. */
  readonly responseTime: number;
  /** For a link that this node dialled: from the dial to the first message, about three round trips. Else infinite. */
  readonly dialTime: number;
  /** The highest stamp of this node that the peer has reported. */
  readonly confirmed: Stamp;
  /** Whether infos that waited when the node entered its present phase are still unsent or unconfirmed. */
  readonly isSending: boolean;
  /** Whether parts of a split delta are still to come, in either direction. */
  readonly isTransferring: boolean;
  /** How many of the application's keys the peer had when the link opened; 0 if it has not said. */
  readonly keyCount: number;
  /** Whether both ends are library nodes that pace. */
  readonly isPaced: boolean;
  /** On a paced link, sends an info ahead of all that waits. It does not enter the peer's store. */
  sendInAdvance(info: Info): void;
  /** Asks the peer for a sign of life, which `ExtensionHooks.answered` reports. */
  ping(): void;
  hangUp(reason: string): void;
}

/** The client or the server's stream that a link belongs to. */
export interface LinkOwner extends Pick<Neighbour, "dialled" | "address" | "hangUp"> {
  readonly stream: ClientStream | ServerStream | null;
}

/** What a link needs to keep large transfers from delaying membership (paced-sender.ts). */
export interface Pacing {
  /** Nanoseconds for which a message may queue behind a transfer. */
  readonly targetDelay: number;
  /** Whether an info must not wait for a transfer. */
  isUrgent(info: InfoRecord): boolean;
  /** The copies of urgent infos that the store still lacks. */
  advanceCopies(): Iterable<Info>;
}

/** These run in the middle of a message, so they must neither publish nor hang up. */
export interface ExtensionHooks {
  /** Null leaves the answer to the sentinel's expiry. */
  hasSentinel(): boolean | null;
  /** Whether the bootstrap loop must leave the dialling to the library. */
  findsOwnPeers(): boolean;
  /** For a leaving node: whether its neighbours still depend on it for the sentinel. */
  relaysSentinel(): boolean;
  /** Whether other members are attached to that one. */
  hasChildren(id: number): boolean;
  /** The peer's first message has come, or the first since `Neighbour.ping`. */
  answered(link: Neighbour): void;
  /** How many of the application's keys the store has, tombstones included. */
  keyCount(): number;
  /** A peer has this stamp. Called before the message's infos are stored. */
  heard(origin: number, stamp: Stamp): void;
  /** A peer has sent this with `Neighbour.sendInAdvance`. */
  arrivedInAdvance(info: Info, from: Neighbour): void;
  /** A peer has sent the sentinel that the node holds already. */
  repeatedSentinel(link: Neighbour): void;
  /** The link is about to be closed for this reason. */
  reachedLimit(link: Neighbour, reason: string): void;
  closed(link: Neighbour, code: CloseCode): void;
}

/**
 * What the library (src/node) adds to CockroachDB's protocol inside the core. It needs no new message, so extended
 * nodes work with all others. A simulated CockroachDB node has none.
 */
export class Extension {
  /** As `ExtensionSettings.life`. */
  readonly life: number;
  hooks: ExtensionHooks | null = null;
  /** Null for a node that imitates CockroachDB. */
  pacing: Pacing | null = null;
  /** The memory that fragments take on all links. */
  incompleteBytes = 0;
  readonly links = new Set<Neighbour>();
  /** `catching up`: the node has only a part of its first peer's infos. `leaving`: it asks peers for receipts. */
  phase: "empty" | "catching up" | "complete" | "leaving" = "empty";
  /** When a part of a split delta last came or left, as `Environment.elapsed`. */
  transferredAt = Number.NEGATIVE_INFINITY;

  constructor(life: number) {
    this.life = life;
  }

  isLinked(peerId: number): boolean {
    for (const link of this.links) if (link.peerId === peerId) return true;
    return false;
  }

  /** Whether a large transfer is under way, or was at that time or later. */
  isBusySince(time: number): boolean {
    for (const link of this.links) if (link.isTransferring) return true;
    return this.transferredAt >= time;
  }
}
