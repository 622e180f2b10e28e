import type { Info } from "../../../gossip/info.ts";
import { verifyValue } from "../../../gossip/wire/checksum.ts";
import type { Request, Response } from "../../../gossip/wire/messages.ts";
import { Codec } from "../../../gossip/wire/wire.ts";
import { findFrames, framesIn, frameType, preface } from "../../../node/grpc/frames.ts";
import { MemoryBudget, MessageReader } from "../../../node/grpc/message-reader.ts";
import { type CapturedConnection, type CapturedData, connectionsIn } from "./connections.ts";
import { packetsIn } from "./packets.ts";
import { segmentIn } from "./segments.ts";

/** The gossip of one connection in a capture. */
export interface CapturedGossip {
  /** Node ids; 0 if unknown. */
  readonly client: { readonly id: number; readonly address: string };
  readonly server: number;
  readonly infos: readonly Info[];
  /** Nanoseconds; null if unknown. */
  readonly roundTrip: number | null;
  /** The server did not turn the client away, and nobody has hung up. */
  readonly isOpen: boolean;
}

/**
 * The gossip in a packet capture, one entry for each connection that has any. Connections may have begun before the
 * capture, and packets may be missing from it. What is encrypted cannot be read.
 */
export function gossipIn(capture: Buffer): CapturedGossip[] {
  const segments = packetsIn(capture)
    .map(segmentIn)
    .filter((segment) => segment !== null);
  return connectionsIn(segments).flatMap((connection) => readGossip(connection) ?? []);
}

const codec = new Codec("v2");

function readGossip({ client, server, roundTrip, isOpen }: CapturedConnection): CapturedGossip | null {
  const requests = messagesIn(client, (bytes) => codec.decodeRequest(bytes, "request-delta"));
  const responses = messagesIn(server, (bytes) => codec.decodeResponse(bytes, "response-delta"));
  const infos = [...requests, ...responses].flatMap(({ delta }) => delta);
  if (infos.length === 0) return null;
  const identified = requests.filter(({ nodeId }) => nodeId > 0);
  return {
    client: {
      id: identified[0]?.nodeId ?? 0,
      address: identified.find(({ identity }) => identity !== null)?.identity?.address ?? "",
    },
    server: responses.find(({ nodeId }) => nodeId > 0)?.nodeId ?? 0,
    infos,
    roundTrip,
    isOpen: isOpen && responses.every(({ alternate }) => alternate === null),
  };
}

/**
 * The messages of all streams that are gossip. Others share the connections, and their messages are something else, or
 * have no infos that are whole.
 */
function messagesIn<Message extends Request | Response>(
  sent: CapturedData,
  decode: (bytes: Uint8Array) => Message,
): readonly Message[] {
  return sent.runs.flatMap((run, index) => {
    const isFromStart = sent.isWhole && index === 0;
    const afterPreface = run.subarray(0, preface.length).equals(preface) ? preface.length : 0;
    const start = isFromStart ? afterPreface : findFrames(run);
    if (start === null) return [];
    const streams = new Map<number, Buffer[]>();
    for (const { type, stream, payload } of framesIn(run.subarray(start)).frames) {
      if (type !== frameType.data) continue;
      const parts = streams.getOrInsert(stream, []);
      // The first one may be the rest of a message.
      if (isFromStart || parts.length > 0 || isOneMessage(payload)) parts.push(payload);
    }
    return [...streams.values()].flatMap((parts) => decodeAll(parts, decode));
  });
}

function isOneMessage(payload: Buffer): boolean {
  return payload.length >= 5 && payload.readUInt8(0) <= 1 && payload.readUInt32BE(1) === payload.length - 5;
}

function decodeAll<Message extends Request | Response>(
  parts: readonly Buffer[],
  decode: (bytes: Uint8Array) => Message,
): Message[] {
  const reader = new MessageReader({ maxMessage, budget: new MemoryBudget(Number.POSITIVE_INFINITY) });
  const messages: Message[] = [];
  try {
    for (const part of parts) {
      reader.push(part);
      for (let bytes = reader.next(); bytes !== null; bytes = reader.next()) {
        // A ping begins with a text, gossip with a number or an address.
        if (bytes[0] === 0x0a) return [];
        messages.push(decode(bytes));
      }
    }
  } catch {
    // It is no gossip, or damaged from here on.
  }
  return messages.filter(({ delta }) => delta.every(({ key, value }) => verifyValue(key, value.bytes)));
}

/** Bytes; gossip has no larger ones. */
const maxMessage = 64 * 1024 * 1024;
