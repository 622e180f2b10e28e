// biome-ignore-all lint/style/noNonNullAssertion: indices are in range by construction, and this code runs for every event or message.

import { type Dialect, Info } from "../info.ts";
import { type Stamp, stampEntryLength, unset } from "../stamp.ts";
import type { KeyTable } from "../store/key-table.ts";
import type { MessageId } from "../store/records/message-records.ts";
import type { Records } from "../store/records/records.ts";
import { FieldReader } from "./field-reader.ts";
import {
  type Alternate,
  envelopeLength,
  type Identity,
  identityLength,
  isRequestKind,
  type RequestKind,
  type ResponseKind,
  serverIdentityLength,
} from "./messages.ts";
import { malformed } from "./proto.ts";
import { compareUtf8, integerTag, lengthTag } from "./varint.ts";

/** What a message has besides its two maps. */
interface Envelope {
  readonly nodeId: number;
  readonly identity: Identity | null;
  readonly alternate: Alternate | null;
}

/**
 * Reads the messages of a stream into records. It accepts everything that protobuf allows: fields in any order, unknown
 * fields, the last of several, and a nested message in several parts.
 *
 * Rules: A.1, A.4.
 */
export class Decoder {
  readonly #dialect: Dialect;
  /** By node id. */
  readonly #stamps = new SortedEntries<number, Stamp>((a, b) => a - b);
  /** By key. A new one for each message, so that old values are not kept alive. */
  #delta = new SortedEntries<string, Info>(compareUtf8);

  constructor(dialect: Dialect) {
    this.#dialect = dialect;
  }

  /**
   * A new record, which the caller has to release. Its length is that of the message encoded again.
   *
   * @throws WireError if the bytes are no such message
   */
  message(bytes: Uint8Array, kind: RequestKind | ResponseKind, records: Records): MessageId {
    const reader = new FieldReader(bytes);
    const isRequest = isRequestKind(kind);
    this.#stamps.clear();
    this.#delta = new SortedEntries(compareUtf8);
    let envelope: Envelope;
    try {
      envelope = isRequest ? this.#readRequest(reader, records.keys) : this.#readResponse(reader, records.keys);
    } catch (cause) {
      throw malformed(isRequest ? "cockroach.gossip.Request" : "cockroach.gossip.Response", cause);
    }
    return this.#record(kind, envelope, records);
  }

  #readRequest(reader: FieldReader, keys: KeyTable): Envelope {
    let nodeId = 0;
    let address: string | null = null;
    let clusterId = noBytes;
    while (reader.hasMore) {
      const tag = reader.tag();
      if (tag === lengthTag(3)) this.#readStamp(reader);
      else if (tag === lengthTag(4)) this.#readEntry(reader, keys);
      else if (tag === integerTag(1)) nodeId = reader.int32();
      else if (tag === lengthTag(2)) address = readAddress(reader, address);
      else if (tag === lengthTag(5)) clusterId = reader.bytes();
      else reader.skipField(tag);
    }
    return { nodeId, identity: identityOf(address, clusterId), alternate: null };
  }

  #readResponse(reader: FieldReader, keys: KeyTable): Envelope {
    let nodeId = 0;
    let address: string | null = null;
    let alternateId = 0;
    while (reader.hasMore) {
      const tag = reader.tag();
      if (tag === lengthTag(6)) this.#readStamp(reader);
      else if (tag === lengthTag(5)) this.#readEntry(reader, keys);
      else if (tag === integerTag(1)) nodeId = reader.int32();
      // Nobody uses the server's own address, but it has to be well-formed.
      else if (tag === lengthTag(2)) readAddress(reader, null);
      else if (tag === lengthTag(3)) address = readAddress(reader, address);
      else if (tag === integerTag(4)) alternateId = reader.int32();
      else reader.skipField(tag);
    }
    return { nodeId, identity: null, alternate: address === null ? null : { address, nodeId: alternateId } };
  }

  #readStamp(reader: FieldReader): void {
    const outer = reader.enter();
    let nodeId = 0;
    let stamp: Stamp = unset;
    while (reader.hasMore) {
      const tag = reader.tag();
      if (tag === integerTag(1)) nodeId = reader.int32();
      else if (tag === integerTag(2)) stamp = reader.stamp();
      else reader.skipField(tag);
    }
    reader.leave(outer);
    this.#stamps.set(nodeId, stamp);
  }

  /** An entry of the delta. */
  #readEntry(reader: FieldReader, keys: KeyTable): void {
    const outer = reader.enter();
    const fields = emptyInfo();
    while (reader.hasMore) {
      const tag = reader.tag();
      if (tag === lengthTag(1)) fields.key = reader.stringVerify();
      else if (tag === lengthTag(2)) readNested(reader, readInfo, fields);
      else reader.skipField(tag);
    }
    reader.leave(outer);
    this.#delta.set(fields.key, Info.of(fields, this.#dialect, keys.find(fields.key)));
  }

  #record(kind: RequestKind | ResponseKind, envelope: Envelope, { messages, infos }: Records): MessageId {
    const { nodeId, identity, alternate } = envelope;
    const delta = this.#delta.sorted();
    const stamps = this.#stamps.sorted();
    const message = messages.create(kind, nodeId, delta.count, stamps.count);
    let ofInfos = 0;
    for (let place = 0; place < delta.count; place++) {
      const { record, hops, peerId } = delta.values[place]!;
      ofInfos += messages.setInfo(message, place, infos.create(record, hops), peerId);
    }
    let ofStamps = 0;
    for (let place = 0; place < stamps.count; place++) {
      messages.setChange(message, place, stamps.keys[place]!, stamps.values[place]!);
      ofStamps += stampEntryLength(stamps.keys[place]!, stamps.values[place]!);
    }
    messages.setStampSizes(message, stamps.count, ofStamps);
    const ofIdentity = isRequestKind(kind) ? identityLength(identity) : serverIdentityLength;
    messages.setLengths(message, ofInfos + ofStamps + ofIdentity + envelopeLength(nodeId, alternate), ofInfos);
    if (identity !== null || alternate !== null) messages.setAddresses(message, envelope);
    return message;
  }
}

/**
 * The entries of a protobuf map, sorted by key. The last entry for a key wins. Entries that arrive in order need no
 * sorting.
 */
class SortedEntries<Name, Value> {
  count = 0;
  readonly keys: Name[] = [];
  readonly values: Value[] = [];
  readonly #compare: (a: Name, b: Name) => number;
  #outOfOrder: Map<Name, Value> | null = null;

  constructor(compare: (a: Name, b: Name) => number) {
    this.#compare = compare;
  }

  clear(): void {
    this.count = 0;
    this.#outOfOrder = null;
  }

  set(key: Name, value: Value): void {
    if (this.count > 0 && this.#compare(this.keys[this.count - 1]!, key) >= 0) {
      this.#outOfOrder ??= new Map();
      this.#outOfOrder.set(key, value);
      return;
    }
    this.keys[this.count] = key;
    this.values[this.count++] = value;
  }

  /** Makes the first `count` keys and values those of all entries, in order. */
  sorted(): this {
    if (this.#outOfOrder === null) return this;
    const inOrder = this.keys.slice(0, this.count).map((key, at) => [key, this.values[at]!] as const);
    const entries = [...new Map([...inOrder, ...this.#outOfOrder])].sort((a, b) => this.#compare(a[0], b[0]));
    this.clear();
    for (const [key, value] of entries) this.set(key, value);
    return this;
  }
}

const noBytes: Uint8Array = new Uint8Array(0);

/** A missing field counts as 0. */
function emptyInfo() {
  const value = { bytes: noBytes, time: unset as Stamp };
  return { key: "", value, originStamp: unset as Stamp, ttlStamp: unset as Stamp, hops: 0, nodeId: 0, peerId: 0 };
}

type InfoDraft = ReturnType<typeof emptyInfo>;

function readNested(reader: FieldReader, read: (reader: FieldReader, into: InfoDraft) => void, into: InfoDraft): void {
  const outer = reader.enter();
  read(reader, into);
  reader.leave(outer);
}

function readInfo(reader: FieldReader, into: InfoDraft): void {
  while (reader.hasMore) {
    const tag = reader.tag();
    if (tag === lengthTag(1)) readNested(reader, readValue, into);
    else if (tag === integerTag(2)) into.originStamp = reader.stamp();
    else if (tag === integerTag(3)) into.ttlStamp = reader.stamp();
    else if (tag === integerTag(4)) into.hops = reader.uint32();
    else if (tag === integerTag(5)) into.nodeId = reader.int32();
    else if (tag === integerTag(6)) into.peerId = reader.int32();
    else reader.skipField(tag);
  }
}

function readValue(reader: FieldReader, into: InfoDraft): void {
  while (reader.hasMore) {
    const tag = reader.tag();
    // A copy, since a view would keep the whole message alive, and a value may be stored for hours.
    if (tag === lengthTag(1)) into.value.bytes = new Uint8Array(reader.bytes());
    else if (tag === lengthTag(2)) readNested(reader, readTimestamp, into);
    else reader.skipField(tag);
  }
}

function readTimestamp(reader: FieldReader, into: InfoDraft): void {
  while (reader.hasMore) {
    const tag = reader.tag();
    if (tag === integerTag(1)) into.value.time = reader.stamp();
    else if (tag === integerTag(2)) reader.int32();
    else reader.skipField(tag);
  }
}

/** `before`: from an earlier part of the same field. */
function readAddress(reader: FieldReader, before: string | null): string {
  const outer = reader.enter();
  let address = before ?? "";
  while (reader.hasMore) {
    const tag = reader.tag();
    if (tag === lengthTag(2)) address = reader.string();
    else reader.skipField(tag);
  }
  reader.leave(outer);
  return address;
}

/** Null for a message that omits it (option `identity`). */
function identityOf(address: string | null, id: Uint8Array): Identity | null {
  if (address === null && id.length === 0) return null;
  if (id.length !== 0 && id.length !== 16) throw new Error(`cluster_id has ${id.length} bytes instead of 16`);
  const clusterId = new Uint8Array(16);
  clusterId.set(id);
  return { address: address ?? "", clusterId };
}
