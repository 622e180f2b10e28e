import type { Dialect, Info, InfoRecord } from "../info.ts";
import { stampLength, unset } from "../stamp.ts";
import { KeyTable } from "../store/key-table.ts";
import type { MessageId } from "../store/records/message-records.ts";
import { Records } from "../store/records/records.ts";
import { Decoder } from "./decoder.ts";
import { FieldWriter } from "./field-writer.ts";
import type { Stamps } from "./message-stamps.ts";
import {
  copyMessage,
  type GossipMessage,
  networkName,
  type Request,
  type RequestKind,
  type Response,
  type ResponseKind,
} from "./messages.ts";
import { fieldLength, utf8Length, varintLength } from "./varint.ts";

/**
 * Encodes and decodes the messages of a stream: which fields are written, and in which order (A.1). The lengths of all
 * parts are known (A.4), so they are written straight into their places, several times as fast as by protobufjs.
 * Decoding accepts everything that protobuf allows (fields in any order, unknown fields, the last of several) and
 * throws a WireError for anything else. A decoded message can be encoded again, in as many bytes as its `length` says.
 *
 * Rules: A.1 to A.4.
 */
export class Codec {
  readonly #keys: KeyTable;
  readonly #decoder: Decoder;
  /** Holds a message while it is copied. */
  #scratch: Records | null = null;

  /**
   * `dialect`: that of the infos that it decodes; an info is encoded in its own. `keys`: the table of the keys in
   * messages that it returns as objects.
   */
  constructor(dialect: Dialect, keys = new KeyTable()) {
    this.#keys = keys;
    this.#decoder = new Decoder(dialect);
  }

  /** `into`: where to write it, of the same length as the message. */
  encodeRequest(
    request: Pick<Request, Written | "identity">,
    into: Uint8Array = new Uint8Array(request.length),
  ): Uint8Array {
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
  encodeResponse(
    response: Pick<Response, Written | "alternate">,
    into: Uint8Array = new Uint8Array(response.length),
  ): Uint8Array {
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
   * Reads a message into a new record, which the caller has to release. `kind` is what the sender calls the message; it
   * is not encoded.
   *
   * @throws WireError if the bytes are no message of that kind
   * @internal
   */
  decodeInto(records: Records, bytes: Uint8Array, kind: RequestKind | ResponseKind): MessageId {
    return this.#decoder.message(bytes, kind, records);
  }

  /**
   * The message as an object. `kind` is what the sender calls it; it is not encoded.
   *
   * @throws WireError if the bytes are no Request
   */
  decodeRequest(bytes: Uint8Array, kind: RequestKind): Request {
    return this.#decodeCopy(bytes, kind) as Request;
  }

  /** @throws WireError if the bytes are no Response */
  decodeResponse(bytes: Uint8Array, kind: ResponseKind): Response {
    return this.#decodeCopy(bytes, kind) as Response;
  }

  #decodeCopy(bytes: Uint8Array, kind: RequestKind | ResponseKind): GossipMessage {
    this.#scratch ??= new Records({ keys: this.#keys });
    const record = this.decodeInto(this.#scratch, bytes, kind);
    const message = copyMessage(this.#scratch.view(record, null));
    this.#scratch.messages.release(record);
    return message;
  }

  #writeDelta(writer: FieldWriter, field: number, delta: readonly Info[]): void {
    for (const info of delta) {
      const { record, hops, peerId, length } = info;
      const { key } = record;
      writer.message(field, fieldLength(key.length) + fieldLength(length));
      writer.text(1, key.text, key.length);
      writer.message(2, length);
      record.encoded ??= this.#encodeRecord(record);
      writer.copy(record.encoded);
      writer.integer(4, hops);
      writer.integer(5, record.nodeId);
      writer.integer(6, peerId);
    }
  }

  /** The fields before `hops`. The v1 dialect always writes the bytes of a value, and both fields of its timestamp. */
  #encodeRecord({ value, originStamp, ttlStamp, nodeId, length, dialect }: InfoRecord): Uint8Array {
    const writer = new FieldWriter(new Uint8Array(length - (nodeId === 0 ? 0 : 1 + varintLength(nodeId))));
    const { bytes, time } = value;
    const isComplete = dialect === "v1";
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
}

type Written = "nodeId" | "stamps" | "delta" | "length";

function writeStamps(writer: FieldWriter, field: number, stamps: Stamps): void {
  if (stamps.count > 0) writer.copy(stamps.encoded(field));
}

function writeAddress(writer: FieldWriter, field: number, address: string): void {
  const network = networkName(address);
  writer.message(field, fieldLength(network.length) + fieldLength(utf8Length(address)));
  writer.text(1, network);
  writer.text(2, address);
}
