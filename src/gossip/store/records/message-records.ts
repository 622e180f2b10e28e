// biome-ignore-all lint/style/noNonNullAssertion: indices are in range by construction, and this code runs for every event or message.

import type { Stamp } from "../../stamp.ts";
import type { GossipMessage, MessageContent, RequestKind, ResponseKind } from "../../wire/messages.ts";
import type { Arena, CreateArena, Handle } from "./arena.ts";
import type { InfoId, Infos } from "./infos.ts";

export type MessageId = Handle<"message">;

export const noMessage = 0 as MessageId;

type Kind = RequestKind | ResponseKind;
type Addresses = Pick<MessageContent, "identity" | "alternate">;

const stateAt = 0;
const nodeIdAt = 1;
const infoCountAt = 2;
const changeCountAt = 3;
const lengthAt = 4;
const infosLengthAt = 5;
const stampsLengthAt = 6;
const stampCountAt = 7;
const headWords = 8;

const kindMask = 7;
const hasAddresses = 8;
const oneReference = 16;

/** The frequent ones first. */
const kinds: readonly Kind[] = [
  "response-delta",
  "response-ack",
  "request-delta",
  "request-first",
  "response-first",
  "response-forward",
];

const noAddresses: Addresses = { identity: null, alternate: null };

/**
 * Messages from their sender to their receiver. One with an info and a changed stamp fits into a cache line:
 *
 *     | offset      | type       | meaning                                                     | unit  |
 *     | 0           | i32        | bits 0 to 2: kind; 3: has addresses; from 4 on: references  |       |
 *     | 1           | i32        | node id of the sender                                       |       |
 *     | 2           | i32        | n: number of infos                                          |       |
 *     | 3           | i32        | c: number of stamps that changed since the previous message |       |
 *     | 4           | u32        | encoded length                                              | bytes |
 *     | 5           | u32        | that of the infos                                           | bytes |
 *     | 6           | i32        | that of all stamps                                          | bytes |
 *     | 7           | i32        | number of all stamps                                        |       |
 *     | 8           | n × 2 i32  | `InfoId`; the peer from which the sender has it             |       |
 *     | 8 + 2n      | c × 3 i32  | node id and changed stamp; the stamp is at the even offset  | ns    |
 *
 * The addresses in a first Request and in a forward are in a side table.
 *
 * Rules: A.1, A.4.
 */
export class MessageRecords {
  readonly #arena: Arena<MessageId>;
  readonly #infos: Infos;
  readonly #addresses = new Map<MessageId, Addresses>();

  constructor(createArena: CreateArena, infos: Infos) {
    this.#arena = createArena();
    this.#infos = infos;
  }

  /** How many messages are held. */
  get size(): number {
    return this.#arena.size;
  }

  /** A new message. The caller has to set its infos, stamps and sizes, and to release it. */
  create(kind: Kind, nodeId: number, infoCount: number, changeCount: number): MessageId {
    const arena = this.#arena;
    const message = arena.allocate(changeRow(infoCount, changeCount));
    let code = 0;
    while (kinds[code] !== kind) code++;
    arena.setInt(message, stateAt, oneReference + code);
    arena.setInt(message, nodeIdAt, nodeId);
    arena.setInt(message, infoCountAt, infoCount);
    arena.setInt(message, changeCountAt, changeCount);
    return message;
  }

  /** The record of a message that is an object, which the caller has to release. */
  write({ kind, nodeId, identity, alternate, stamps, delta, length, lengths }: GossipMessage): MessageId {
    const message = this.create(kind, nodeId, delta.length, stamps.changes.length);
    let place = 0;
    for (const { record, hops, peerId } of delta)
      this.setInfo(message, place++, this.#infos.create(record, hops), peerId);
    place = 0;
    for (const change of stamps.changes) this.setChange(message, place++, change[0], change[1]);
    this.setStampSizes(message, stamps.count, stamps.length);
    this.setLengths(message, length, lengths.infos);
    if (identity !== null || alternate !== null) this.setAddresses(message, { identity, alternate });
    return message;
  }

  /**
   * A new record with the sender and stamps of a received message, but other infos, whose references it takes over. It
   * has no lengths. The caller has to release it.
   */
  withInfos(original: MessageId, infos: readonly InfoId[]): MessageId {
    const changes = this.changeCountOf(original);
    const message = this.create(this.kindOf(original), this.nodeIdOf(original), infos.length, changes);
    for (const [place, info] of infos.entries()) this.setInfo(message, place, info, 0);
    for (let place = 0; place < changes; place++)
      this.setChange(message, place, this.changedNodeAt(original, place), this.changedStampAt(original, place));
    return message;
  }

  /** Takes over a reference to the info. Returns the encoded length of its entry. */
  setInfo(message: MessageId, place: number, info: InfoId, peerId: number): number {
    this.#arena.setInt(message, infoRow(place), info);
    this.#arena.setInt(message, infoRow(place) + 1, peerId);
    return this.#infos.entryLengthOf(info, peerId);
  }

  setChange(message: MessageId, place: number, nodeId: number, stamp: Stamp): void {
    const row = changeRow(this.infoCountOf(message), place);
    this.#arena.setStamp(message, stampIn(row), stamp);
    this.#arena.setInt(message, nodeIdIn(row), nodeId);
  }

  setStampSizes(message: MessageId, count: number, length: number): void {
    this.#arena.setInt(message, stampCountAt, count);
    this.#arena.setInt(message, stampsLengthAt, length);
  }

  setLengths(message: MessageId, length: number, ofInfos: number): void {
    if (length > maxLength) throw new RangeError(`a message of ${length} bytes is longer than gRPC allows`);
    this.#arena.setInt(message, lengthAt, length);
    this.#arena.setInt(message, infosLengthAt, ofInfos);
  }

  setAddresses(message: MessageId, addresses: Addresses): void {
    this.#arena.setInt(message, stateAt, this.#arena.int(message, stateAt) | hasAddresses);
    this.#addresses.set(message, addresses);
  }

  retain(message: MessageId): void {
    this.#arena.setInt(message, stateAt, this.#arena.int(message, stateAt) + oneReference);
  }

  release(message: MessageId): void {
    const state = this.#arena.int(message, stateAt) - oneReference;
    if (state >= oneReference) this.#arena.setInt(message, stateAt, state);
    else this.#free(message, state);
  }

  #free(message: MessageId, state: number): void {
    const count = this.infoCountOf(message);
    for (let place = 0; place < count; place++) this.#infos.release(this.infoAt(message, place));
    if ((state & hasAddresses) !== 0) this.#addresses.delete(message);
    this.#arena.free(message, changeRow(count, this.changeCountOf(message)));
  }

  kindOf(message: MessageId): Kind {
    return kinds[this.#arena.int(message, stateAt) & kindMask]!;
  }

  nodeIdOf(message: MessageId): number {
    return this.#arena.int(message, nodeIdAt);
  }

  infoCountOf(message: MessageId): number {
    return this.#arena.int(message, infoCountAt);
  }

  changeCountOf(message: MessageId): number {
    return this.#arena.int(message, changeCountAt);
  }

  stampCountOf(message: MessageId): number {
    return this.#arena.int(message, stampCountAt);
  }

  lengthOf(message: MessageId): number {
    return this.#arena.int(message, lengthAt) >>> 0;
  }

  infosLengthOf(message: MessageId): number {
    return this.#arena.int(message, infosLengthAt) >>> 0;
  }

  stampsLengthOf(message: MessageId): number {
    return this.#arena.int(message, stampsLengthAt);
  }

  addressesOf(message: MessageId): Addresses {
    return (this.#arena.int(message, stateAt) & hasAddresses) === 0 ? noAddresses : this.#addresses.get(message)!;
  }

  infoAt(message: MessageId, place: number): InfoId {
    return this.#arena.int(message, infoRow(place)) as InfoId;
  }

  peerAt(message: MessageId, place: number): number {
    return this.#arena.int(message, infoRow(place) + 1);
  }

  entryLengthAt(message: MessageId, place: number): number {
    return this.#infos.entryLengthOf(this.infoAt(message, place), this.peerAt(message, place));
  }

  changedStampAt(message: MessageId, place: number): Stamp {
    return this.#arena.stamp(message, stampIn(changeRow(this.infoCountOf(message), place)));
  }

  changedNodeAt(message: MessageId, place: number): number {
    return this.#arena.int(message, nodeIdIn(changeRow(this.infoCountOf(message), place)));
  }
}

/** A frame of gRPC states its length in 32 bits. */
const maxLength = 0xffff_ffff;

/**
 * The offset of an info. Waiting infos are most of the memory of an overloaded cluster, so a row holds nothing that can
 * be computed.
 */
function infoRow(place: number): number {
  return headWords + 2 * place;
}

/** The offset of a changed stamp. The offset after the last one is the length of the record. */
function changeRow(infoCount: number, place: number): number {
  return infoRow(infoCount) + 3 * place;
}

// A stamp has to begin at an even word.

function stampIn(row: number): number {
  return row + (row & 1);
}

function nodeIdIn(row: number): number {
  return row + 2 * (~row & 1);
}
