import type { Time } from "../../../kernel/time.ts";
import type { Side } from "../../../network/tcp/stream.ts";
import { compressFrames } from "../../../node/grpc/snappy-frames.ts";
import type { purposes } from "./capture-notes.ts";
import { CapturedDirection, maxPayload, payloadOf } from "./direction.ts";
import {
  clientOpening,
  dataFrames,
  endStream,
  messageHead,
  openStream,
  pingAnswer,
  pingRequest,
  serverOpening,
} from "./http2.ts";
import type { PacketBlock, PacketBuffer } from "./packet-buffer.ts";
import { type Address, flag, tcpPacket } from "./tcp-packet.ts";

/** `stream`: its number. `opening`: bytes that open it. `whole`: see `dataFrames`; not compressed. */
export interface CarriedMessage {
  readonly stream: number;
  readonly opening: number;
  readonly whole: Buffer;
}

/** What packets are for. */
type Content = CarriedMessage | Exclude<(typeof purposes)[number], "message">;

const nothing = Buffer.alloc(0);

/** Makes the packets of a connection from their simulated sizes and purposes. */
export class SimulatedConnection {
  /** By side: the one that dialled, the one that was dialled. */
  readonly #addresses: readonly [Address, Address];
  readonly #directions: readonly [CapturedDirection, CapturedDirection];
  /** The name of the server. */
  readonly #target: string;
  /** Whether messages travel compressed. */
  readonly #isCompressed: boolean;
  readonly #buffer: PacketBuffer;
  /** Ids of HTTP/2's streams that carry gossip. */
  readonly #streams = new Map<number, number>();
  #lastStream = 1;
  /** The stream of the last ping. */
  #ping = 1;

  constructor(addresses: readonly [client: Address, server: Address], isCompressed: boolean, buffer: PacketBuffer) {
    const [client, server] = addresses;
    this.#addresses = addresses;
    this.#target = nameOf(server);
    this.#buffer = buffer;
    // Any numbers that differ.
    this.#directions = [new CapturedDirection(client.port * 1000), new CapturedDirection(client.port * 2000)];
    this.#isCompressed = isCompressed;
  }

  /** The receiver has packets of that side that add up to so many bytes. */
  arrived(side: Side, bytes: number): void {
    this.#directions[side].arrived(bytes);
  }

  /** IP packets that add up to `bytes`. */
  packets(time: Time, side: Side, content: Content, bytes: number): PacketBlock[] {
    const own = this.#directions[side];
    const isFirst = content === "handshake" && !own.hasSyn;
    if (isFirst || (content === "again" && own.sent === 0)) {
      own.hasSyn = true;
      return [this.#packet(time, side, { flags: flag.syn, sequence: own.start, payload: nothing })];
    }
    if (content === "reset" || content === "acknowledgement") {
      const flags = content === "reset" ? flag.reset : 0;
      return [this.#packet(time, side, { flags, sequence: own.next, payload: nothing })];
    }
    const sent =
      content === "again" ? own.again(payloadOf(bytes)) : own.send(this.#payload(side, content, payloadOf(bytes)));
    return this.#segments(time, side, sent);
  }

  #segments(time: Time, side: Side, sent: { readonly sequence: number; readonly payload: Buffer }): PacketBlock[] {
    if (sent.payload.length <= maxPayload) return [this.#packet(time, side, { flags: flag.push, ...sent })];
    const packets: PacketBlock[] = [];
    for (let at = 0; at < sent.payload.length; at += maxPayload) {
      const payload = sent.payload.subarray(at, at + maxPayload);
      packets.push(this.#packet(time, side, { flags: flag.push, sequence: sent.sequence + at, payload }));
    }
    return packets;
  }

  #packet(time: Time, side: Side, segment: { flags: number; sequence: number; payload: Buffer }): PacketBlock {
    const otherSide = side === 0 ? 1 : 0;
    const other = this.#directions[otherSide];
    const { flags, sequence, payload } = segment;
    return tcpPacket(this.#buffer, {
      sequence,
      payload,
      time,
      from: this.#addresses[side],
      to: this.#addresses[otherSide],
      flags: other.hasSyn ? flags | flag.ack : flags,
      acknowledged: other.hasSyn ? other.acknowledged : 0,
    });
  }

  #payload(side: Side, content: Content, length: number): Buffer {
    if (typeof content === "object") {
      const stream = this.#streams.getOrInsertComputed(content.stream, () => this.#newStream());
      const whole = this.#isCompressed ? compressed(content.whole) : content.whole;
      const data = dataFrames(stream, whole, this.#isCompressed);
      return content.opening > 0 ? Buffer.concat([openStream(stream, content.opening, this.#target), data]) : data;
    }
    if (content === "heartbeat") {
      if (side === 1) return pingAnswer(this.#ping, length);
      this.#ping = this.#newStream();
      return pingRequest(this.#ping, length);
    }
    if (this.#directions[side].sent === 0)
      return side === 0 ? clientOpening(length, this.#target) : serverOpening(length);
    return endStream([...this.#streams.values()].at(-1) ?? 1);
  }

  /** The next HTTP/2 stream id. Streams that clients open have odd ids. */
  #newStream(): number {
    this.#lastStream += 2;
    return this.#lastStream;
  }
}

/** A host name of the same length as the addresses in a run. */
function nameOf({ id }: Address): string {
  return `node${String(id).padStart(5, "0")}:26257`;
}

/** The message behind as much free space. */
function compressed(whole: Buffer): Buffer {
  return Buffer.concat([whole.subarray(0, messageHead), compressFrames(whole.subarray(messageHead))]);
}
