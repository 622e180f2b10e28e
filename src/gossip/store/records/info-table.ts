// biome-ignore-all lint/style/noNonNullAssertion: indices are in range by construction, and this code runs for every event or message.
import { grownLength } from "../short-list.ts";
import { type InfoId, noInfo } from "./infos.ts";

const noCells = new Int32Array(0);

/**
 * Infos, each with the peer that it came from: by the index of the key in a store, in key order in a delta. It does not
 * retain them. A row is:
 *
 *     | offset | type | meaning                              |
 *     | 0      | i32  | `InfoId`; `noInfo` in an empty row   |
 *     | 1      | i32  | node id of the peer; 0 at the origin |
 *
 * Rules: S6.
 */
export class InfoTable {
  /** One more than the last row that was set. A table that is filled by `push` is emptied by setting this to 0. */
  length = 0;
  #cells = noCells;

  infoAt(row: number): InfoId {
    return row < this.length ? (this.#cells[2 * row] as InfoId) : noInfo;
  }

  peerAt(row: number): number {
    return this.#cells[2 * row + 1]!;
  }

  set(row: number, info: InfoId, peerId: number): void {
    if (2 * row >= this.#cells.length) this.#grow(row + 1);
    if (row >= this.length) this.length = row + 1;
    this.#cells[2 * row] = info;
    this.#cells[2 * row + 1] = peerId;
  }

  push(info: InfoId, peerId: number): void {
    this.set(this.length, info, peerId);
  }

  #grow(rows: number): void {
    const cells = new Int32Array(2 * grownLength(rows + 3, rows));
    cells.set(this.#cells);
    this.#cells = cells;
  }
}

/**
 * The infos for a message, ascending by key. Valid until any store of the same records changes or makes the next delta.
 */
export type Delta = Readonly<Pick<InfoTable, "length" | "infoAt" | "peerAt">>;

export const emptyDelta: Delta = new InfoTable();
