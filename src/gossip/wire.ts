import { FieldWriter } from "./field-writer.ts";
import { type Dialect, Info, type InfoFields, type InfoRecord, sortByKey } from "./info.ts";
import { StampList, type Stamps } from "./message-stamps.ts";
import {
  type Identity,
  makeRequest,
  makeResponse,
  networkName,
  type Request,
  type RequestKind,
  type Response,
  type ResponseKind,
} from "./messages.ts";
import { decodeMessage, type Int64, WireError } from "./proto.ts";
import { type Stamp, stampLength, stampOfHalves, unset } from "./stamp.ts";
import { fieldLength, utf8Length, varintLength } from "./varint.ts";

/**
 * Encodes and decodes the messages of a stream: which fields are written, and in which order (A.1). The lengths of all parts are known (A.4), so they are
 * written straight into their places, several times as fast as by protobufjs. Decoding accepts everything that protobuf allows (fields
 * in any order, unknown fields, the last of several) and throws a WireError for anything else. A decoded message can be encoded again, in as many bytes as
 * its `length` says.
 *
 * Rules: A.1 to A.4.
 */
export class Codec {
  readonly #dialect: Dialect;

  constructor(dialect: Dialect) {
    this.#dialect = dialect;
  }

  /** `into`: where to write it, of the same length as the message. */
  encodeRequest(request: Pick<Request, Written | "identity">, into = new Uint8Array(request.length)): Uint8Array {
    const { nodeId, identity, stamps, delta } = request;
    const writer = new FieldWriter(into);
    writer.integer(1, nodeId);
    if (identity !== null) writeAddress(writer, 2, identity.address);
    writeStamps(writer, 3, stamps);
    this.#writeDelta(writer, 4, delta);
    if (identity !== null) writer.bytes(5, identity.clusterId);
    return writer.finish();
  }

  /** As `encodeRequest`. */
  encodeResponse(response: Pick<Response, Written | "alternate">, into = new Uint8Array(response.length)): Uint8Array {
    const { nodeId, alternate, stamps, delta } = response;
    const writer = new FieldWriter(into);
    writer.integer(1, nodeId);
    writeAddress(writer, 2, "");
    if (alternate !== null) {
      writeAddress(writer, 3, alternate.address);
      writer.integer(4, alternate.nodeId);
    }
    this.#writeDelta(writer, 5, delta);
    writeStamps(writer, 6, stamps);
    return writer.finish();
  }

  /**
   * `kind` is what the sender calls the message; it is not encoded.
   *
   * @throws WireError if the bytes are no Request
   */
  decodeRequest(bytes: Uint8Array, kind: RequestKind): Request {
    const raw = decodeMessage<RawRequest>("cockroach.gossip.Request", bytes);
    return makeRequest({
      kind,
      nodeId: raw.node_id,
      identity: readIdentity(raw),
      stamps: readStamps(raw.high_water_stamps),
      delta: this.#readDelta(raw.delta),
    });
  }

  /** @throws WireError if the bytes are no Response */
  decodeResponse(bytes: Uint8Array, kind: ResponseKind): Response {
    const raw = decodeMessage<RawResponse>("cockroach.gossip.Response", bytes);
    const alternate =
      raw.alternate_addr == null ? null : { address: raw.alternate_addr.address_field, nodeId: raw.alternate_node_id };
    return makeResponse({
      kind,
      nodeId: raw.node_id,
      ...(alternate === null ? {} : { alternate }),
      stamps: readStamps(raw.high_water_stamps),
      delta: this.#readDelta(raw.delta),
    });
  }

  encodeInfo(info: Info): Uint8Array {
    const writer = new FieldWriter(new Uint8Array(info.length));
    this.#writeInfo(writer, info);
    return writer.finish();
  }

  /** @throws WireError if the bytes are no Info */
  decodeInfo(key: string, bytes: Uint8Array): Info {
    return this.#readInfo(key, decodeMessage<RawInfo>("cockroach.gossip.Info", bytes));
  }

  #writeDelta(writer: FieldWriter, field: number, delta: readonly Info[]): void {
    for (const info of delta) {
      const { length } = info;
      const { key } = info.record;
      writer.message(field, fieldLength(key.length) + fieldLength(length));
      writer.text(1, key.text, key.length);
      writer.message(2, length);
      this.#writeInfo(writer, info);
    }
  }

  #writeInfo(writer: FieldWriter, { record, hops, peerId }: Info): void {
    record.encoded ??= this.#encodeRecord(record);
    writer.copy(record.encoded);
    writer.integer(4, hops);
    writer.integer(5, record.nodeId);
    writer.integer(6, peerId);
  }

  /** The fields before `hops`. The v1 dialect always writes the bytes of a value, and both fields of its timestamp. */
  #encodeRecord({ value, originStamp, ttlStamp, nodeId, length }: InfoRecord): Uint8Array {
    const writer = new FieldWriter(new Uint8Array(length - (nodeId === 0 ? 0 : 1 + varintLength(nodeId))));
    const { bytes, time } = value;
    const isComplete = this.#dialect === "v1";
    const hasBytes = isComplete || bytes.length > 0;
    const hasTime = isComplete || time !== unset;
    const timestamp = (hasTime ? 1 + stampLength(time) : 0) + (isComplete ? 2 : 0);
    writer.message(1, (hasBytes ? fieldLength(bytes.length) : 0) + fieldLength(timestamp));
    if (hasBytes) writer.bytes(1, bytes);
    writer.message(2, timestamp);
    if (hasTime) writer.stamp(1, time);
    if (isComplete) writer.present(2, 0);
    if (originStamp !== unset) writer.stamp(2, originStamp);
    if (ttlStamp !== unset) writer.stamp(3, ttlStamp);
    return writer.finish();
  }

  #readDelta(map: Record<string, RawInfo>): Info[] {
    const infos = Object.entries(map).map(([key, raw]) => this.#readInfo(key, raw));
    return sortByKey(infos);
  }

  #readInfo(key: string, raw: RawInfo): Info {
    const fields: InfoFields = {
      key,
      // A copy, since the decoded bytes are a view that keeps the whole message alive, and a value may be stored for hours.
      value: { bytes: new Uint8Array(raw.value?.raw_bytes ?? []), time: stampFrom(raw.value?.timestamp?.wall_time) },
      originStamp: stampFrom(raw.orig_stamp),
      ttlStamp: stampFrom(raw.ttl_stamp),
      nodeId: raw.node_id,
      hops: raw.hops,
      peerId: raw.peer_id,
    };
    return Info.of(fields, this.#dialect);
  }
}

type Written = "nodeId" | "stamps" | "delta" | "length";

interface RawAddress {
  readonly address_field: string;
}
interface RawInfo {
  readonly value: { readonly raw_bytes: Uint8Array; readonly timestamp: { readonly wall_time: Int64 } | null } | null;
  readonly orig_stamp: Int64;
  readonly ttl_stamp: Int64;
  readonly hops: number;
  readonly node_id: number;
  readonly peer_id: number;
}
interface RawRequest {
  readonly node_id: number;
  readonly addr: RawAddress | null;
  readonly high_water_stamps: Record<string, Int64>;
  readonly delta: Record<string, RawInfo>;
  readonly cluster_id: Uint8Array;
}
interface RawResponse {
  readonly node_id: number;
  readonly alternate_addr: RawAddress | null;
  readonly alternate_node_id: number;
  readonly high_water_stamps: Record<string, Int64>;
  readonly delta: Record<string, RawInfo>;
}

function writeStamps(writer: FieldWriter, field: number, stamps: Stamps): void {
  if (stamps.count > 0) writer.copy(stamps.encoded(field));
}

function writeAddress(writer: FieldWriter, field: number, address: string): void {
  const network = networkName(address);
  writer.message(field, fieldLength(network.length) + fieldLength(utf8Length(address)));
  writer.text(1, network);
  writer.text(2, address);
}

function readStamps(map: Record<string, Int64>): Stamps {
  const nodeIds = Object.keys(map).map(Number);
  // An object lists all keys in ascending order but the negative ones, which come last.
  if ((nodeIds.at(-1) ?? 0) < 0) nodeIds.sort((a, b) => a - b);
  return new StampList(nodeIds.map((nodeId) => [nodeId, stampFrom(map[nodeId])]));
}

/** Null for a message that omits it (option `identity`). */
function readIdentity({ addr, cluster_id }: RawRequest): Identity | null {
  if (addr === null && cluster_id.length === 0) return null;
  if (cluster_id.length !== 0 && cluster_id.length !== 16) {
    throw new WireError(`malformed cockroach.gossip.Request: cluster_id has ${cluster_id.length} bytes instead of 16`);
  }
  const clusterId = new Uint8Array(16);
  clusterId.set(cluster_id);
  return { address: addr?.address_field ?? "", clusterId };
}

/** A missing field counts as 0. */
function stampFrom(value: Int64 | undefined): Stamp {
  return value === undefined ? unset : stampOfHalves(value.high, value.low >>> 0);
}
