// biome-ignore-all lint/style/noNonNullAssertion: indices are in range by construction, and this code runs for every event or message.
import { appended } from "./short-list.ts";

/** A reader of a log, from `open` until `close`. */
export type LogReader = number;

/**
 * A list that only grows, with any number of readers, each at its own position. It keeps only what some reader has yet to read.
 *
 * Rules: S6, S8 (how a stream finds what is new).
 */
export class ChangeLog<T> {
  /** The first `#length` elements count. */
  #items: T[] = [];
  #length = 0;
  /** At this length it drops what all have read. */
  #limit = minLimit;
  /** By reader: the index of its next item, or `closed`. */
  #positions: number[] = [];

  append(item: T): void {
    if (this.#length === this.#limit) this.#dropRead();
    if (this.#length < this.#items.length) this.#items[this.#length] = item;
    else this.#items = appended(this.#items, item);
    this.#length++;
  }

  /** A reader of what is appended from now on. */
  open(): LogReader {
    const free = this.#positions.indexOf(closed);
    const reader = free < 0 ? this.#positions.length : free;
    this.#positions[reader] = this.#length;
    return reader;
  }

  close(reader: LogReader): void {
    this.#positions[reader] = closed;
  }

  /** Moves the reader to the end, and returns how many items it has passed. Throws if it is closed. */
  catchUp(reader: LogReader): number {
    const position = this.#positions[reader]!;
    if (position === closed) throw new Error("a reader of a log is used after it was closed");
    this.#positions[reader] = this.#length;
    return this.#length - position;
  }

  /** The item that is `back` places before the end: from 1 to what `catchUp` has returned, until the next `append`. */
  recent(back: number): T {
    return this.#items[this.#length - back]!;
  }

  #dropRead(): void {
    const positions = this.#positions;
    let read = this.#length;
    for (const position of positions) if (position !== closed && position < read) read = position;
    for (let reader = 0; reader < positions.length; reader++) {
      if (positions[reader] !== closed) positions[reader]! -= read;
    }
    const items = this.#items;
    this.#length -= read;
    for (let at = 0; at < this.#length; at++) items[at] = items[at + read]!;
    this.#limit = Math.max(minLimit, 2 * this.#length);
    if (items.length > 2 * this.#limit) items.length = this.#limit;
  }
}

const closed = -1;
const minLimit = 32;
