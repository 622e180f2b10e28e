import { sumBy } from "../../../kernel/sum.ts";
import { frameType, preface } from "../../../node/grpc/frames.ts";
import { withHead } from "../../../node/grpc/message-reader.ts";

/** The HTTP/2 frames around gossip messages, padded with meaningless text to the sizes that the simulation counts. */

const endOfStream = 1;
const endOfHeaders = 4;
const maxFrame = 16_384;

const frameHead = 9;

function frame(type: number, flags: number, stream: number, payload: Uint8Array): Buffer {
  const whole = Buffer.allocUnsafe(frameHead + payload.length);
  writeHead(whole, { type, flags, stream });
  whole.set(payload, frameHead);
  return whole;
}

function writeHead(whole: Buffer, { type, flags, stream }: { type: number; flags: number; stream: number }): void {
  whole.writeUInt32BE((whole.length - frameHead) * 256 + type, 0);
  whole[4] = flags;
  whole.writeUInt32BE(stream, 5);
}

/** Bytes in front of a message: the heads of its frame and of gRPC. */
export const messageHead = frameHead + 5;

/**
 * A message in as many frames as it needs. It stands in `whole` behind free space for its heads, so that it need not be
 * copied.
 */
export function dataFrames(stream: number, whole: Buffer, isCompressed: boolean): Buffer {
  whole[frameHead] = isCompressed ? 1 : 0;
  whole.writeUInt32BE(whole.length - messageHead, frameHead + 1);
  const body = whole.subarray(frameHead);
  // Nearly all messages fit into one frame.
  if (body.length <= maxFrame) {
    writeHead(whole, { type: frameType.data, flags: 0, stream });
    return whole;
  }
  const frames: Buffer[] = [];
  for (let at = 0; at < body.length; at += maxFrame) {
    frames.push(frame(frameType.data, 0, stream, body.subarray(at, at + maxFrame)));
  }
  return Buffer.concat(frames);
}

/** The headers of the gossip stream. */
export function openStream(stream: number, length: number, target: string): Buffer {
  return headers(stream, requestHeaders("/cockroach.gossip.Gossip/Gossip", { length: length - 9, target }));
}

export function endStream(stream: number): Buffer {
  // The code CANCEL.
  return frame(frameType.reset, 0, stream, Buffer.of(0, 0, 0, 8));
}

const pingPath = "/cockroach.rpc.Heartbeat/Ping";

/** The client's preface and settings, and its first ping with all headers. */
export function clientOpening(length: number, target: string): Buffer {
  const begin = [
    preface,
    frame(frameType.settings, 0, 0, Buffer.alloc(0)),
    headers(1, requestHeaders(pingPath, { length: 100, target })),
  ];
  return Buffer.concat([...begin, ping(1, length - lengthOf(begin), endOfStream)]);
}

export function serverOpening(length: number): Buffer {
  const settings = [0, 1].map((flags) => frame(frameType.settings, flags, 0, Buffer.alloc(0)));
  return Buffer.concat([...settings, pingAnswer(1, length - lengthOf(settings))]);
}

export function pingRequest(stream: number, length: number): Buffer {
  const begin = headers(stream, requestHeaders(pingPath, null));
  return Buffer.concat([begin, ping(stream, length - begin.length, endOfStream)]);
}

export function pingAnswer(stream: number, length: number): Buffer {
  const begin = headers(stream, Buffer.concat([Buffer.of(0x88), contentType]));
  const end = frame(frameType.headers, endOfHeaders | endOfStream, stream, literal("grpc-status", "0"));
  return Buffer.concat([begin, ping(stream, length - begin.length - end.length, 0), end]);
}

/** A frame of `length` bytes: a message with nothing in it but a text. */
function ping(stream: number, length: number, flags: number): Buffer {
  const text = Buffer.from("".padEnd(length - 9 - 5 - 2, "ping "));
  return frame(frameType.data, flags, stream, withHead(Buffer.concat([Buffer.of(0x0a, text.length), text]), false));
}

function headers(stream: number, block: Buffer): Buffer {
  return frame(frameType.headers, endOfHeaders, stream, block);
}

/** Places in HPACK's static table (RFC 7541, appendix A). */
const named = { authority: 1, path: 4, contentType: 31, userAgent: 58 } as const;

const contentType = literal(named.contentType, "application/grpc");

/** POST over http. With a `length`, there is all that clients send, and the name of the program fills it up. */
function requestHeaders(path: string, whole: { readonly length: number; readonly target: string } | null): Buffer {
  const needed = [Buffer.of(0x83, 0x86), literal(named.path, path), contentType];
  if (whole === null) return Buffer.concat(needed);
  const usual = [...needed, literal(named.authority, whole.target), literal("te", "trailers")];
  const rest = whole.length - lengthOf(usual) - 3;
  return Buffer.concat([...usual, literal(named.userAgent, "gossipsim".padEnd(rest, "/"))]);
}

/** A header that is not added to the table, so that a part of a connection can be read (RFC 7541, 6.2.2). */
function literal(name: number | string, value: string): Buffer {
  const begin =
    typeof name === "string"
      ? Buffer.concat([Buffer.of(0, name.length), Buffer.from(name)])
      : name < 15
        ? Buffer.of(name)
        : Buffer.of(15, name - 15);
  return Buffer.concat([begin, Buffer.of(value.length), Buffer.from(value)]);
}

function lengthOf(parts: readonly Buffer[]): number {
  return sumBy(parts, (part) => part.length);
}
