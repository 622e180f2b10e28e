import { type Stamp, unset } from "../../stamp.ts";
import { Arena, blockLength, type CreateArena, type Handle, lineWords } from "./arena.ts";
import type { IntList } from "./int-list.ts";

export type StampMapId = Handle<"stamp map">;
type RowId = Handle<"row of stamps">;

const rowAt = 0;
const cellsAt = 1;
const sizeAt = 2;
const infoPositionAt = 4;
const stampVersionAt = 6;

/** With more node ids than this for each stamp, a row would be mostly empty. */
const sparseFrom = 16;

/**
 * Maps of stamps by node id, which are only raised (S8). A map is a row with a stamp for each id, `unset` where there
 * is none, and a head:
 *
 *     | offset  | type | meaning                                 |
 *     | 0       | i32  | handle of the row, if there is one      |
 *     | 1       | i32  | cells of the row, for the ids from 0 on |
 *     | 2       | i32  | how many nodes have a stamp             |
 *     | 4       | f64  | of a peer's map: see `infoPositionOf`   |
 *     | 6       | f64  | of a peer's map: see `stampVersionOf`   |
 *
 * Ids beyond the row are in a side table: where few of many nodes publish, the others must not take room at every node.
 *
 * Rules: S8.
 */
export class StampMaps {
  readonly #heads: Arena<StampMapId>;
  readonly #rows: Arena<RowId>;
  readonly #sparse = new Map<StampMapId, Map<number, Stamp>>();
  /** The most cells that any row has needed. The others will soon need as many. */
  #widest = 0;

  constructor(createArena: CreateArena = () => new Arena()) {
    this.#heads = createArena();
    this.#rows = createArena();
  }

  /** How many heads and rows are in use. */
  get size(): number {
    return this.#heads.size + this.#rows.size;
  }

  /**
   * How many of the store's arrivals were sent to the peer, or known to it. It shares a cache line with the head, as
   * does the next.
   */
  infoPositionOf(map: StampMapId): number {
    return this.#heads.double(map, infoPositionAt);
  }

  setInfoPosition(map: StampMapId, position: number): void {
    this.#heads.setDouble(map, infoPositionAt, position);
  }

  /** The version of the node's stamps that the peer was sent last. */
  stampVersionOf(map: StampMapId): number {
    return this.#heads.double(map, stampVersionAt);
  }

  setStampVersion(map: StampMapId, version: number): void {
    this.#heads.setDouble(map, stampVersionAt, version);
  }

  /** An empty map, which the caller has to free. */
  create(): StampMapId {
    const map = this.#heads.allocate(lineWords);
    this.#heads.setInt(map, cellsAt, 0);
    this.#heads.setInt(map, sizeAt, 0);
    return map;
  }

  free(map: StampMapId): void {
    this.#freeRow(map);
    this.#sparse.delete(map);
    this.#heads.free(map, lineWords);
  }

  /** How many nodes have a stamp. */
  sizeOf(map: StampMapId): number {
    return this.#heads.int(map, sizeAt);
  }

  /** `unset` for a node without a stamp. */
  get(map: StampMapId, nodeId: number): Stamp {
    return this.#hasCell(map, nodeId) ? this.#rows.stamp(this.#rowOf(map), 2 * nodeId) : this.#beyondRow(map, nodeId);
  }

  /** Whether the node's stamp is lower than this one. */
  lacks(map: StampMapId, nodeId: number, stamp: Stamp): boolean {
    // Not through `get`, where V8 would box the number, since it may come from the side table.
    if (this.#hasCell(map, nodeId)) return stamp > this.#rows.stamp(this.#rowOf(map), 2 * nodeId);
    return stamp > this.#beyondRow(map, nodeId);
  }

  /** Raises the stamp; true if it did. Node 0 has none (S8). */
  ratchet(map: StampMapId, nodeId: number, stamp: Stamp): boolean {
    if (!this.#hasCell(map, nodeId)) return this.#ratchetBeyondRow(map, nodeId, stamp);
    const row = this.#rowOf(map);
    const old = this.#rows.stamp(row, 2 * nodeId);
    if (stamp <= old) return false;
    if (old === unset) this.#countNode(map);
    this.#rows.setStamp(row, 2 * nodeId, stamp);
    return true;
  }

  /** Removes the stamps of all other nodes. */
  keepOnly(map: StampMapId, nodeIds: ReadonlySet<number>): void {
    const kept = [...nodeIds].map((nodeId) => [nodeId, this.get(map, nodeId)] as const);
    this.#freeRow(map);
    this.#sparse.delete(map);
    this.#heads.setInt(map, cellsAt, 0);
    this.#heads.setInt(map, sizeAt, 0);
    for (const [nodeId, stamp] of kept) this.ratchet(map, nodeId, stamp);
  }

  /** Appends the ids of the nodes whose stamps are above `least`, in no particular order. */
  findAbove(map: StampMapId, least: Stamp, nodeIds: IntList): void {
    const cells = this.#heads.int(map, cellsAt);
    const row = this.#rowOf(map);
    for (let nodeId = 1; nodeId < cells; nodeId++) if (this.#rows.stamp(row, 2 * nodeId) > least) nodeIds.push(nodeId);
    for (const [nodeId, stamp] of this.#sparse.get(map) ?? []) if (stamp > least) nodeIds.push(nodeId);
  }

  #hasCell(map: StampMapId, nodeId: number): boolean {
    return nodeId > 0 && nodeId < this.#heads.int(map, cellsAt);
  }

  #rowOf(map: StampMapId): RowId {
    return this.#heads.int(map, rowAt) as RowId;
  }

  #countNode(map: StampMapId): void {
    this.#heads.setInt(map, sizeAt, this.sizeOf(map) + 1);
  }

  #beyondRow(map: StampMapId, nodeId: number): Stamp {
    return this.#sparse.get(map)?.get(nodeId) ?? unset;
  }

  #ratchetBeyondRow(map: StampMapId, nodeId: number, stamp: Stamp): boolean {
    const old = this.#beyondRow(map, nodeId);
    if (nodeId === 0 || stamp <= old) return false;
    if (old === unset) this.#countNode(map);
    const limit = sparseFrom * this.sizeOf(map);
    if (nodeId > 0 && nodeId < limit) {
      this.#widest = Math.max(this.#widest, nodeId + 1);
      this.#widen(map, Math.min(this.#widest, 4 * limit));
      this.#rows.setStamp(this.#rowOf(map), 2 * nodeId, stamp);
    } else {
      this.#sparse.set(map, (this.#sparse.get(map) ?? new Map()).set(nodeId, stamp));
    }
    return true;
  }

  /** Moves the stamps to a row with at least this many cells. */
  #widen(map: StampMapId, least: number): void {
    const rows = this.#rows;
    const words = blockLength(2 * least);
    const row = rows.allocate(words);
    const kept = 2 * this.#heads.int(map, cellsAt);
    for (let field = 0; field < kept; field += 2) rows.setStamp(row, field, rows.stamp(this.#rowOf(map), field));
    for (let field = kept; field < words; field += 2) rows.setDouble(row, field, unset);
    this.#freeRow(map);
    this.#heads.setInt(map, rowAt, row);
    this.#heads.setInt(map, cellsAt, words / 2);
    const sparse = this.#sparse.get(map);
    if (sparse === undefined) return;
    for (const [nodeId, stamp] of sparse) {
      if (!this.#hasCell(map, nodeId)) continue;
      rows.setStamp(row, 2 * nodeId, stamp);
      sparse.delete(nodeId);
    }
    if (sparse.size === 0) this.#sparse.delete(map);
  }

  #freeRow(map: StampMapId): void {
    const cells = this.#heads.int(map, cellsAt);
    if (cells > 0) this.#rows.free(this.#rowOf(map), 2 * cells);
  }
}
