import { type Stamp, stampEntryLength } from "../stamp.ts";
import type { HighWater } from "../store/high-water.ts";
import { encodeStamps } from "./encoded-stamps.ts";

export type StampEntries = readonly (readonly [nodeId: number, stamp: Stamp])[];

/**
 * High-water stamps as a message carries them; their length is exact.
 *
 * Rules: A.1, A.4, S8.
 */
export interface Stamps {
  readonly count: number;
  /** Encoded bytes of all entries. */
  readonly length: number;
  /**
   * The stamps that have changed since the previous message of the stream, in no particular order; all of them if that
   * is unknown.
   */
  readonly changes: StampEntries;
  /** Ascending by node id. */
  entries(): StampEntries;
  /** All entries as fields with this number. To be read at once, since later stamps may be written over them. */
  encoded(field: number): Uint8Array;
}

/** Some stamps, by themselves. */
export class StampList implements Stamps {
  readonly count: number;
  readonly length: number;
  readonly changes: StampEntries;

  /** `entries` are ascending by node id. */
  constructor(entries: StampEntries) {
    this.changes = entries;
    this.count = entries.length;
    let length = 0;
    for (const [nodeId, stamp] of entries) length += stampEntryLength(nodeId, stamp);
    this.length = length;
  }

  entries(): StampEntries {
    return this.changes;
  }

  encoded(field: number): Uint8Array {
    return encodeStamps(field, this.changes, this.length);
  }
}

export const noStamps: Stamps = new StampList([]);

/** All stamps of a sender. It holds those that have changed; the others can be read until the sender's next change. */
export class FullStamps implements Stamps {
  readonly count: number;
  readonly length: number;
  readonly changes: StampEntries;
  readonly #source: HighWater;
  readonly #version: number;

  constructor(changes: StampEntries, source: HighWater) {
    this.count = source.count;
    this.length = source.length;
    this.changes = changes;
    this.#source = source;
    this.#version = source.version;
  }

  entries(): StampEntries {
    return this.#source.entries(this.#version);
  }

  encoded(field: number): Uint8Array {
    return this.#source.encoded(field, this.#version);
  }
}
