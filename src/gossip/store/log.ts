// biome-ignore-all lint/style/noNonNullAssertion: indices are in range by construction, and this code runs for every event or message.

/** The position of a reader that has read nothing, not even the state before the first change. */
export const beforeAll = -1;

/**
 * The latest changes of a table, by the keys or node ids that they concern. A reader is just a position: the number of
 * changes that it has read. One that has fallen too far behind reads the whole table instead, so a stream that is stuck
 * holds no memory.
 *
 * Rules: S6, S8 (how a stream finds what is new).
 */
export class ChangeLog {
  /** How many changes there have been. */
  end = 0;
  /** The oldest position that can still be read. */
  #start = 0;
  /** Its length is a power of two. */
  #ring = [0, 0];

  append(item: number): void {
    const ring = this.#ring;
    ring[this.end++ & (ring.length - 1)] = item;
    if (this.end - this.#start > ring.length) this.#start++;
  }

  /**
   * Whether all changes from this position on can be read. If not, the log keeps more of them from now on, until it has
   * as many as the table has rows.
   */
  reaches(position: number, rows: number): boolean {
    if (position >= this.#start) return true;
    if (position !== beforeAll && this.#ring.length < Math.min(rows, this.end - position))
      this.#ring = this.#ring.concat(this.#ring);
    return false;
  }

  /** Has every reader read the whole table next. */
  clear(): void {
    this.#start = ++this.end;
  }

  at(position: number): number {
    return this.#ring[position & (this.#ring.length - 1)]!;
  }
}
