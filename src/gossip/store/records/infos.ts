// biome-ignore-all lint/style/noNonNullAssertion: indices are in range by construction, and this code runs for every event or message.

import { type Dialect, entryLengthOf, hopsLimit, Info, InfoRecord } from "../../info.ts";
import type { Stamp } from "../../stamp.ts";
import type { KeyTable } from "../key-table.ts";
import { type Arena, type CreateArena, type Handle, lineWords } from "./arena.ts";

type FactId = Handle<"fact">;

/** An info as an integer: the handle of its fact, plus up to 15 hops. */
export type InfoId = number & { readonly kind: "info" };

export const noInfo = 0 as InfoId;

const hopsMask = 15;

const originStampAt = 0;
const timeAt = 2;
const ttlStampAt = 4;
const keyAt = 6;
const originAt = 7;
const hopsAt = 8;
const lengthAt = 9;
const keyLengthAt = 10;
const referencesAt = 11;

/**
 * The infos in stores and messages. All copies of a published value share one record, its fact:
 *
 *     | offset | type  | meaning                                           | unit  |
 *     | 0      | stamp | origin stamp                                      | ns    |
 *     | 2      | stamp | time of the value                                 | ns    |
 *     | 4      | stamp | expiry                                            | ns    |
 *     | 6      | i32   | index of the key                                  |       |
 *     | 7      | i32   | node id of the origin                             |       |
 *     | 8      | u32   | hops, to which those in the `InfoId` are added    |       |
 *     | 9      | i32   | encoded length without hops and peer id           | bytes |
 *     | 10     | i32   | length of the key                                 | bytes |
 *     | 11     | i32   | references: how many stores and messages hold it  |       |
 *
 * Key and value are in a side table. An info that has come further than its id can count, or to a node of another
 * dialect, gets a new fact.
 *
 * Rules: S2, S5, A.4.
 */
export class Infos {
  readonly #facts: Arena<FactId>;
  readonly #keys: KeyTable;
  readonly #records: (InfoRecord | null)[] = [null];

  constructor(createArena: CreateArena, keys: KeyTable) {
    this.#keys = keys;
    this.#facts = createArena();
  }

  /** How many facts are held. */
  get size(): number {
    return this.#facts.size;
  }

  /** A new info, which the caller has to release. */
  create(given: InfoRecord, hops: number): InfoId {
    const key = this.#keys.retain(given.key);
    const record = key === given.key ? given : new InfoRecord(key, given, given.dialect);
    const facts = this.#facts;
    const fact = facts.allocate(lineWords);
    facts.setStamp(fact, originStampAt, record.originStamp);
    facts.setStamp(fact, timeAt, record.time);
    facts.setStamp(fact, ttlStampAt, record.ttlStamp);
    facts.setInt(fact, keyAt, record.key.index);
    facts.setInt(fact, originAt, record.nodeId);
    facts.setInt(fact, hopsAt, hops);
    facts.setInt(fact, lengthAt, record.length);
    facts.setInt(fact, keyLengthAt, record.key.length);
    facts.setInt(fact, referencesAt, 1);
    this.#records[facts.indexOf(fact)] = record;
    return fact as number as InfoId;
  }

  /**
   * A copy of the info with one more hop (S5), at a node that will send it on in this dialect. The caller has to
   * release it.
   */
  relayed(info: InfoId, dialect: Dialect): InfoId {
    const hops = this.hopsOf(info);
    const record = this.recordOf(info);
    const isForeign = record.dialect !== dialect;
    if (isForeign || (info & hopsMask) === hopsMask || hops === hopsLimit) {
      const own = isForeign ? new InfoRecord(record.key, record, dialect) : record;
      return this.create(own, Math.min(hops + 1, hopsLimit));
    }
    this.retain(info);
    return (info + 1) as InfoId;
  }

  retain(info: InfoId): void {
    const fact = factOf(info);
    this.#facts.setInt(fact, referencesAt, this.#facts.int(fact, referencesAt) + 1);
  }

  release(info: InfoId): void {
    const fact = factOf(info);
    const references = this.#facts.int(fact, referencesAt) - 1;
    if (references > 0) this.#facts.setInt(fact, referencesAt, references);
    else this.#free(fact);
  }

  #free(fact: FactId): void {
    this.#keys.release(this.#facts.int(fact, keyAt));
    this.#records[this.#facts.indexOf(fact)] = null;
    this.#facts.free(fact, lineWords);
  }

  originStampOf(info: InfoId): Stamp {
    return this.#facts.stamp(factOf(info), originStampAt);
  }

  timeOf(info: InfoId): Stamp {
    return this.#facts.stamp(factOf(info), timeAt);
  }

  ttlStampOf(info: InfoId): Stamp {
    return this.#facts.stamp(factOf(info), ttlStampAt);
  }

  /** The index of its key. */
  keyOf(info: InfoId): number {
    return this.#facts.int(factOf(info), keyAt);
  }

  originOf(info: InfoId): number {
    return this.#facts.int(factOf(info), originAt);
  }

  hopsOf(info: InfoId): number {
    return (this.#facts.int(factOf(info), hopsAt) >>> 0) + (info & hopsMask);
  }

  /** Bytes as an entry of a delta, from a node that got it from `peerId`. */
  entryLengthOf(info: InfoId, peerId: number): number {
    const facts = this.#facts;
    const fact = factOf(info);
    return entryLengthOf(facts.int(fact, keyLengthAt), facts.int(fact, lengthAt), this.hopsOf(info), peerId);
  }

  recordOf(info: InfoId): InfoRecord {
    return this.#records[this.#facts.indexOf(factOf(info))]!;
  }

  /** As an object, which stays valid after the info is released. */
  read(info: InfoId, peerId: number): Info {
    return new Info(this.recordOf(info), this.hopsOf(info), peerId);
  }
}

function factOf(info: InfoId): FactId {
  return (info & ~hopsMask) as FactId;
}

/** Whether both are copies of one fact. The one with fewer hops then has the lower id. */
export function shareFact(a: InfoId, b: InfoId): boolean {
  return (a ^ b) <= hopsMask;
}

/** Whether a peer's copy of an info, after one more hop, still has fewer hops than this node's copy. */
export function isShorterWay(ofPeer: InfoId, own: InfoId): boolean {
  return ofPeer + 1 < own;
}
