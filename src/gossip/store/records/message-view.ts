import type { Info, InfoRecord } from "../../info.ts";
import type { Stamp } from "../../stamp.ts";
import { FullStamps, StampList, type Stamps } from "../../wire/message-stamps.ts";
import {
  type Alternate,
  envelopeLength,
  type GossipMessage,
  type Identity,
  isRequestKind,
  type Lengths,
  type RequestKind,
  type ResponseKind,
} from "../../wire/messages.ts";
import type { HighWater } from "../high-water.ts";
import type { Infos } from "./infos.ts";
import { type MessageId, type MessageRecords, noMessage } from "./message-records.ts";

/** Has what a message repeats from the one before it, and what its record therefore omits. */
export interface MessageSender {
  readonly highWater: HighWater;
  readonly identity: Identity;
}

/**
 * Shows the record of a message as a Request or Response. Without the sender, reading a part that the record omits
 * throws.
 *
 * Rules: A.1, A.4.
 */
export class MessageView implements GossipMessage {
  id = noMessage;
  // Copied from the record, since each message is asked for them a dozen times.
  length = 0;
  infoCount = 0;
  #sender: MessageSender | null = null;
  readonly messages: MessageRecords;
  readonly #infos: Infos;
  readonly #lengths = { infos: 0, stamps: 0, identity: 0, envelope: 0 };

  constructor(messages: MessageRecords, infos: Infos) {
    this.messages = messages;
    this.#infos = infos;
  }

  show(message: MessageId, sender: MessageSender | null): void {
    this.id = message;
    this.length = this.messages.lengthOf(message);
    this.infoCount = this.messages.infoCountOf(message);
    this.#sender = sender;
  }

  /** From now on, reading any part of the message throws. */
  revoke(): void {
    this.id = noMessage;
    Object.defineProperties(this, { length: revoked, infoCount: revoked });
  }

  get kind(): RequestKind | ResponseKind {
    return this.messages.kindOf(this.id);
  }

  get nodeId(): number {
    return this.messages.nodeIdOf(this.id);
  }

  get stampCount(): number {
    return this.messages.stampCountOf(this.id);
  }

  get changeCount(): number {
    return this.messages.changeCountOf(this.id);
  }

  get lengths(): Lengths {
    const lengths = this.#lengths;
    lengths.infos = this.messages.infosLengthOf(this.id);
    lengths.stamps = this.messages.stampsLengthOf(this.id);
    lengths.envelope = envelopeLength(this.nodeId, this.alternate);
    lengths.identity = this.length - lengths.infos - lengths.stamps - lengths.envelope;
    return lengths;
  }

  keyIndexAt(place: number): number {
    return this.#infos.keyOf(this.messages.infoAt(this.id, place));
  }

  entryLengthAt(place: number): number {
    return this.messages.entryLengthAt(this.id, place);
  }

  versionAt(place: number): InfoRecord {
    return this.#infos.recordOf(this.messages.infoAt(this.id, place));
  }

  get alternate(): Alternate | null {
    return this.messages.addressesOf(this.id).alternate;
  }

  get identity(): Identity | null {
    if (!isRequestKind(this.kind) || this.lengths.identity === 0) return null;
    return this.messages.addressesOf(this.id).identity ?? this.#knownSender().identity;
  }

  get delta(): Info[] {
    const { messages, id } = this;
    const delta = new Array<Info>(this.infoCount);
    for (let place = 0; place < delta.length; place++)
      delta[place] = this.#infos.read(messages.infoAt(id, place), messages.peerAt(id, place));
    return delta;
  }

  get stamps(): Stamps {
    const { messages, id } = this;
    const changes = new Array<[number, Stamp]>(this.changeCount);
    for (let place = 0; place < changes.length; place++)
      changes[place] = [messages.changedNodeAt(id, place), messages.changedStampAt(id, place)];
    if (changes.length < this.stampCount) return new FullStamps(changes, this.#knownSender().highWater);
    return new StampList(changes.sort((a, b) => a[0] - b[0]));
  }

  #knownSender(): MessageSender {
    if (this.#sender === null) throw new Error("what a message repeats can be read only while it is sent");
    return this.#sender;
  }
}

const revoked: PropertyDescriptor = {
  get() {
    throw new Error("a message is read after it was freed, or after another one was shown");
  },
};
