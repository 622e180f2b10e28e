// biome-ignore-all lint/style/noNonNullAssertion: indices are in range by construction, and this code runs for every event or message.
import { assert } from "./assert.ts";
import type { Time } from "./time.ts";

// A hierarchical timing wheel, for times that are whole nanoseconds and never go back.
//
// 1. Later events are unsorted in the slots of a wheel with six levels. All slots of a level together span one slot of the level above, the one that was
//    opened last. So a push takes a subtraction and a multiplication, however many events wait.
// 2. When no sorted event is left, the first occupied slot of the lowest level is opened. A slot with many events is spread over the slots of the level
//    below; one with few is sorted. So an event moves once or twice, and six times at most. Distant events (two-hour expiries) are not touched until their
//    time is near, and no slot width has to be estimated from the past.
// 3. An event that is due before the end of the opened slot is inserted among the sorted ones; when these become too many, the slot is spread after all.
// 4. Ties are broken by the order of pushing, which is not stored: slots, spreading and sorting preserve it.
// 5. With a million events the cost is waiting for main memory. A slot is a chain of blocks, in which times and places are contiguous, so that spreading reads
//    neighbouring numbers; and the event objects of a block are touched together, ahead of their time (see #spread).

/** Something that happens at a moment. Where there are many of a kind, a derived class makes event and data one object. */
export abstract class Event {
  /** It waits for its time; set by the queue. */
  isPosted = false;

  abstract fire(): void;
}

const levels = 6;
/**
 * 1 ns, 0.5 µs, 16 µs, 1 ms, 9 s, 2.4 h: powers of two, so that products with their inverses are exact. The last level reaches to 2^53, as times do. The slots of 1 ms
 * cover the timers of a protocol. Opening a slot costs as much as sorting several events, so those below are only as narrow as a busy cluster needs.
 */
const widths = Float64Array.of(1, 512, 16 * 1024, 1024 * 1024, 8192 * 1024 * 1024, 1024 * 8192 * 1024 * 1024);
const inverseWidths = widths.map((width) => 1 / width);
/** Slots are numbered across levels. The level of 1 ms has 8192 numbers and each other one 1024; the lowest three do not use all of theirs. */
const firstSlots = Int32Array.of(0, 1024, 2048, 3072, 11_264, 12_288);
const slots = 13_312;
/** The level of each 1024 slots. */
const levelsOfSlots = Int32Array.of(0, 1, 2, 3, 3, 3, 3, 3, 3, 3, 3, 4, 5);
/** Events in a block. */
const blockBits = 4;
const blockSize = 1 << blockBits;
/** Up to this many events are sorted rather than spread. */
const fewEnough = 32;
/** With more sorted events than this, inserting takes longer than spreading. */
const tooMany = 128;

/** Priority queue by time, then by order of pushing. */
export class EventQueue {
  /** The events that wait, in no order. Everything below refers to them by their places in this array. */
  readonly #events: (Event | null)[] = [null];
  /** The free places, as a stack. */
  #free = new Int32Array(1);
  #freeCount = 1;

  // The blocks: `blockSize` times and places each.
  #times = new Float64Array(64 * blockSize);
  #places = new Int32Array(64 * blockSize);
  /** The block before this one in its slot, or the free one under it; 0 is none. */
  #previous = new Int32Array(64);
  #freeBlock = 0;
  #usedBlocks = 1;

  // The slots of all levels. Every block of a slot but the last is full.
  readonly #lastBlocks = new Int32Array(slots);
  readonly #counts = new Int32Array(slots);
  /** A bit for each slot that is not empty, and a bit for each word of these that is not 0. */
  readonly #occupied = new Int32Array(slots / 32);
  readonly #occupiedWords = new Int32Array(slots / 1024);
  /** Where the slots of a level begin and end; they are at the same moment when the level is not in use. */
  readonly #starts = new Float64Array(levels);
  readonly #ends = new Float64Array(levels).fill(Number.POSITIVE_INFINITY, levels - 1);

  // The sorted events: all before #limit, from #head to before #tail.
  #sortedTimes = new Float64Array(64);
  #sorted = new Int32Array(64);
  #head = 0;
  #tail = 0;
  #limit: Time = 0;
  /** Level and start of the slot that was opened last. */
  #level = 0;
  #start: Time = 0;
  #now: Time = 0;

  get size(): number {
    return this.#events.length - this.#freeCount;
  }

  /** Time of the event that was popped last. */
  get now(): Time {
    return this.#now;
  }

  /** `time` must not be before the time of the last popped event, nor before a moment until which a pop found nothing. */
  push(time: Time, event: Event): void {
    if (this.#freeCount === 0) this.#makePlaces();
    const place = this.#free[--this.#freeCount]!;
    this.#events[place] = event;
    event.isPosted = true;
    if (time >= this.#limit) this.#put(time, place);
    else this.#insert(time, place);
  }

  /** Time of the next event, if it is not after `until`. */
  peek(until: Time): Time | null {
    if (this.#head === this.#tail && !this.#advance(until)) return null;
    const time = this.#sortedTimes[this.#head]!;
    return time > until ? null : time;
  }

  /** The next event, if its time is not after `until`. */
  pop(until: Time): Event | null {
    if (this.#head === this.#tail && !this.#advance(until)) return null;
    const head = this.#head;
    const time = this.#sortedTimes[head]!;
    if (time > until) return null;
    this.#head = head + 1;
    this.#now = time;
    const place = this.#sorted[head]!;
    const event = this.#events[place]!;
    this.#events[place] = null;
    this.#free[this.#freeCount++] = place;
    event.isPosted = false;
    return event;
  }

  /** Into the wheel. */
  #put(time: Time, place: number): void {
    const ends = this.#ends;
    let level = 0;
    while (time >= ends[level]!) level++;
    const slot = firstSlots[level]! + (((time - this.#starts[level]!) * inverseWidths[level]!) | 0);
    const count = this.#counts[slot]!++;
    const offset = count % blockSize;
    if (offset === 0) {
      this.#lastBlocks[slot] = this.#takeBlock(this.#lastBlocks[slot]!);
      if (count === 0) this.#occupy(slot);
    }
    const at = (this.#lastBlocks[slot]! << blockBits) + offset;
    this.#times[at] = time;
    this.#places[at] = place;
  }

  /** Among the sorted events, after all with the same time. */
  #insert(time: Time, place: number): void {
    if (this.#tail === this.#sorted.length) this.#makeRoom();
    const times = this.#sortedTimes;
    const sorted = this.#sorted;
    const head = this.#head;
    let at = this.#tail++;
    while (at > head && times[at - 1]! > time) {
      times[at] = times[at - 1]!;
      sorted[at] = sorted[at - 1]!;
      at--;
    }
    times[at] = time;
    sorted[at] = place;
    // At level 0 all times are equal: the new event went to the end.
    if (this.#tail - head > tooMany && this.#level > 0) this.#putBack();
  }

  /** Sorts the next events; false when there is none until then. Opens no slot that begins later, since an earlier event may still be pushed. */
  #advance(until: Time): boolean {
    while (this.size > 0) {
      const slot = this.#firstOccupied();
      const level = levelsOfSlots[slot >> 10]!;
      const start = this.#starts[level]! + (slot - firstSlots[level]!) * widths[level]!;
      if (start > until) return false;
      const block = this.#lastBlocks[slot]!;
      const count = this.#counts[slot]!;
      this.#vacate(slot);
      if (level === 0 || count <= fewEnough) {
        this.#open(level, start, start);
        this.#limit = start + widths[level]!;
        this.#sort(block, count);
        return true;
      }
      this.#open(level, start, start + widths[level]!);
      this.#spread(block, count);
    }
    return false;
  }

  /** Lets the slots of the level below span `start` to `end`, and takes the levels under it out of use. */
  #open(level: number, start: Time, end: Time): void {
    this.#level = level;
    this.#start = start;
    this.#limit = start;
    for (let below = 0; below < level; below++) {
      this.#starts[below] = start;
      this.#ends[below] = start;
    }
    if (level > 0) this.#ends[level - 1] = end;
  }

  /** Sorts the events of a chain of blocks by insertion, beginning with the last pushed. */
  #sort(block: number, count: number): void {
    this.#head = 0;
    this.#tail = count;
    while (this.#sorted.length < count) this.#makeRoom();
    const times = this.#sortedTimes;
    const sorted = this.#sorted;
    let left = count;
    while (block !== 0) {
      const first = block << blockBits;
      for (let from = first + ((left - 1) % blockSize); from >= first; from--) {
        const time = this.#times[from]!;
        let at = --left;
        while (at + 1 < count && times[at + 1]! < time) {
          times[at] = times[at + 1]!;
          sorted[at] = sorted[at + 1]!;
          at++;
        }
        times[at] = time;
        sorted[at] = this.#places[from]!;
      }
      block = this.#giveBlock(block);
    }
  }

  /** Puts the events of a chain of blocks back into the wheel, beginning with the first pushed. */
  #spread(last: number, count: number): void {
    let block = this.#turnRound(last);
    let left = count;
    while (block !== 0) {
      const first = block << blockBits;
      const end = first + Math.min(left, blockSize);
      // They will fire soon. Touched here, they are fetched from memory in parallel; when they fire, the processor would wait for each.
      for (let at = first; at < end; at++) {
        assert(this.#events[this.#places[at]!]!.isPosted, "an event in the queue is posted");
      }
      for (let at = first; at < end; at++) this.#put(this.#times[at]!, this.#places[at]!);
      left -= blockSize;
      block = this.#giveBlock(block);
    }
  }

  /** Moves the sorted events into the slots of the level below the one they came from. */
  #putBack(): void {
    const head = this.#head;
    const tail = this.#tail;
    this.#head = 0;
    this.#tail = 0;
    this.#open(this.#level, this.#start, this.#start + widths[this.#level]!);
    for (let at = head; at < tail; at++) this.#put(this.#sortedTimes[at]!, this.#sorted[at]!);
  }

  #occupy(slot: number): void {
    const word = slot >> 5;
    this.#occupied[word]! |= 1 << slot;
    this.#occupiedWords[word >> 5]! |= 1 << word;
  }

  #vacate(slot: number): void {
    this.#lastBlocks[slot] = 0;
    this.#counts[slot] = 0;
    const word = slot >> 5;
    this.#occupied[word]! &= ~(1 << slot);
    if (this.#occupied[word] === 0) this.#occupiedWords[word >> 5]! &= ~(1 << word);
  }

  /** The first occupied slot of a queue that is not empty: lower levels are earlier. */
  #firstOccupied(): number {
    let at = 0;
    while (this.#occupiedWords[at] === 0) at++;
    const word = 32 * at + lowestBit(this.#occupiedWords[at]!);
    return 32 * word + lowestBit(this.#occupied[word]!);
  }

  #takeBlock(previous: number): number {
    let block = this.#freeBlock;
    if (block !== 0) this.#freeBlock = this.#previous[block]!;
    else {
      if (this.#usedBlocks === this.#previous.length) this.#makeBlocks();
      block = this.#usedBlocks++;
    }
    this.#previous[block] = previous;
    return block;
  }

  /** Frees a block; returns the one before it. */
  #giveBlock(block: number): number {
    const previous = this.#previous[block]!;
    this.#previous[block] = this.#freeBlock;
    this.#freeBlock = block;
    return previous;
  }

  /** Reverses a chain of blocks; returns its new last block. */
  #turnRound(last: number): number {
    let turned = 0;
    for (let block = last; block !== 0; ) {
      const previous = this.#previous[block]!;
      this.#previous[block] = turned;
      turned = block;
      block = previous;
    }
    return turned;
  }

  /** Moves the sorted events to the front of their arrays, or into arrays of twice the size. */
  #makeRoom(): void {
    const head = this.#head;
    const tail = this.#tail;
    if (2 * (tail - head) >= this.#sorted.length) {
      this.#sortedTimes = copied(this.#sortedTimes, new Float64Array(2 * this.#sorted.length));
      this.#sorted = copied(this.#sorted, new Int32Array(2 * this.#sorted.length));
    }
    this.#sortedTimes.copyWithin(0, head, tail);
    this.#sorted.copyWithin(0, head, tail);
    this.#head = 0;
    this.#tail = tail - head;
  }

  #makeBlocks(): void {
    this.#times = copied(this.#times, new Float64Array(2 * this.#times.length));
    this.#places = copied(this.#places, new Int32Array(2 * this.#places.length));
    this.#previous = copied(this.#previous, new Int32Array(2 * this.#previous.length));
  }

  #makePlaces(): void {
    const count = this.#events.length;
    this.#free = new Int32Array(2 * count);
    for (let place = 2 * count - 1; place >= count; place--) this.#free[this.#freeCount++] = place;
    for (let i = 0; i < count; i++) this.#events.push(null);
  }
}

function copied<A extends Float64Array | Int32Array>(from: A, to: A): A {
  to.set(from);
  return to;
}

function lowestBit(bits: number): number {
  return 31 - Math.clz32(bits & -bits);
}
