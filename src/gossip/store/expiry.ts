// biome-ignore-all lint/style/noNonNullAssertion: indices are in range by construction, and this code runs for every event or message.

import type { ExtensionSettings } from "../extension/extension.ts";
import { later, never, type Stamp, unset } from "../stamp.ts";
import type { InfoTable } from "./records/info-table.ts";
import { type Infos, noInfo } from "./records/infos.ts";

/** How far ahead, in nanoseconds, it looks. */
const foresight = 1_000_000_000;

/**
 * The expiry times of a store's infos. Finds expired ones without a scan of all keys at each visit.
 *
 * Nearly every info is renewed long before it expires. So only those that expire within the next second
 * are in a binary heap; when one of the others may have expired, the heap is refilled by one pass over the store. Heap
 * entries of infos that were renewed or removed in the meantime are recognized by their outdated expiry time, and
 * skipped.
 *
 * Rules: S2, S11.
 */
export class ExpiryQueue {
  readonly #infos: Infos;
  readonly #held: InfoTable;
  readonly #isRetained: ExtensionSettings["isRetained"] | undefined;
  /** The heap has the infos that expire earlier. */
  #horizon: Stamp = unset;
  /** None of the others expires earlier. */
  #refillAt: Stamp = unset;
  /** Until then nothing expires, and the heap needs no refill. */
  #quietUntil: Stamp = unset;
  readonly #heapEnds: Stamp[] = [];
  readonly #heapIndices: number[] = [];

  /** `held`: the infos of the store, by the index of their key. A retained one never ends, whatever its expiry. */
  constructor(infos: Infos, held: InfoTable, isRetained?: ExtensionSettings["isRetained"]) {
    this.#infos = infos;
    this.#held = held;
    this.#isRetained = isRetained;
  }

  /** The key with this index has got an info that ends at `end`. */
  watch(index: number, end: Stamp): void {
    if (end < this.#horizon) this.#push(end, index);
    else if (end < this.#refillAt) this.#refillAt = end;
    if (end < this.#quietUntil) this.#quietUntil = end;
  }

  /**
   * The index of a key whose info has ended by `now`, or -1. The same index may come again until the caller drops the
   * info.
   */
  popEnded(now: Stamp): number {
    return now < this.#quietUntil ? -1 : this.#popHeap(now);
  }

  #popHeap(now: Stamp): number {
    if (now >= this.#refillAt) this.#lookAhead(now);
    while (this.#heapEnds.length > 0 && this.#heapEnds[0]! <= now) {
      const index = this.#heapIndices[0]!;
      this.#removeTop();
      if (this.#held.infoAt(index) !== noInfo && this.#endOf(index) <= now) return index;
    }
    this.#quietUntil = this.#heapEnds[0] ?? this.#refillAt;
    return -1;
  }

  #lookAhead(now: Stamp): void {
    this.#horizon = later(now, foresight);
    this.#refillAt = never;
    this.#heapEnds.length = 0;
    this.#heapIndices.length = 0;
    for (let index = 0; index < this.#held.length; index++) {
      if (this.#held.infoAt(index) !== noInfo) this.watch(index, this.#endOf(index));
    }
  }

  #endOf(index: number): Stamp {
    const info = this.#held.infoAt(index);
    return this.#isRetained?.(this.#infos.recordOf(info)) ? never : this.#infos.ttlStampOf(info);
  }

  #push(end: Stamp, index: number): void {
    const ends = this.#heapEnds;
    const indices = this.#heapIndices;
    let at = ends.length;
    ends.push(end);
    indices.push(index);
    while (at > 0) {
      const parent = (at - 1) >> 1;
      if (ends[parent]! <= end) break;
      ends[at] = ends[parent]!;
      indices[at] = indices[parent]!;
      at = parent;
    }
    ends[at] = end;
    indices[at] = index;
  }

  #removeTop(): void {
    const ends = this.#heapEnds;
    const indices = this.#heapIndices;
    const end = ends.pop()!;
    const index = indices.pop()!;
    const size = ends.length;
    if (size === 0) return;
    let at = 0;
    for (;;) {
      let child = 2 * at + 1;
      if (child >= size) break;
      if (child + 1 < size && ends[child + 1]! < ends[child]!) child++;
      if (end <= ends[child]!) break;
      ends[at] = ends[child]!;
      indices[at] = indices[child]!;
      at = child;
    }
    ends[at] = end;
    indices[at] = index;
  }
}
