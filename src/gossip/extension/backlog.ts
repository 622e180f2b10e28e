import type { Stamp } from "../stamp.ts";
import type { InfoStore } from "../store/infostore.ts";
import type { Delta } from "../store/records/info-table.ts";
import { type Infos, noInfo } from "../store/records/infos.ts";

/** A message takes no further info once it has this many bytes. */
export const partLength = 128 * 1024;

interface Entry {
  readonly key: number;
  readonly stamp: Stamp;
  readonly length: number;
}

interface Queue {
  readonly origin: number;
  /** Ascending by stamp; those before `next` have left. */
  readonly entries: Entry[];
  next: number;
  bytes: number;
}

/**
 * The rest of a delta that is too large for one message. Each origin's infos leave in the order of their stamps, so an
 * interrupted transfer resumes where it stopped. Origins with little to send go first, which lets heartbeats pass.
 */
export class DeltaBacklog {
  readonly #store: InfoStore;
  readonly #infos: Infos;
  /** By origin; the one that has waited longest comes first. */
  readonly #queues = new Map<number, Queue>();

  constructor(store: InfoStore, infos: Infos) {
    this.#store = store;
    this.#infos = infos;
  }

  get isEmpty(): boolean {
    return this.#queues.size === 0;
  }

  /** Whether the delta can leave as it is. */
  passes(delta: Delta): boolean {
    let bytes = 0;
    for (let row = 0; row < delta.length; row++) bytes += this.#infos.entryLengthOf(delta.infoAt(row), 0);
    return this.isEmpty && bytes <= partLength;
  }

  add(delta: Delta): void {
    const records = Array.from({ length: delta.length }, (_, row) => this.#infos.recordOf(delta.infoAt(row)));
    records.sort((a, b) => (a.originStamp < b.originStamp ? -1 : 1));
    for (const { nodeId: origin, key, originStamp, length } of records) {
      const queue: Queue = this.#queues.get(origin) ?? { origin, entries: [], next: 0, bytes: 0 };
      queue.entries.push({ key: key.index, stamp: originStamp, length: key.length + length });
      queue.bytes += key.length + length;
      this.#queues.set(origin, queue);
    }
  }

  /** Removes the next part. Only with `mayOverflow` is it sure to make progress. */
  take(mayOverflow: boolean): Delta {
    const isBulk = ({ bytes }: Queue) => Number(bytes > partLength / 16);
    const keys: number[] = [];
    let room = partLength;
    for (const queue of [...this.#queues.values()].sort((a, b) => isBulk(a) - isBulk(b))) {
      if (room <= 0) break;
      for (let entry = queue.entries[queue.next]; entry !== undefined; entry = queue.entries[++queue.next]) {
        if (room < (mayOverflow ? 1 : entry.length)) break;
        queue.bytes -= entry.length;
        if (!this.#isHeld(queue.origin, entry)) continue;
        keys.push(entry.key);
        room -= entry.length;
      }
      this.#requeue(queue);
    }
    return this.#store.deltaOf(keys);
  }

  /** An info that has been replaced is skipped: its successor comes with a later delta. */
  #isHeld(origin: number, { key, stamp }: Entry): boolean {
    const info = this.#store.heldUnder(key);
    return info !== noInfo && this.#infos.originOf(info) === origin && this.#infos.originStampOf(info) === stamp;
  }

  #requeue(queue: Queue): void {
    if (2 * queue.next >= queue.entries.length) queue.next -= queue.entries.splice(0, queue.next).length;
    this.#queues.delete(queue.origin);
    if (queue.entries.length > 0) this.#queues.set(queue.origin, queue);
  }
}
