// biome-ignore-all lint/style/noNonNullAssertion: a member table has three numbers for each member.

import { notNull } from "../../../kernel/assert.ts";
import type { Item, Size } from "../../protocol.ts";
import { isDskit, type MemberlistOptions } from "../options.ts";
import { type MemberlistCodec, typeByte } from "./codec.ts";
import { KnownPackets } from "./known-packets.ts";
import { LzwLength } from "./lzw.ts";
import type { PacketPart, ProbeMessage, PushPullMessage } from "./messages.ts";
import { rawLength } from "./msgpack.ts";

export const memberlistKinds = ["gossip", "ping", "indirectPing", "ack", "nack", "pushPull", "tcpPing", "tcpAck"];
export const memberlistParts = ["probes", "membership", "delegate"];

/** A compound has a type byte and a count, and then two bytes for the length of each message. */
export const compound = { header: 2, perMessage: 2, maxMessages: 255, maxLength: 65_535 } as const;

/** A compound states the length of a message in 16 bits. */
export function fitsCompound({ bytes }: PacketPart): boolean {
  return bytes.length <= compound.maxLength;
}

export type PacketSize = Required<Omit<Size, "smallWrites">>;

const checksum = 5;
/** Version, nonce and tag of AES-GCM; a stream adds a type byte and a length. */
const encryptedPacket = 29;
const encryptedStream = 34;
/** The type byte, and the map `{ Algo, Buf }` without the value of `Buf`. */
const compressedHeader = 12;
/** An ack or a nack alone repeats too little to make up for that header. */
const longestBareAck = 22;
/** So does a ping alone between members with short names. Such pings are half of an idle cluster's packets. */
const longestBarePing = 80;

/**
 * Values are random bytes, which LZW inflates by an eighth in short input and by over a third in long input. Where they
 * are four fifths of a message, the rest cannot make up for that, so there is no need to try.
 */
function isIncompressible(values: number, whole: number): boolean {
  return 5 * values >= 4 * whole;
}

/**
 * Computes what messages weigh once they are packed, compressed, checksummed, encrypted and labelled, in that order.
 * The nodes of a run share one.
 */
export class Envelopes {
  /** What the messages of a packet may take, with two bytes for each. */
  readonly room: number;
  readonly #codec: MemberlistCodec;
  /** Null without compression. */
  readonly #lzw: LzwLength | null;
  /** The library compresses a stream even if that makes it longer; Grafana's fork does not. */
  readonly #mayInflate: boolean;
  readonly #label: number;
  readonly #aroundPacket: number;
  readonly #aroundStream: number;
  readonly #known = new KnownPackets((messages) => this.#compress(notNull(this.#lzw), messages));
  readonly #header = new Uint8Array(compound.header + compound.perMessage * compound.maxMessages);

  constructor(codec: MemberlistCodec, options: MemberlistOptions) {
    this.#codec = codec;
    this.#lzw = options.compression ? new LzwLength() : null;
    this.#mayInflate = !isDskit(options);
    this.#label = options.labelSize === 0 ? 0 : 2 + options.labelSize;
    this.#aroundPacket = this.#label + (options.encryption ? encryptedPacket : 0);
    this.#aroundStream = options.encryption ? encryptedStream : 0;
    this.room = options.udpBufferSize - compound.header - this.#aroundPacket;
  }

  hasRoomFor({ bytes }: PacketPart): boolean {
    return bytes.length + compound.perMessage <= this.room;
  }

  /**
   * A packet is of the kind of its probe message, and otherwise gossip. It is compressed only if that makes it shorter.
   */
  packet(messages: readonly PacketPart[], hasChecksum: boolean): PacketSize {
    const parts = { probes: 0, membership: 0, delegate: 0 };
    const items: Item[] = [];
    let saved = 0;
    let kind = "gossip";
    const framing = messages.length > 1 ? compound.header + compound.perMessage * messages.length : 0;
    let plain = framing;
    for (const message of messages) {
      const { length } = message.bytes;
      plain += length;
      if (message.type === "user" && message.batch !== undefined) {
        for (const { item } of message.batch.entries) items.push(item);
        saved += message.batch.saved;
        parts.delegate++;
      } else if (message.type === "user") {
        if (message.item !== null) items.push(message.item);
        parts.delegate += length - (message.item?.bytes ?? 0);
      } else if ("subject" in message) {
        parts.membership += length;
      } else {
        parts.probes += length;
        kind = message.type;
      }
    }
    const around = this.#aroundPacket + (hasChecksum ? checksum : 0);
    const values = plain - framing - parts.probes - parts.membership - parts.delegate;
    const longestBare = kind === "ping" && messages.length === 1 ? longestBarePing : longestBareAck;
    const staysPlain = this.#lzw === null || plain <= longestBare || isIncompressible(values, plain);
    const packed = staysPlain ? plain : Math.min(plain, this.#known.compressedLength(messages));
    const background = parts.probes + parts.membership;
    return { kind, bytes: plain + saved + around, compressed: packed + around, items, parts, background };
  }

  tcpProbe({ type, bytes }: ProbeMessage): Size {
    this.#lzw?.write(bytes);
    const kind = type === "ping" ? "tcpPing" : "tcpAck";
    return { kind, parts: { probes: bytes.length }, ...this.#stream(this.#lzw, bytes.length, type === "ping") };
  }

  pushPull(message: PushPullMessage, isRequest: boolean): Size {
    const { members, user } = message;
    const header = this.#codec.pushPullHeader(message);
    const entries: Uint8Array[] = [];
    let membership = 0;
    for (let at = 0; at < members.length; at += 3) {
      const entry = this.#codec.pushPullEntry(members[at]!, members[at + 1]!, members[at + 2]!);
      entries.push(entry);
      membership += entry.length;
    }
    const userBytes = user?.bytes.length ?? 0;
    const saved = user?.saved ?? 0;
    const items = user?.messages.map(({ item }) => item).filter((item) => item !== null) ?? [];
    const parts = { membership, delegate: items.reduce((rest, item) => rest - item.bytes, userBytes + saved) };
    const plain = header.length + membership + userBytes;
    const lzw = this.#mayInflate || !isIncompressible(userBytes - parts.delegate, plain) ? this.#lzw : null;
    if (lzw !== null) {
      lzw.write(header);
      for (const entry of entries) lzw.write(entry);
      if (user !== null) lzw.write(user.bytes);
    }
    const { bytes, compressed } = this.#stream(lzw, plain, isRequest);
    return { kind: "pushPull", items, parts, background: membership, bytes: bytes + saved, compressed };
  }

  /** Only the side that dialled sends the label. */
  #stream(lzw: LzwLength | null, plain: number, isRequest: boolean): { bytes: number; compressed: number } {
    const around = this.#aroundStream + (isRequest ? this.#label : 0);
    const packed = lzw === null ? plain : compressedHeader + rawLength(lzw.finish());
    return { bytes: plain + around, compressed: (this.#mayInflate ? packed : Math.min(plain, packed)) + around };
  }

  #compress(lzw: LzwLength, messages: readonly PacketPart[]): number {
    if (messages.length > 1) {
      const header = this.#header;
      let at = 0;
      header[at++] = typeByte.compound;
      header[at++] = messages.length;
      for (const { bytes } of messages) {
        header[at++] = bytes.length >>> 8;
        header[at++] = bytes.length;
      }
      lzw.write(header, at);
    }
    for (const { bytes } of messages) lzw.write(bytes);
    return compressedHeader + rawLength(lzw.finish());
  }
}
