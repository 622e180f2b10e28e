import { assertDefined, InvariantError } from "../../kernel/assert.ts";
import type { Time } from "../../kernel/time.ts";
import type { ClockTime } from "../../simulation/traced.ts";

const serialAt = 0;
const valueTimeAt = 1;
const publicationAt = 2;
const holdersAt = 3;
const width = 4;

/**
 * The versions of one key that some node holds, in the order in which they were added. Each info that is stored
 * searches them twice, so they are records in one array:
 *
 *     | offset | meaning                                | unit  |
 *     | 0      | serial: counts the versions from 1     |       |
 *     | 1      | time of the value, which identifies it | stamp |
 *     | 2      | when it was published                  | ns    |
 *     | 3      | how many hold it                       | nodes |
 */
export class HeldVersions {
  readonly #cells: ClockTime[] = [];
  #serial = 0;

  get size(): number {
    return this.#cells.length / width;
  }

  publicationOf(place: number): Time {
    return Number(this.#cells[place * width + publicationAt]);
  }

  holdersOf(place: number): number {
    return Number(this.#cells[place * width + holdersAt]);
  }

  /** Adds a version with one holder, and returns its serial. */
  add(valueTime: ClockTime, publishedAt: Time): number {
    this.#cells.push(++this.#serial, valueTime, publishedAt, 1);
    return this.#serial;
  }

  /** Counts one more holder, and returns the version's serial, or null if no node held that version. */
  hold(valueTime: ClockTime): number | null {
    const place = this.#find(valueTimeAt, valueTime);
    if (place < 0) return null;
    this.#cells[place * width + holdersAt] = this.holdersOf(place) + 1;
    return Number(this.#cells[place * width + serialAt]);
  }

  /** The arguments with which `add` would restore a version. */
  timesOf(serial: number): [valueTime: ClockTime, publishedAt: Time] {
    const place = this.#find(serialAt, serial);
    return [assertDefined(this.#cells[place * width + valueTimeAt]), this.publicationOf(place)];
  }

  /** Counts one holder less, and forgets a version with its last one. */
  release(serial: number): void {
    const place = this.#find(serialAt, serial);
    if (place < 0) throw new InvariantError(`nobody holds version ${serial}`);
    const holders = this.holdersOf(place) - 1;
    if (holders === 0) this.#cells.splice(place * width, width);
    else this.#cells[place * width + holdersAt] = holders;
  }

  /** Returns the place of the version with this value in the field, or -1 if there is none. */
  #find(field: number, value: ClockTime): number {
    let place = this.size - 1;
    while (place >= 0 && this.#cells[place * width + field] !== value) place--;
    return place;
  }
}
