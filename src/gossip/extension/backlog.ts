import { Info, type InfoRecord } from "../info.ts";
import { type Stamp, unset } from "../stamp.ts";
import type { InfoStore } from "../store/infostore.ts";
import { type Delta, InfoTable } from "../store/records/info-table.ts";
import { type InfoId, type Infos, noInfo } from "../store/records/infos.ts";
import { hasData } from "../wire/checksum.ts";
import { Fragment } from "./fragments.ts";

/** An origin with more bytes than this waiting lets the others go first. */
const bulkLength = 8 * 1024;

interface Entry {
  /** The backlog has a reference to it. */
  id: InfoId;
  info: Info;
  cost: number;
  isMarked: boolean;
}

/** One origin's entries, by the index of the key and ascending by stamp. */
interface Queue {
  readonly origin: number;
  /** The current round. Its entries are sent even if replaced, so that frequently written keys do not starve. */
  round: Map<number, Entry>;
  /** The next round: the latest version of each key that has come since. */
  next: Map<number, Entry>;
  bytes: number;
  /** The peer has reported this stamp since the queue was made. */
  covered: Stamp;
}

/**
 * The infos that wait for room on a link. Each origin's infos leave in the order of their stamps, so an interrupted
 * transfer resumes where it stopped. It has to be cleared.
 */
export class DeltaBacklog {
  readonly #store: InfoStore;
  readonly #infos: Infos;
  readonly #costOf: (record: InfoRecord) => number;
  /** By origin; the one that has waited longest comes first. */
  readonly #queues = new Map<number, Queue>();
  /** The queue whose first entry is leaving in fragments. */
  #split: { readonly queue: Queue; readonly entry: Entry; readonly sent: number } | null = null;
  #marked = 0;
  /** Infos that have left. They are released at the next `take`, since the last part may have them. */
  #removed: InfoId[] = [];

  /** `costOf` gives the room that an info takes. */
  constructor(store: InfoStore, infos: Infos, costOf: (record: InfoRecord) => number) {
    this.#store = store;
    this.#infos = infos;
    this.#costOf = costOf;
  }

  get isEmpty(): boolean {
    return this.#queues.size === 0;
  }

  /** Whether anything still waits that did so at the last `mark`. Under constant writes it may never be empty. */
  get hasMarked(): boolean {
    return this.#marked > 0;
  }

  mark(): void {
    const entries = this.#entries();
    for (const entry of entries) entry.isMarked = true;
    this.#marked = entries.length;
  }

  has({ nodeId, keyIndex }: Info): boolean {
    const queue = this.#queues.get(nodeId);
    return queue !== undefined && (queue.round.has(keyIndex) || queue.next.has(keyIndex));
  }

  /** Returns those of the infos that take no room. */
  add(delta: Delta): Info[] {
    const entries = Array.from({ length: delta.length }, (_, row): Entry => {
      const info = this.#infos.read(delta.infoAt(row), delta.peerAt(row));
      return { id: delta.infoAt(row), info, cost: this.#costOf(info.record), isMarked: false };
    });
    for (const entry of entries.sort((a, b) => (a.info.originStamp < b.info.originStamp ? -1 : 1))) this.#append(entry);
    return entries.filter(({ cost }) => cost === 0).map(({ info }) => info);
  }

  /** The peer has this stamp, perhaps from another link. */
  cover(origin: number, stamp: Stamp): void {
    const queue = this.#queues.get(origin);
    if (queue !== undefined) queue.covered = stamp;
  }

  /** Removes whole infos that fit into `room`. With `mayOverflow`, the last one need not fit. */
  take(room: number, mayOverflow: boolean): Delta {
    const isBulk = ({ bytes }: Queue) => Number(bytes > bulkLength);
    const taken: Entry[] = [];
    let left = room;
    this.#release();
    for (const queue of [...this.#queues.values()].sort((a, b) => isBulk(a) - isBulk(b))) {
      if (queue === this.#split?.queue) continue;
      const before = left;
      for (const entry of this.#due(queue)) {
        if (left < (mayOverflow ? 1 : entry.cost)) break;
        this.#remove(queue, queue.round, entry);
        taken.push(entry);
        left -= entry.cost;
      }
      if (left < before || queue.round.size === 0) this.#requeue(queue);
    }
    return this.#deltaOf(taken);
  }

  /** Removes the next fragment of an info that does not fit into `room`; null if there is no such info. */
  takeFragment(room: number): { readonly info: Info; readonly isLast: boolean } | null {
    for (const queue of this.#split === null ? this.#queues.values() : []) {
      const [entry] = this.#due(queue);
      if (entry !== undefined && entry.cost > room) this.#split ??= { queue, entry, sent: 0 };
    }
    if (this.#split === null) return null;
    const { queue, entry, sent } = this.#split;
    const fragment = new Fragment(entry.info.record, sent, sent + room);
    const isLast = fragment.completes !== null;
    this.#split = isLast ? null : { queue, entry, sent: sent + room };
    if (isLast) this.#remove(queue, queue.round, entry);
    this.#requeue(queue);
    return { info: new Info(fragment, entry.info.hops, entry.info.peerId), isLast };
  }

  clear(): void {
    for (const { id } of this.#entries()) this.#removed.push(id);
    this.#release();
    this.#queues.clear();
    this.#split = null;
  }

  #entries(): Entry[] {
    return [...this.#queues.values()].flatMap(({ round, next }) => [...round.values(), ...next.values()]);
  }

  #append(entry: Entry): void {
    const { nodeId: origin, keyIndex } = entry.info;
    const queue: Queue = this.#queues.get(origin) ?? {
      origin,
      round: new Map(),
      next: new Map(),
      bytes: 0,
      covered: unset,
    };
    const replaced = queue.next.get(keyIndex);
    if (replaced !== undefined) this.#remove(queue, queue.next, replaced);
    entry.isMarked = replaced?.isMarked === true;
    this.#marked += Number(entry.isMarked);
    this.#infos.retain(entry.id);
    queue.next.set(keyIndex, entry);
    queue.bytes += entry.cost;
    this.#queues.set(origin, queue);
  }

  /** Yields the first entry until the caller stops removing it. Drops what the peer has, and removed values. */
  *#due(queue: Queue): Generator<Entry> {
    while (queue.round.size + queue.next.size > 0) {
      if (queue.round.size === 0) [queue.round, queue.next] = [queue.next, queue.round];
      for (const entry of queue.round.values()) {
        this.#followStrip(queue, entry);
        if (entry.info.originStamp > queue.covered && !this.#isRemoved(entry.info)) yield entry;
        else this.#remove(queue, queue.round, entry);
      }
    }
  }

  /** `InfoStore.strip` queues nothing, so its tombstone has to take the value's place. */
  #followStrip(queue: Queue, entry: Entry): void {
    const { keyIndex, nodeId, originStamp, peerId } = entry.info;
    const id = this.#store.heldUnder(keyIndex);
    if (id === entry.id || id === noInfo) return;
    const info = this.#infos.read(id, peerId);
    if (!info.isEmpty || info.nodeId !== nodeId || info.originStamp !== originStamp) return;
    const cost = this.#costOf(info.record);
    this.#infos.retain(id);
    this.#removed.push(entry.id);
    queue.bytes += cost - entry.cost;
    Object.assign(entry, { id, info, cost });
  }

  #isRemoved({ keyIndex, isEmpty }: Info): boolean {
    const held = this.#store.heldUnder(keyIndex);
    return held === noInfo || (!isEmpty && !hasData(this.#infos.recordOf(held).value.bytes));
  }

  #remove(queue: Queue, from: Map<number, Entry>, { id, info, cost, isMarked }: Entry): void {
    from.delete(info.keyIndex);
    queue.bytes -= cost;
    this.#marked -= Number(isMarked);
    this.#removed.push(id);
  }

  #requeue(queue: Queue): void {
    this.#queues.delete(queue.origin);
    if (queue.round.size + queue.next.size > 0) this.#queues.set(queue.origin, queue);
  }

  #release(): void {
    for (const id of this.#removed) this.#infos.release(id);
    this.#removed = [];
  }

  /** A delta is in the order of its keys, and has only the newest version of each. */
  #deltaOf(entries: Entry[]): Delta {
    const { keyTable } = this.#store;
    const delta = new InfoTable();
    entries.sort(
      ({ info: a }, { info: b }) => keyTable.compare(a.keyIndex, b.keyIndex) || (a.value.time > b.value.time ? -1 : 1),
    );
    for (const [place, { id, info }] of entries.entries())
      if (info.keyIndex !== entries[place - 1]?.info.keyIndex) delta.push(id, info.peerId);
    return delta;
  }
}
