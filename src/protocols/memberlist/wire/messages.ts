import type { Item } from "../../protocol.ts";

/**
 * Every message holds its encoding, which gives its length and how well it compresses. Nodes pass on the object that
 * they received.
 */
interface Encoded {
  readonly bytes: Uint8Array;
}

export interface ProbeMessage extends Encoded {
  readonly type: "ping" | "indirectPing" | "ack" | "nack";
  readonly sequence: number;
  /** Who is to be pinged; 0 in an answer. */
  readonly target: number;
}

/** A claim about a member, which holds for one of its incarnations. */
export interface MemberNews extends Encoded {
  readonly type: "alive" | "suspect" | "dead";
  readonly subject: number;
  readonly incarnation: number;
  /** The subject itself in `alive`, and in the `dead` of a member that leaves. */
  readonly accuser: number;
}

/** A message of the application, which the library only carries. */
export interface UserMessage extends Encoded {
  readonly type: "user";
  /** Null in Serf's intents to join and leave, and in a batch. */
  readonly item: Item | null;
  readonly origin: number;
  /** Serf's Lamport time, or the version of a ring's entry; otherwise 0. */
  readonly clock: number;
  /** Several entries of one ring, which together are `saved` bytes shorter than apart. */
  readonly batch?: { readonly entries: readonly RingEntry[]; readonly saved: number };
}

/** One instance's entry in a ring of dskit, and the message that carries it alone. */
export interface RingEntry extends UserMessage {
  readonly item: Item;
  readonly ring: string;
  /** The number of its key. */
  readonly slot: number;
  /**
   * For each node id, the last of its lives that has seen this entry. Most copies are duplicates, and this array is
   * likely to be in the CPU cache.
   */
  readonly seenBy: Uint32Array;
}

export type PacketPart = ProbeMessage | MemberNews | UserMessage;

/** One message, or a compound of several. */
export interface MemberlistPacket {
  readonly type: "packet";
  readonly parts: readonly PacketPart[];
}

/** What a node holds a member to be. On the wire it is one less. */
export const standing = { unknown: 0, alive: 1, suspect: 2, dead: 3, left: 4 } as const;

/**
 * A node's whole list, in its order: three numbers for each member, which are its id, its `standing` and its
 * incarnation.
 */
export type MemberTable = Uint32Array;

/** The application's part of a push/pull. */
export interface UserState extends Encoded {
  readonly messages: readonly UserMessage[];
  /** How much shorter its items are together than apart. Like a batch's, this counts as compression. */
  readonly saved?: number;
  /** Serf's Lamport time for intents; 0 without Serf. */
  readonly clock: number;
}

export interface PushPullMessage {
  readonly type: "pushPull";
  readonly isJoin: boolean;
  readonly members: MemberTable;
  readonly user: UserState | null;
}

/** A probe message on its own travels over TCP. */
export type MemberlistMessage = MemberlistPacket | PushPullMessage | ProbeMessage;
