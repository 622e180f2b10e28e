// biome-ignore-all lint/style/noNonNullAssertion: indices are in range by construction, and this code runs for every event or message.
import { lengthenedStamps, type Stamp, unset } from "./stamp.ts";

const noCells: Stamp[] = [];
const denseLimit = 1 << 16;
/** With more ids than this for each stamp, an array would be mostly empty. */
const sparseFrom = 16;

/**
 * Stamps by node id, which are only raised (S8). They are in an array, since every message looks them up, unless few of the ids up to the largest have one: where few of many nodes
 * publish, the others must not take room at every node.
 *
 * Rules: S8.
 */
export class StampMap {
  /** By node id; `unset` in an empty cell. */
  #cells = noCells;
  /** Stamps of ids that had no cell when they were last raised. */
  #sparse: Map<number, Stamp> | null = null;
  #size = 0;

  /** How many nodes have a stamp. */
  get size(): number {
    return this.#size;
  }

  /** `unset` for a node without a stamp. */
  get(nodeId: number): Stamp {
    const stamp = this.#cell(nodeId);
    return stamp === unset ? (this.#sparse?.get(nodeId) ?? unset) : stamp;
  }

  /** Whether the node's stamp is lower than this one. */
  lacks(nodeId: number, stamp: Stamp): boolean {
    return stamp > this.#cell(nodeId) && (this.#sparse === null || stamp > this.get(nodeId));
  }

  /** Raises the stamp; true if it did. Node 0 has none (S8). */
  ratchet(nodeId: number, stamp: Stamp): boolean {
    const old = this.#cell(nodeId);
    if (stamp <= old) return false;
    if (old === unset) return this.#ratchetEmptyCell(nodeId, stamp);
    this.#cells[nodeId] = stamp;
    return true;
  }

  /** Raises the stamps of all nodes to those of `other`. */
  ratchetAll(other: StampMap): void {
    const cells = other.#cells;
    if (this.#size === 0) {
      this.#cells = cells.slice();
      this.#size = other.#size - (other.#sparse?.size ?? 0);
    } else {
      for (let nodeId = 1; nodeId < cells.length; nodeId++) this.ratchet(nodeId, cells[nodeId]!);
    }
    for (const [nodeId, stamp] of other.#sparse ?? []) this.ratchet(nodeId, stamp);
  }

  copy(): StampMap {
    const copy = new StampMap();
    copy.ratchetAll(this);
    return copy;
  }

  /** Ascending by node id. */
  entries(): [number, Stamp][] {
    const entries: [number, Stamp][] = [];
    for (let nodeId = 1; nodeId < this.#cells.length; nodeId++) {
      const stamp = this.#cell(nodeId);
      if (stamp !== unset) entries.push([nodeId, stamp]);
    }
    return this.#sparse === null ? entries : [...entries, ...this.#sparse].sort((a, b) => a[0] - b[0]);
  }

  #cell(nodeId: number): Stamp {
    return nodeId >= 0 && nodeId < this.#cells.length ? this.#cells[nodeId]! : unset;
  }

  #ratchetEmptyCell(nodeId: number, stamp: Stamp): boolean {
    const old = this.#sparse?.get(nodeId);
    if (nodeId === 0 || (old !== undefined && stamp <= old)) return false;
    if (old === undefined) this.#size++;
    if (nodeId >= this.#cells.length && nodeId < Math.min(sparseFrom * this.#size, denseLimit)) {
      this.#cells = lengthenedStamps(this.#cells, nodeId + 1, unset);
    }
    if (nodeId > 0 && nodeId < this.#cells.length) {
      this.#cells[nodeId] = stamp;
      if (this.#sparse?.delete(nodeId) && this.#sparse.size === 0) this.#sparse = null;
    } else {
      this.#sparse ??= new Map();
      this.#sparse.set(nodeId, stamp);
    }
    return true;
  }
}
