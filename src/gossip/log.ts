// biome-ignore-all lint/style/noNonNullAssertion: indices are in range by construction, and this code runs for every event or message.
import { appended } from "./short-list.ts";

/** A reader of a log, from `open` until `close`. */
export class LogReader {
  /** The index of its next item, or `closed`; for the log's use. */
  position = closed;

  get isOpen(): boolean {
    return this.position !== closed;
  }
}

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
  #readers: readonly LogReader[] = [];

  append(item: T): void {
    if (this.#length === this.#limit) this.#dropRead();
    if (this.#length < this.#items.length) this.#items[this.#length] = item;
    else this.#items = appended(this.#items, item);
    this.#length++;
  }

  /** Lets a closed reader read what is appended from now on. */
  open(reader = new LogReader()): LogReader {
    reader.position = this.#length;
    this.#readers = this.#readers.concat(reader);
    return reader;
  }

  close(reader: LogReader): void {
    if (reader.isOpen) this.#readers = this.#readers.toSpliced(this.#readers.indexOf(reader), 1);
    reader.position = closed;
  }

  /** Moves the reader to the end, and returns how many items it has passed. Throws if it is closed. */
  catchUp(reader: LogReader): number {
    const { position } = reader;
    if (position === closed) throw new Error("a reader of a log is used after it was closed");
    reader.position = this.#length;
    return this.#length - position;
  }

  /** The item that is `back` places before the end: from 1 to what `catchUp` has returned, until the next `append`. */
  recent(back: number): T {
    return this.#items[this.#length - back]!;
  }

  #dropRead(): void {
    let read = this.#length;
    for (const { position } of this.#readers) if (position < read) read = position;
    for (const reader of this.#readers) reader.position -= read;
    const items = this.#items;
    this.#length -= read;
    for (let at = 0; at < this.#length; at++) items[at] = items[at + read]!;
    this.#limit = Math.max(minLimit, 2 * this.#length);
    if (items.length > 2 * this.#limit) items.length = this.#limit;
  }
}

const closed = -1;
const minLimit = 32;
