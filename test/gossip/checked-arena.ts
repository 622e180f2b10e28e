import { Arena, ArenaFullError, lineWords } from "../../src/gossip/store/records/arena.ts";

/** A handle has the offset in its lower bits, and the generation in the four above them. */
const offsetBits = 27;
const offsetMask = (1 << offsetBits) - 1;
const generations = 16;
/** Fills new records, so that a field that was never set does not pass for 0. */
const garbage = 0x5a5a5a5a;
/** A block is reused only after so many others have been freed, so that its generation seldom comes round. */
const quarantine = 64;

/**
 * An arena in which each use of a handle throws unless its record is in use and has that field. The generation in a
 * handle tells a record from earlier ones at the same offset. It holds up to 512 MiB.
 */
export class CheckedArena<Id extends number> extends Arena<Id> {
  // By the first line of a block: its latest handle, and the words of its record, which are 0 once it is freed.
  readonly #handles: number[] = [];
  readonly #lengths: number[] = [];
  readonly #freed: { offset: Id; words: number }[] = [];

  override get size(): number {
    return super.size - this.#freed.length;
  }

  override allocate(words: number): Id {
    const offset = super.allocate(words);
    if (offset > offsetMask) throw new ArenaFullError("checked records must fit into 512 MiB");
    const line = offset / lineWords;
    const generation = (((this.#handles[line] ?? 0) >> offsetBits) + 1) % generations;
    const id = ((generation << offsetBits) | offset) as Id;
    this.#handles[line] = id;
    this.#lengths[line] = words;
    for (let field = 0; field < words; field++) super.setInt(offset, field, garbage);
    return id;
  }

  override free(id: Id, words: number): void {
    const line = this.indexOf(id);
    if (words !== this.#lengths[line])
      throw new Error(`a record of ${this.#lengths[line]} words is freed as one of ${words}`);
    this.#freed.push({ offset: this.#offsetOf(id, 0), words });
    this.#lengths[line] = 0;
    const oldest = this.#freed.length > quarantine ? this.#freed.shift() : undefined;
    if (oldest !== undefined) super.free(oldest.offset, oldest.words);
  }

  override indexOf(id: Id): number {
    return super.indexOf(this.#offsetOf(id, 0));
  }

  override int(id: Id, field: number): number {
    return super.int(this.#offsetOf(id, field), field);
  }

  override setInt(id: Id, field: number, value: number): void {
    super.setInt(this.#offsetOf(id, field), field, value);
  }

  override double(id: Id, field: number): number {
    return super.double(this.#offsetOfPair(id, field), field);
  }

  override setDouble(id: Id, field: number, value: number): void {
    super.setDouble(this.#offsetOfPair(id, field), field, value);
  }

  #offsetOfPair(id: Id, field: number): Id {
    if (field % 2 !== 0) throw new Error(`a double cannot begin at word ${field}`);
    return this.#offsetOf(id, field + 1);
  }

  #offsetOf(id: Id, field: number): Id {
    const offset = (id & offsetMask) as Id;
    const line = super.indexOf(offset);
    const words = this.#lengths[line] ?? 0;
    if (this.#handles[line] !== id || words === 0)
      throw new Error("a record is used after it was freed, or never existed");
    if (!(field >= 0 && field < words)) throw new Error(`a record of ${words} words has no word ${field}`);
    return offset;
  }
}
