import type { Info, InfoRecord } from "../info.ts";
import { noStamps, type Stamps } from "./message-stamps.ts";
import { fieldLength, utf8Length, varintLength } from "./varint.ts";

/**
 * What a message is for. It is not sent.
 *
 * Rules: A.1, A.4.
 */
export type RequestKind = "request-first" | "request-delta";
export type ResponseKind = "response-first" | "response-delta" | "response-ack" | "response-forward";

/** The identity of a client; null in a message that omits it (option `identity`). */
export interface Identity {
  readonly address: string;
  /** 16 bytes; all zero while unknown. */
  readonly clusterId: Uint8Array;
}

/** Encoded bytes by part (A.4); they add up to the `length` of the message. */
export interface Lengths {
  readonly infos: number;
  readonly stamps: number;
  /** Address and cluster id. */
  readonly identity: number;
  /** Node id and the alternate. */
  readonly envelope: number;
}

/** The node to which a refused client is forwarded. */
export interface Alternate {
  readonly address: string;
  readonly nodeId: number;
}

/** What is sent. */
export interface MessageContent<Kind = RequestKind | ResponseKind> {
  readonly kind: Kind;
  readonly nodeId: number;
  /** Null in a Response. */
  readonly identity: Identity | null;
  /** Null in a Request. */
  readonly alternate: Alternate | null;
  readonly stamps: Stamps;
  /** Ascending by key. */
  readonly delta: readonly Info[];
}

/** A message with its sizes. Where it is the view of a record, these cost far less than `stamps` and `delta`. */
export interface GossipMessage<Kind = RequestKind | ResponseKind> extends MessageContent<Kind> {
  readonly length: number;
  readonly lengths: Lengths;
  readonly stampCount: number;
  /** How many stamps are in `stamps.changes`. */
  readonly changeCount: number;
  readonly infoCount: number;
  /** The key index of the info at that place in the delta. */
  keyIndexAt(place: number): number;
  entryLengthAt(place: number): number;
  versionAt(place: number): InfoRecord;
}

export type Request = GossipMessage<RequestKind>;
export type Response = GossipMessage<ResponseKind>;

export function makeRequest(parts: Omit<MessageContent<RequestKind>, "alternate">): Request {
  const { kind, nodeId, identity, stamps, delta } = parts;
  return new PlainMessage({ kind, nodeId, identity, alternate: null, stamps, delta });
}

export function makeResponse(
  parts: Pick<Response, "kind" | "nodeId"> & Partial<Omit<MessageContent, "identity">>,
): Response {
  const { kind, nodeId, alternate = null, stamps = noStamps, delta = [] } = parts;
  return new PlainMessage({ kind, nodeId, identity: null, alternate, stamps, delta });
}

/** A copy that can be kept, unlike the message that the core hands to a stream. */
export function copyMessage<Kind extends RequestKind | ResponseKind>(
  message: MessageContent<Kind>,
): GossipMessage<Kind> {
  return new PlainMessage(message);
}

export function isRequestKind(kind: RequestKind | ResponseKind): kind is RequestKind {
  return kind === "request-delta" || kind === "request-first";
}

/** Immutable. */
class PlainMessage<Kind extends RequestKind | ResponseKind> implements GossipMessage<Kind> {
  readonly kind: Kind;
  readonly nodeId: number;
  readonly identity: Identity | null;
  readonly alternate: Alternate | null;
  readonly stamps: Stamps;
  readonly delta: readonly Info[];
  readonly length: number;
  readonly lengths: Lengths;

  constructor({ kind, nodeId, identity, alternate, stamps, delta }: MessageContent<Kind>) {
    this.kind = kind;
    this.nodeId = nodeId;
    this.identity = identity;
    this.alternate = alternate;
    this.stamps = stamps;
    this.delta = delta;
    const lengths = {
      infos: deltaLength(delta),
      stamps: stamps.length,
      identity: isRequestKind(kind) ? identityLength(identity) : serverIdentityLength,
      envelope: envelopeLength(nodeId, alternate),
    };
    this.lengths = lengths;
    this.length = lengths.infos + lengths.stamps + lengths.identity + lengths.envelope;
  }

  get stampCount(): number {
    return this.stamps.count;
  }

  get changeCount(): number {
    return this.stamps.changes.length;
  }

  get infoCount(): number {
    return this.delta.length;
  }

  keyIndexAt(place: number): number {
    return (this.delta[place] as Info).keyIndex;
  }

  entryLengthAt(place: number): number {
    return (this.delta[place] as Info).entryLength;
  }

  versionAt(place: number): InfoRecord {
    return (this.delta[place] as Info).record;
  }
}

export function envelopeLength(nodeId: number, alternate: Alternate | null): number {
  const own = nodeIdField(nodeId);
  return alternate === null ? own : own + addressField(alternate.address) + nodeIdField(alternate.nodeId);
}

export function identityLength(identity: Identity | null): number {
  return identity === null ? 0 : addressField(identity.address) + fieldLength(identity.clusterId.length);
}

function deltaLength(delta: readonly Info[]): number {
  let length = 0;
  for (const info of delta) length += info.entryLength;
  return length;
}

function nodeIdField(nodeId: number): number {
  return nodeId === 0 ? 0 : 1 + varintLength(nodeId);
}

/** The network name of every address there is; an empty address has none. */
export const networkName = (address: string) => (address === "" ? "" : "tcp");

function addressField(address: string): number {
  return fieldLength(fieldLength(networkName(address).length) + fieldLength(utf8Length(address)));
}

/** The server never fills its identity in, but it is always written (A.1). */
export const serverIdentityLength = addressField("");
