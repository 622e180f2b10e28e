import { noStamps, type Stamps } from "./high-water.ts";
import { type Info, noInfos } from "./info.ts";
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
interface Lengths {
  readonly infos: number;
  readonly stamps: number;
  /** Address and cluster id. */
  readonly identity: number;
  /** Node id and the alternate. */
  readonly envelope: number;
}

interface RequestParts {
  readonly kind: RequestKind;
  readonly nodeId: number;
  readonly identity: Identity | null;
  readonly stamps: Stamps;
  /** Ascending by key. */
  readonly delta: readonly Info[];
}

export interface Request extends RequestParts {
  readonly lengths: Lengths;
  readonly length: number;
}

interface ResponseParts {
  readonly kind: ResponseKind;
  readonly nodeId: number;
  /** The node to which a refused client is forwarded. */
  readonly alternate: { readonly address: string; readonly nodeId: number } | null;
  readonly stamps: Stamps;
  /** Ascending by key. */
  readonly delta: readonly Info[];
}

export interface Response extends ResponseParts {
  readonly lengths: Lengths;
  readonly length: number;
}

export function makeRequest(parts: RequestParts): Request {
  return new RequestMessage(parts);
}

export function makeResponse(parts: Pick<Response, "kind" | "nodeId"> & Partial<ResponseParts>): Response {
  const { kind, nodeId, alternate = null, stamps = noStamps, delta = noInfos } = parts;
  return new ResponseMessage({ kind, nodeId, alternate, stamps, delta });
}

// Messages are immutable. Their lengths by part are computed on demand, since few users need them.

class RequestMessage implements Request {
  readonly kind: RequestKind;
  readonly nodeId: number;
  readonly identity: Identity | null;
  readonly stamps: Stamps;
  readonly delta: readonly Info[];
  readonly length: number;
  readonly #infos: number;

  constructor({ kind, nodeId, identity, stamps, delta }: RequestParts) {
    this.kind = kind;
    this.nodeId = nodeId;
    this.identity = identity;
    this.stamps = stamps;
    this.delta = delta;
    this.#infos = deltaLength(delta);
    this.length = this.#infos + stamps.length + identityLength(identity) + nodeIdField(nodeId);
  }

  get lengths(): Lengths {
    const infos = this.#infos;
    const stamps = this.stamps.length;
    const envelope = nodeIdField(this.nodeId);
    return { infos, stamps, identity: this.length - infos - stamps - envelope, envelope };
  }
}

class ResponseMessage implements Response {
  readonly kind: ResponseKind;
  readonly nodeId: number;
  readonly alternate: { readonly address: string; readonly nodeId: number } | null;
  readonly stamps: Stamps;
  readonly delta: readonly Info[];
  readonly length: number;
  readonly #infos: number;

  constructor({ kind, nodeId, alternate, stamps, delta }: ResponseParts) {
    this.kind = kind;
    this.nodeId = nodeId;
    this.alternate = alternate;
    this.stamps = stamps;
    this.delta = delta;
    this.#infos = deltaLength(delta);
    this.length = this.#infos + stamps.length + emptyAddressField + this.#envelope();
  }

  get lengths(): Lengths {
    // The server never fills its identity in, but it is always written (A.1).
    return {
      infos: this.#infos,
      stamps: this.stamps.length,
      identity: emptyAddressField,
      envelope: this.#envelope(),
    };
  }

  #envelope(): number {
    const { nodeId, alternate } = this;
    const own = nodeIdField(nodeId);
    return alternate === null ? own : own + addressField(alternate.address) + nodeIdField(alternate.nodeId);
  }
}

function identityLength(identity: Identity | null): number {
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

const emptyAddressField = addressField("");
