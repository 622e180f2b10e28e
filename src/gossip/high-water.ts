// biome-ignore-all lint/style/noNonNullAssertion: indices are in range by construction, and this code runs for every event or message.
import { EncodedStamps, encodeStamps } from "./encoded-stamps.ts";
import { ChangeLog, type LogReader } from "./log.ts";
import { type Stamp, stampEntryLength, stampLength, unset } from "./stamp.ts";
import { StampMap } from "./stamp-map.ts";

/** An origin with the stamp of one of its infos. */
export interface Stamped {
  readonly nodeId: number;
  readonly originStamp: Stamp;
}

/**
 * A node's own high-water stamps: for each origin, the highest stamp of an info that the node has stored (S4.4, S8). They never decrease.
 *
 * Nearly every message carries all of them, and nearly all are the same as in the message before. So each change is also appended to a log, of which each stream
 * has a reader, and a message holds only the changes since the one before: the receiver has the others already.
 *
 * Rules: S4.4, S8, V4.4, V4.6.
 */
export class HighWater {
  readonly changes = new ChangeLog<Stamped>();
  readonly #stamps = new StampMap();
  #length = 0;
  /** Counts the changes. */
  #version = 0;
  /** By the number of the field: all stamps as messages carry them, from the first time that one is encoded. */
  #encoded: EncodedStamps[] | null = null;
  // Streams that are woken together ask for the same, so answers are kept until the next change: the one for readers that were up to date, and the last other one.
  #unchanged: StampUpdate | null = null;
  #changed: StampUpdate | null = null;
  #changedUnread = 0;

  get(nodeId: number): Stamp {
    return this.#stamps.get(nodeId);
  }

  /** Raises the stamp of the origin, unless it is as high already. */
  ratchet(stamped: Stamped): void {
    const { nodeId, originStamp } = stamped;
    const old = this.#stamps.get(nodeId);
    if (!this.#stamps.ratchet(nodeId, originStamp)) return;
    const longer = old === unset ? stampEntryLength(nodeId, originStamp) : stampLength(originStamp) - stampLength(old);
    this.#length += longer;
    if (longer !== 0) this.#encoded = null;
    if (this.#encoded !== null) for (const stamps of this.#encoded) stamps.replace(nodeId, originStamp);
    this.changes.append(stamped);
    this.#version++;
    this.#unchanged = null;
    this.#changed = null;
  }

  /** A copy of all stamps, for the first message of a stream. */
  all(): Stamps {
    return new StampCopy(this.#stamps.copy(), this.#length);
  }

  /** The stamps for a later message of the stream that has this reader of `changes`: all of them if `isFull`, otherwise those that have changed. */
  next(reader: LogReader, isFull: boolean): StampUpdate {
    const unread = this.changes.catchUp(reader);
    if (unread === 0) {
      if (this.#unchanged?.isFull !== isFull) this.#unchanged = this.#update(0, isFull);
      return this.#unchanged;
    }
    if (unread !== this.#changedUnread || this.#changed?.isFull !== isFull) {
      this.#changed = this.#update(unread, isFull);
      this.#changedUnread = unread;
    }
    return this.#changed;
  }

  #update(unread: number, isFull: boolean): StampUpdate {
    let count = 0;
    let length = 0;
    for (let back = unread; back > 0; back--) {
      const { nodeId, originStamp } = this.changes.recent(back);
      if (originStamp !== this.#stamps.get(nodeId)) continue;
      collected[2 * count] = nodeId;
      collected[2 * count + 1] = originStamp;
      count++;
      length += stampEntryLength(nodeId, originStamp);
    }
    const pairs = count === 0 ? noPairs : collected.slice(0, 2 * count);
    const version = this.#version;
    return isFull
      ? new StampUpdate(pairs, { source: this, version, count: this.#stamps.size, length: this.#length })
      : new StampUpdate(pairs, { source: null, version, count, length });
  }

  /** All stamps, ascending by node id. Throws if they have changed since `version`. */
  entries(version = this.#version): [number, Stamp][] {
    this.#mustBeCurrent(version);
    return this.#stamps.entries();
  }

  /** The same as fields of a message; the next change writes over them. */
  encoded(field: number, version = this.#version): Uint8Array {
    this.#mustBeCurrent(version);
    this.#encoded ??= [];
    let encoded = this.#encoded.find((stamps) => stamps.field === field);
    if (encoded === undefined) {
      encoded = new EncodedStamps(field, this.#stamps.entries(), this.#length);
      this.#encoded.push(encoded);
    }
    return encoded.bytes;
  }

  #mustBeCurrent(version: number): void {
    if (version !== this.#version) throw new Error("the stamps of a message must be read before the next change");
  }
}

/** Collects pairs before they are copied in their final number. It starts with a stamp, so that V8 makes all copies arrays of doubles. */
const collected: Stamp[] = [unset];
const noPairs = collected.slice(0, 0);

/** High-water stamps as a message carries them (A.1); their length is exact (A.4). */
export interface Stamps {
  readonly count: number;
  /** How many have changed since the previous message of the stream; all of them if that is unknown. */
  readonly changed: number;
  /** Encoded bytes of all entries. */
  readonly length: number;
  /** Ascending by node id. */
  entries(): readonly (readonly [number, Stamp])[];
  /** All entries as fields with this number. To be read at once, since later stamps may be written over them. */
  encoded(field: number): Uint8Array;
  /** Raises the stamps of `target` to these. Those of all earlier messages of the stream must have been merged into it. */
  mergeInto(target: StampMap): void;
}

/** Some stamps, by themselves. */
export class StampList implements Stamps {
  readonly count: number;
  readonly changed: number;
  readonly length: number;
  readonly #entries: readonly (readonly [number, Stamp])[];

  constructor(entries: readonly (readonly [number, Stamp])[]) {
    this.#entries = entries;
    this.count = entries.length;
    this.changed = entries.length;
    let length = 0;
    for (const [nodeId, stamp] of entries) length += stampEntryLength(nodeId, stamp);
    this.length = length;
  }

  entries(): readonly (readonly [number, Stamp])[] {
    return this.#entries;
  }

  encoded(field: number): Uint8Array {
    return encodeStamps(field, this.#entries, this.length);
  }

  mergeInto(target: StampMap): void {
    for (const [nodeId, stamp] of this.#entries) target.ratchet(nodeId, stamp);
  }
}

export const noStamps: Stamps = new StampList([]);

/** All stamps of a node, as its first message on a stream carries them. */
class StampCopy implements Stamps {
  readonly count: number;
  readonly changed: number;
  readonly length: number;
  readonly #stamps: StampMap;

  constructor(stamps: StampMap, length: number) {
    this.#stamps = stamps;
    this.count = stamps.size;
    this.changed = stamps.size;
    this.length = length;
  }

  entries(): [number, Stamp][] {
    return this.#stamps.entries();
  }

  encoded(field: number): Uint8Array {
    return encodeStamps(field, this.entries(), this.length);
  }

  mergeInto(target: StampMap): void {
    target.ratchetAll(this.#stamps);
  }
}

/** The stamps of a later message. It holds only those that have changed; a full update reads the others from the sender's `HighWater`. */
export class StampUpdate implements Stamps {
  readonly count: number;
  readonly changed: number;
  readonly length: number;
  /** Node ids and their stamps in turn. */
  readonly #pairs: readonly Stamp[];
  readonly #source: HighWater | null;
  readonly #version: number;
  /** The encoded changes, by field number: several messages carry the same. */
  #encoded: Uint8Array[] | null = null;

  constructor(
    pairs: readonly Stamp[],
    sent: { source: HighWater | null; version: number; count: number; length: number },
  ) {
    this.count = sent.count;
    this.changed = pairs.length >> 1;
    this.length = sent.length;
    this.#pairs = pairs;
    this.#source = sent.source;
    this.#version = sent.version;
  }

  /** Whether it stands for all stamps of the sender. */
  get isFull(): boolean {
    return this.#source !== null;
  }

  /** Those that have changed since the message before, in no order. */
  changes(): [number, Stamp][] {
    const pairs = this.#pairs;
    const changes: [number, Stamp][] = [];
    for (let at = 0; at < pairs.length; at += 2) changes.push([Number(pairs[at]) | 0, pairs[at + 1]!]);
    return changes;
  }

  entries(): [number, Stamp][] {
    return this.#source?.entries(this.#version) ?? this.changes().sort((a, b) => a[0] - b[0]);
  }

  encoded(field: number): Uint8Array {
    if (this.#source !== null) return this.#source.encoded(field, this.#version);
    this.#encoded ??= [];
    this.#encoded[field] ??= encodeStamps(field, this.entries(), this.length);
    return this.#encoded[field];
  }

  mergeInto(target: StampMap): void {
    const pairs = this.#pairs;
    for (let at = 0; at < 2 * this.changed; at += 2) target.ratchet(Number(pairs[at]) | 0, pairs[at + 1]!);
  }
}
