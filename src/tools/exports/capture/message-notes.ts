import { nanosecondsSince1970, type Stamp, stampOf } from "../../../gossip/stamp.ts";
import { HighWater } from "../../../gossip/store/high-water.ts";
import { FullStamps, noStamps } from "../../../gossip/wire/message-stamps.ts";
import type { Request, Response } from "../../../gossip/wire/messages.ts";
import { fieldLength } from "../../../gossip/wire/varint.ts";
import type { Codec } from "../../../gossip/wire/wire.ts";
import type { NoteReader, Notes } from "../formats/notes.ts";
import { messageHead } from "./http2.ts";

/*
 * Notes of the messages that leave one end of a stream. Where each carries the high-water stamps of all nodes, they are
 * most of its bytes, and nearly all are the same as in the message before: so only those that have changed are noted,
 * and the reader has the others.
 *
 *     length | the message without such stamps | field | place | changes | for each: node | isLarge | stamp (2 words)
 *
 * `field`: number of the field with the stamps; 0 when nothing is missing, and nothing follows. `place`: where they
 * belong.
 */

/** What travels: a message of the run, or its bytes. */
export type Travelling = Request | Response | { readonly bytes: Uint8Array };

const stampField = { request: 3, response: 6 } as const;

/** Notes the messages that leave one end of a stream, in this order. */
export class MessageNotes {
  readonly #codec: Codec;
  readonly #notes: Notes;
  /** The stamps that were last noted within their message, which the reader does not keep. */
  #inMessage = noStamps;

  constructor(codec: Codec, notes: Notes) {
    this.#codec = codec;
    this.#notes = notes;
  }

  /** `head`: words that the note begins with. */
  add(message: Travelling, head: readonly number[]): void {
    if ("bytes" in message) {
      this.#room(head, message.bytes.length).set(message.bytes);
      this.#notes.word(0);
    } else if (message.stamps instanceof FullStamps) {
      this.#addChanges(message, message.stamps, head);
    } else {
      if (message.stamps.count > 0) this.#inMessage = message.stamps;
      const bytes = this.#room(head, message.length);
      if (isResponse(message)) this.#codec.encodeResponse(message, bytes);
      else this.#codec.encodeRequest(message, bytes);
      this.#notes.word(0);
    }
  }

  #addChanges(message: Request | Response, stamps: FullStamps, head: readonly number[]): void {
    const changes = stamps.changes.concat(this.#inMessage.entries());
    this.#inMessage = noStamps;
    const length = message.length - stamps.length;
    const bytes = this.#room(head, length, 2 + 4 * changes.length);
    const { nodeId, delta } = message;
    const notes = this.#notes;
    if (isResponse(message)) {
      this.#codec.encodeResponse({ nodeId, alternate: message.alternate, stamps: noStamps, delta, length }, bytes);
      notes.word(stampField.response);
      notes.word(length);
    } else {
      const { identity } = message;
      this.#codec.encodeRequest({ nodeId, identity, stamps: noStamps, delta, length }, bytes);
      notes.word(stampField.request);
      // Infos and the cluster's id follow.
      notes.word(length - message.lengths.infos - (identity === null ? 0 : fieldLength(identity.clusterId.length)));
    }
    notes.word(changes.length);
    for (const [nodeId, originStamp] of changes) {
      notes.word(nodeId);
      noteStamp(originStamp, notes);
    }
  }

  /** Returns room for `length` bytes, behind which there are `more` words, and one that is always there. */
  #room(head: readonly number[], length: number, more = 0): Uint8Array<ArrayBuffer> {
    const notes = this.#notes;
    notes.begin(head.length + 2 + more, length);
    for (const word of head) notes.word(word);
    notes.word(length);
    return notes.bytes(length);
  }
}

function isResponse(message: Request | Response): message is Response {
  return message.kind.startsWith("response");
}

/** Memory for a message at a time. */
export class MessageRoom {
  #memory = Buffer.allocUnsafeSlow(64 * 1024);

  /** The memory that was taken before may be the same. */
  take(length: number): Buffer {
    if (length > this.#memory.length) this.#memory = Buffer.allocUnsafeSlow(2 * length);
    return this.#memory.subarray(0, length);
  }
}

/** Reads what `MessageNotes` has noted of one end of a stream. */
export class NotedMessages {
  readonly #stamps = new HighWater();

  /** The whole message, in `room`, behind free space for `messageHead` bytes. */
  read(notes: NoteReader, room: MessageRoom): Buffer {
    const rest = notes.bytes(notes.word());
    const field = notes.word();
    if (field === 0) {
      const whole = room.take(messageHead + rest.length);
      whole.set(rest, messageHead);
      return whole;
    }
    const place = notes.word();
    for (let left = notes.word(); left > 0; left--) this.#stamps.ratchet(notes.word() | 0, readStamp(notes));
    const stamps = this.#stamps.encoded(field);
    const whole = room.take(messageHead + rest.length + stamps.length);
    whole.set(rest.subarray(0, place), messageHead);
    whole.set(stamps, messageHead + place);
    whole.set(rest.subarray(place), messageHead + place + stamps.length);
    return whole;
  }
}

const double = new Float64Array(1);
const large = new BigInt64Array(double.buffer);
const words = new Uint32Array(double.buffer);

function noteStamp(stamp: Stamp, notes: Notes): void {
  const isLarge = typeof stamp === "bigint";
  if (isLarge) large[0] = nanosecondsSince1970(stamp);
  else double[0] = stamp;
  notes.word(isLarge ? 1 : 0);
  notes.word(words[0] ?? 0);
  notes.word(words[1] ?? 0);
}

function readStamp(notes: NoteReader): Stamp {
  const isLarge = notes.word() === 1;
  words[0] = notes.word();
  words[1] = notes.word();
  return isLarge ? stampOf(large[0] ?? 0n) : (double[0] ?? 0);
}
