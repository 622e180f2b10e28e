import { type Stamp, stampEntryLength, stampLength, unset } from "../stamp.ts";
import { EncodedStamps } from "../wire/encoded-stamps.ts";
import { beforeAll, ChangeLog } from "./log.ts";
import { IntList } from "./records/int-list.ts";
import { type StampMapId, StampMaps } from "./records/stamp-maps.ts";

const changed = new IntList();

/**
 * A node's own high-water stamps: for each origin, the highest stamp of an info that the node has stored (S4.4, S8).
 * They never decrease.
 *
 * Nearly every message carries all of them, and nearly all are the same as in the message before. So changes are
 * numbered and logged, and the record of a message holds only those since the one before: the receiver has the others
 * already.
 *
 * Rules: S4.4, S8, V4.4, V4.6.
 */
export class HighWater {
  /** Encoded bytes of all stamps. */
  length = 0;
  /** How many nodes have a stamp. */
  count = 0;
  readonly #maps: StampMaps;
  readonly #stamps: StampMapId;
  /** By node id: the version that its last change led to. */
  readonly #versions: StampMapId;
  readonly #changes = new ChangeLog();
  /** By the number of the field: all stamps as messages carry them, from the first time that one is encoded. */
  #encoded: EncodedStamps[] | null = null;

  constructor(maps = new StampMaps()) {
    this.#maps = maps;
    this.#stamps = maps.create();
    this.#versions = maps.create();
  }

  /** Frees its records. It must not be used afterwards. */
  dispose(): void {
    this.#maps.free(this.#stamps);
    this.#maps.free(this.#versions);
    // A new version, so that copies of its last messages do not read them either.
    this.#changes.append(0);
  }

  /** Counts the changes. */
  get version(): number {
    return this.#changes.end;
  }

  get(nodeId: number): Stamp {
    return this.#maps.get(this.#stamps, nodeId);
  }

  /** Raises the stamp of the origin, unless it is as high already. */
  ratchet(nodeId: number, stamp: Stamp): void {
    const old = this.get(nodeId);
    if (!this.#maps.ratchet(this.#stamps, nodeId, stamp)) return;
    if (old === unset) this.count++;
    const longer = old === unset ? stampEntryLength(nodeId, stamp) : stampLength(stamp) - stampLength(old);
    this.length += longer;
    if (longer !== 0) this.#encoded = null;
    if (this.#encoded !== null) for (const stamps of this.#encoded) stamps.replace(nodeId, stamp);
    this.#changes.append(nodeId);
    this.#maps.ratchet(this.#versions, nodeId, this.version);
  }

  /** Forgets the stamps of all other nodes, which CockroachDB never does. */
  keepOnly(nodeIds: ReadonlySet<number>): void {
    for (const map of [this.#stamps, this.#versions]) this.#maps.keepOnly(map, nodeIds);
    this.#changes.clear();
    this.#encoded = null;
    const entries = this.entries();
    this.count = entries.length;
    this.length = entries.reduce((sum, [nodeId, stamp]) => sum + stampEntryLength(nodeId, stamp), 0);
  }

  /**
   * The ids of the nodes whose stamps have changed since that version, each once. The next call, on any node,
   * overwrites the list.
   */
  changedSince(version: number): IntList {
    const changes = this.#changes;
    changed.length = 0;
    if (!changes.reaches(version, this.count)) {
      this.#maps.findAbove(this.#versions, version, changed);
      return changed;
    }
    for (let position = version; position < changes.end; position++) {
      const nodeId = changes.at(position);
      const isLast = this.#maps.lacks(this.#versions, nodeId, position + 2);
      if (isLast) changed.push(nodeId);
    }
    return changed;
  }

  /** All stamps, ascending by node id. Throws if they have changed since `version`. */
  entries(version = this.version): [number, Stamp][] {
    this.#mustBeCurrent(version);
    const entries: [number, Stamp][] = [];
    for (const nodeId of this.changedSince(beforeAll).values().sort()) entries.push([nodeId, this.get(nodeId)]);
    return entries;
  }

  /** All stamps, encoded as fields of a message. The next change overwrites the bytes. */
  encoded(field: number, version = this.version): Uint8Array {
    this.#mustBeCurrent(version);
    this.#encoded ??= [];
    let encoded = this.#encoded.find((stamps) => stamps.field === field);
    if (encoded === undefined) {
      encoded = new EncodedStamps(field, this.entries(), this.length);
      this.#encoded.push(encoded);
    }
    return encoded.bytes;
  }

  #mustBeCurrent(version: number): void {
    if (version !== this.version) throw new Error("the stamps of a message must be read before the next change");
  }
}
