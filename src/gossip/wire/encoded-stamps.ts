import { type Stamp, stampEntryLength, stampLength } from "../stamp.ts";
import { IdMap } from "../store/id-map.ts";
import { FieldWriter } from "./field-writer.ts";
import { varintLength } from "./varint.ts";

type Entries = readonly (readonly [nodeId: number, stamp: Stamp])[];

/**
 * High-water stamps as fields of a message, one for each node, which take `length` bytes. Key and value are written
 * even when they are 0 (A.1).
 */
export function encodeStamps(field: number, entries: Entries, length: number): Uint8Array {
  const writer = new FieldWriter(new Uint8Array(length));
  for (const [nodeId, stamp] of entries) {
    writer.message(field, 1 + varintLength(nodeId) + 1 + stampLength(stamp));
    writer.present(1, nodeId);
    writer.stamp(2, stamp);
  }
  return writer.finish();
}

/**
 * All stamps of a node, encoded. Most of its messages carry them, and few have changed since the message before: so a
 * stamp is written over the one that it replaces.
 *
 * Rules: A.1, S8.
 */
export class EncodedStamps {
  readonly field: number;
  readonly bytes: Uint8Array;
  readonly #writer: FieldWriter;
  /** By node id: where its stamp ends. */
  readonly #ends = new IdMap<number>();

  /** `entries` are ascending by node id. */
  constructor(field: number, entries: Entries, length: number) {
    this.field = field;
    this.bytes = encodeStamps(field, entries, length);
    this.#writer = new FieldWriter(this.bytes);
    let end = 0;
    for (const [nodeId, stamp] of entries) {
      end += stampEntryLength(nodeId, stamp);
      this.#ends.set(nodeId, end);
    }
  }

  /** The node has a stamp of the same length. */
  replace(nodeId: number, stamp: Stamp): void {
    const end = this.#ends.get(nodeId);
    if (end === undefined) throw new Error(`node ${nodeId} has no stamp yet`);
    this.#writer.moveTo(end - 1 - stampLength(stamp));
    this.#writer.stamp(2, stamp);
  }
}
