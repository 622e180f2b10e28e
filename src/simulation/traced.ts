import type { ConnectionEvent } from "../gossip/environment.ts";
// What probes see of infos, messages and nodes, whatever the protocol. CockroachDB's own records have these shapes, so
// they are traced without copies.

/** A time on a node's wall clock. A bigint lies beyond all virtual time. */
export type ClockTime = number | bigint;

export interface TracedKey {
  readonly text: string;
  /** A small number, unique in the run. */
  readonly index: number;
  /** The node that holders of this key know of; null unless the protocol gossips membership as infos. */
  readonly nodeId: number | null;
}

/** One version of a key: the same object at all nodes. */
export interface TracedVersion {
  readonly key: TracedKey;
  /** When it was published; of two versions of a key, the later one is newer. */
  readonly time: ClockTime;
  /** The id of the originating node. */
  readonly nodeId: number;
  /** Where a value travels in fragments, the last one names the whole version. */
  readonly completes?: TracedVersion | null;
}

/** A version as one node holds it. */
export interface TracedInfo {
  readonly record: TracedVersion;
  readonly key: string;
  readonly keyIndex: number;
  /** The id of the originating node. */
  readonly nodeId: number;
  readonly hops: number;
  /** The node from which it came; 0 at the origin. */
  readonly peerId: number;
  /** When it expires. */
  readonly ttlStamp: ClockTime;
  /** Whether it has no data, and so deletes its key. */
  readonly isEmpty: boolean;
  /** Bytes without its key, and as a part of a message. */
  readonly length: number;
  readonly entryLength: number;
}

/** A write of an application. Its node may hold it back from the store until it has joined. */
export interface TracedWrite extends Pick<TracedInfo, "key" | "ttlStamp" | "isEmpty">, Pick<TracedVersion, "time"> {
  /** Whether the value is meant to go with its writer. */
  readonly isEphemeral?: boolean;
}

export interface TracedMessage {
  readonly kind: string;
  readonly length: number;
  /** The sizes of the message's parts, which add up to `length`. */
  readonly lengths: Readonly<Record<"infos" | "stamps" | "identity" | "envelope", number>>;
  /** The bytes of the envelope, split into the protocol's own parts. */
  readonly parts?: Readonly<Record<string, number>> | undefined;
  /** The bytes of the envelope that have a purpose of their own, such as a probe on which the infos are piggybacked. */
  readonly background?: number;
  /** Its sender's id as a node of the cluster; 0 while that has none. */
  readonly nodeId: number;
  /** The node to which it forwards its receiver. */
  readonly alternate?: { readonly nodeId: number } | null;
  /** How many entries of a version vector it carries, and how many of these are new to the receiver. */
  readonly stampCount: number;
  readonly changeCount: number;
  /** Its infos. The members below cost far less. */
  readonly delta: readonly TracedInfo[];
  readonly infoCount: number;
  keyIndexAt(place: number): number;
  entryLengthAt(place: number): number;
  /** An encoded message or a fragment may give another object than the node stores, with the same members. */
  versionAt(place: number): TracedVersion;
}

/** A live view of a node, until `nodeDown` returns. */
export interface TracedNode {
  /** Its id as a node of the cluster; 0 while it has none. */
  readonly nodeId: number;
  /** The peers of the lasting connections that it has dialled. */
  clientPeers(): readonly number[];
}

/** A node with lasting connections, which therefore reports `connection` events. */
export interface OverlayNode extends TracedNode {
  readonly outgoing: PeerSlots;
  readonly server: { readonly incoming: PeerSlots };
}

export interface PeerSlots {
  readonly size: number;
  readonly maxSize: number;
  ids(): readonly number[];
}

/** The end of a lasting stream at which a message was sent or received. */
export interface TracedStreamEnd {
  /** 0: the end that dialled. */
  readonly side: 0 | 1;
  readonly isOpen: boolean;
  /** Identifies the stream; both ends share this object. */
  readonly stream: { readonly dialler: number; readonly listener: number };
}

/** A change of the overlay, in a protocol that keeps connections open. */
export type OverlayEvent = ConnectionEvent;

/** The types in a probe's events. A protocol's own probes narrow them. */
export interface Traced {
  readonly info: TracedInfo;
  readonly message: TracedMessage;
  readonly node: TracedNode;
  readonly end: TracedStreamEnd | null;
}

/** An invariant of the protocol that did not hold. */
export interface BrokenInvariant {
  readonly invariant: string;
  /** A description of the violation. */
  readonly text: string;
  readonly time: number;
}
