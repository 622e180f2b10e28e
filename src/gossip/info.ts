// biome-ignore-all lint/style/noNonNullAssertion: indices are in range by construction, and this code runs for every event or message.
import { compareKeys, type Key, keyOf, rankKeys, unranked } from "./keys.ts";
import { later, never, type Stamp, stampLength, unset } from "./stamp.ts";
import { fieldLength, varintLength } from "./varint.ts";

/**
 * A value as its origin published it.
 *
 * Rules: A.4, S2.
 */
export interface Value {
  /** Header and data (A.2), never changed after publication. */
  readonly bytes: Uint8Array;
  /** When it was made; decides which of two infos of a key is newer (S4). */
  readonly time: Stamp;
}

/** Wire dialect: v1 always writes both fields of a timestamp (A.1). */
export type Dialect = "v1" | "v2";

export interface InfoRecordFields {
  readonly key: string;
  readonly value: Value;
  /** When the origin stored it: decides whether a peer has it already (S2). `unset` until then. */
  readonly originStamp: Stamp;
  readonly ttlStamp: Stamp;
  /** Node id of the origin. */
  readonly nodeId: number;
}

export interface InfoFields extends InfoRecordFields {
  readonly hops: number;
  /** Node id of the peer it came from; 0 at the origin. */
  readonly peerId: number;
}

/** What all relays of an info share: one object for all nodes of the process. */
export class InfoRecord {
  readonly key: Key;
  readonly value: Value;
  /** That of the value. */
  readonly time: Stamp;
  readonly originStamp: Stamp;
  readonly ttlStamp: Stamp;
  readonly nodeId: number;
  /** Bytes of the encoded Info without hops and peer id. */
  readonly length: number;
  /** The encoded fields up to `hops`, kept by the codec once it has written them: an info travels over many connections. */
  encoded: Uint8Array | null = null;

  constructor(fields: InfoRecordFields, dialect: Dialect) {
    this.key = keyOf(fields.key);
    this.value = fields.value;
    this.time = fields.value.time;
    this.originStamp = fields.originStamp;
    this.ttlStamp = fields.ttlStamp;
    this.nodeId = fields.nodeId;
    this.length = fixedLength(fields, dialect);
  }
}

/** An info as one node holds it (A.1). Immutable; knows its encoded length (A.4). */
export class Info implements InfoFields {
  readonly record: InfoRecord;
  // Repeated from the record, since each info of each message is asked for them.
  readonly keyIndex: number;
  readonly originStamp: Stamp;
  readonly nodeId: number;
  readonly hops: number;
  readonly peerId: number;
  /** Bytes as an entry of a delta: tag, length, key and info. */
  readonly entryLength: number;
  /** The last copy made of it: all nodes that took it from the same node share one. */
  #copy: Info | null = null;

  constructor(record: InfoRecord, hops: number, peerId: number) {
    this.record = record;
    this.keyIndex = record.key.index;
    this.originStamp = record.originStamp;
    this.nodeId = record.nodeId;
    this.hops = hops;
    this.peerId = peerId;
    this.entryLength = fieldLength(fieldLength(record.key.length) + fieldLength(this.length));
  }

  static of(fields: InfoFields, dialect: Dialect): Info {
    return new Info(new InfoRecord(fields, dialect), fields.hops, fields.peerId);
  }

  get key(): string {
    return this.record.key.text;
  }

  get value(): Value {
    return this.record.value;
  }

  get ttlStamp(): Stamp {
    return this.record.ttlStamp;
  }

  /** The copy that a node makes of an info that peer `peerId` sent (S5). */
  relayed(peerId: number): Info {
    let copy = this.#copy;
    if (copy === null || copy.peerId !== peerId) {
      copy = new Info(this.record, this.hops < maxHops ? this.hops + 1 : maxHops, peerId);
      this.#copy = copy;
    }
    return copy;
  }

  /** Bytes of the encoded Info. */
  get length(): number {
    return this.record.length + optional(this.hops) + optional(this.peerId);
  }

  /** S2. */
  isExpired(now: Stamp): boolean {
    return this.record.ttlStamp <= now;
  }
}

export const noInfos: readonly Info[] = [];

/** The largest uint32 (A.1). */
const maxHops = 0xffffffff;

/** The order of infos in a delta: that of their keys' bytes. */
export function byKey(a: Info, b: Info): number {
  return compareKeys(a.record.key, b.record.key);
}

/** Puts infos in the order of a delta, in place. */
export function sortByKey(infos: Info[]): Info[] {
  rankKeys();
  if (infos.length <= fewInfos) return sortFew(infos);
  const ranks = new Float64Array(infos.length);
  for (let at = 0; at < infos.length; at++) {
    const { rank } = infos[at]!.record.key;
    if (rank === unranked) return infos.sort(byKey);
    // Rank and place in one number: numbers are sorted several times as fast as objects with a function.
    ranks[at] = rank * places + at;
  }
  ranks.sort();
  const unsorted = infos.slice();
  for (let at = 0; at < infos.length; at++) infos[at] = unsorted[ranks[at]! % places]!;
  return infos;
}

/** More than there are infos in any message. */
const places = 0x1000000;

/** Up to this length insertion sort is faster than the engine's sort, which copies the elements twice. */
const fewInfos = 16;

function sortFew(infos: Info[]): Info[] {
  for (let next = 1; next < infos.length; next++) {
    const info = infos[next]!;
    let at = next;
    for (; at > 0 && byKey(infos[at - 1]!, info) > 0; at--) infos[at] = infos[at - 1]!;
    infos[at] = info;
  }
  return infos;
}

/** Bytes of an integer field that is omitted when it is 0. */
function optional(value: number): number {
  return value === 0 ? 0 : 1 + varintLength(value);
}

function fixedLength({ value, originStamp, ttlStamp, nodeId }: InfoRecordFields, dialect: Dialect): number {
  // The v1 dialect writes a missing wall time too, as 0.
  const wall = value.time !== unset || dialect === "v1" ? 1 + stampLength(value.time) : 0;
  const logical = dialect === "v1" ? 2 : 0;
  const bytes = value.bytes.length > 0 || dialect === "v1" ? fieldLength(value.bytes.length) : 0;
  return fieldLength(bytes + fieldLength(wall + logical)) + stamp(originStamp) + stamp(ttlStamp) + optional(nodeId);
}

function stamp(value: Stamp): number {
  return value === unset ? 0 : 1 + stampLength(value);
}

/** When an info with this time to live (in nanoseconds) expires; `never` for 0 and for what ends beyond int64 (S1). */
export function ttlStampOf(now: Stamp, ttl: number): Stamp {
  return ttl === 0 ? never : later(now, ttl);
}
