import { describe, expect, test } from "vitest";
import { Event } from "../../src/kernel/event.ts";
import { EventQueue } from "../../src/kernel/event-queue.ts";
import fc, { cases } from "../property.ts";

/** Of the slots of each level. */
const widths = [1, 512, 64 * 1024, 1024 ** 2, 8 * 1024 ** 3, 8 * 1024 ** 4];

class Nothing extends Event {
  override fire(): void {}
}

/** The queue's twin: a list that is sorted anew after every push; the sort is stable. */
class SortedList {
  readonly waiting: { time: number; event: Event }[] = [];

  push(time: number, event: Event): void {
    this.waiting.push({ time, event });
    this.waiting.sort((a, b) => a.time - b.time || a.event.nodeId - b.event.nodeId);
  }

  pop(until: number): Event | null {
    const next = this.waiting[0];
    if (next === undefined || next.time > until) return null;
    this.waiting.shift();
    return next.event;
  }
}

/** Both, side by side; a time is what a test makes of the present. */
class Pair {
  readonly queue = new EventQueue();
  readonly list = new SortedList();
  readonly idle: Event[] = [];
  now = 0;
  pushed = 0;

  push(time: number): void {
    if (time < this.now || time > Number.MAX_SAFE_INTEGER) return;
    const event = this.idle.pop() ?? new Nothing();
    event.nodeId = ((++this.pushed * 7919) % 11) % 4;
    this.queue.push(time, event);
    this.list.push(time, event);
    expect(event.isPosted).toBe(true);
    this.agree();
  }

  pop(until: number): Event | null {
    const next = this.list.waiting[0];
    const event = this.queue.pop(until);
    expect(event).toBe(this.list.pop(until));
    if (event !== null) {
      this.now = next!.time;
      this.idle.push(event);
      expect([this.queue.now, event.isPosted]).toEqual([this.now, false]);
    } else if (until > this.now && until <= Number.MAX_SAFE_INTEGER) this.now = until;
    this.agree();
    return event;
  }

  agree(): void {
    expect(this.queue.size).toBe(this.list.waiting.length);
  }

  drain(): void {
    while (this.pop(Number.POSITIVE_INFINITY) !== null);
    expect(this.list.waiting).toEqual([]);
  }
}

/** An operation for each value that is drawn. */
function operationOf<Value>(values: fc.Arbitrary<Value>, operate: (pair: Pair, value: Value) => void) {
  return values.map((value) => (pair: Pair) => operate(pair, value));
}

/** From nothing to a hundred days, all magnitudes alike. */
const delay = fc
  .tuple(fc.integer({ min: 0, max: 52 }), fc.double({ min: 1, max: 2, noNaN: true }))
  .map(([bits, factor]) => (bits === 0 ? 0 : Math.floor(factor * 2 ** bits)));
const soon = fc.integer({ min: 0, max: 5 });

const push = operationOf(fc.oneof(delay, soon), (pair, after) => pair.push(pair.now + after));

const border = fc.record({
  level: fc.integer({ min: 1, max: 5 }),
  slots: fc.integer({ min: 1, max: 2 }),
  off: fc.constantFrom(-1, 0, 1),
});
/** At the next border of a slot of that level, a nanosecond before it or after. */
const pushAtBorder = operationOf(border, (pair, { level, slots, off }) => {
  const width = widths[level]!;
  pair.push((Math.floor(pair.now / width) + slots) * width + off);
});

const crowd = fc.record({ count: fc.integer({ min: 20, max: 600 }), within: delay, seed: fc.nat() });
/** Enough of them for a slot to be spread, even after it was sorted. */
const pushMany = operationOf(crowd, (pair, { count, within, seed }) => {
  for (let i = 0; i < count; i++) pair.push(pair.now + ((seed + i * 7919) % (within + 1)));
});

const pop = fc.constant((pair: Pair) => void pair.pop(Number.POSITIVE_INFINITY));
const popUntil = operationOf(delay, (pair, after) => pair.pop(pair.now + after));
const peek = operationOf(delay, (pair, after) => {
  const next = pair.list.waiting[0]?.time ?? Number.POSITIVE_INFINITY;
  expect(pair.queue.peek(pair.now + after)).toBe(next <= pair.now + after ? next : null);
});
const popMany = operationOf(fc.integer({ min: 2, max: 200 }), (pair, count) => {
  for (let i = 0; i < count; i++) pair.pop(Number.POSITIVE_INFINITY);
});

const operation = fc.oneof(
  { weight: 8, arbitrary: push },
  { weight: 4, arbitrary: pushAtBorder },
  { weight: 1, arbitrary: pushMany },
  { weight: 6, arbitrary: pop },
  { weight: 3, arbitrary: popUntil },
  { weight: 3, arbitrary: peek },
  { weight: 1, arbitrary: popMany },
);

test("behaves like a sorted list, with equal times by node, then in insertion order", async () => {
  await fc.assert(
    fc.property(fc.array(operation, { maxLength: 80 }), (operations) => {
      const pair = new Pair();
      for (const operate of operations) operate(pair);
      pair.drain();
    }),
    { numRuns: cases(300) },
  );
});

describe("many events", () => {
  // So many that slots of all levels down to this one are spread: then every border is met, with events on it from before and after.
  test.each(widths)("%d ns apart, with more inserted meanwhile", { tags: "slow" }, (width) => {
    const pair = new Pair();
    for (let i = 0; i < 300; i++) pair.push(((i * 7919) % 600) * width);
    for (let i = 0; i < 600; i++) {
      pair.pop(Number.POSITIVE_INFINITY);
      const border = (Math.floor(pair.now / width) + 1 + (i % 3)) * width;
      for (const time of [border, border - 1, border]) if (i % 2 === 0) pair.push(time);
    }
    pair.drain();
  });

  test.each([
    [100, 0],
    [30_000, 1],
  ])("among %i are prefetched %i times shortly before they are due", (count, times) => {
    class Counting extends Nothing {
      prefetched = 0;
    }
    const queue = new EventQueue((batch) => {
      for (const event of batch) (event as Counting).prefetched++;
    });
    const events = Array.from({ length: count }, () => new Counting());
    for (const [index, event] of events.entries()) queue.push(1000 * index, event);
    for (let popped = 0; popped < 50; popped++) queue.pop(5e9);
    const counts = new Set(events.slice(0, 50).map(({ prefetched }) => prefetched));
    expect([[...counts], events.at(-1)!.prefetched]).toEqual([[times], 0]);
  });

  test("at one moment come in insertion order, including those inserted meanwhile", () => {
    const queue = new EventQueue();
    const events = Array.from({ length: 20_000 }, () => new Nothing());
    for (const event of events.slice(0, 10_000)) queue.push(5e9, event);
    const popped: (Event | null)[] = [];
    for (const event of events.slice(10_000)) {
      popped.push(queue.pop(5e9));
      queue.push(5e9, event);
    }
    while (queue.size > 0) popped.push(queue.pop(5e9));
    expect(popped.every((event, i) => event === events[i])).toBe(true);
  });

  test("at one moment are ordered by node, and wait for their time", () => {
    const pair = new Pair();
    for (let i = 0; i < 200; i++) pair.push(5e9);
    pair.push(5e9 + 1);
    for (let i = 0; i < 100; i++) {
      pair.pop(5e9);
      expect([pair.queue.peek(5e9), pair.queue.pop(5e9 - 1)]).toEqual([5e9, null]);
      pair.push(5e9 + (i % 2));
    }
    pair.drain();
  });

  test("that are inserted one by one between pending ones stay in order", () => {
    const queue = new EventQueue();
    queue.push(0, new Nothing());
    queue.push(1000, new Nothing());
    expect(queue.pop(0)).not.toBeNull();
    const times = Array.from({ length: 5000 }, (_, i) => (i * 7919) % 1000);
    for (const time of times) queue.push(time, new Nothing());
    const popped: number[] = [];
    while (queue.pop(1000) !== null) popped.push(queue.now);
    expect(popped).toEqual([...times, 1000].sort((a, b) => a - b));
  });

  test("before one that was peeked at come first", () => {
    const pair = new Pair();
    pair.push(5e9);
    for (let i = 0; i < 200; i++) pair.push(6e9 + i);
    expect(pair.queue.peek(7e9)).toBe(5e9);
    for (let i = 0; i < 300; i++) pair.push(((i * 7919) % 1000) * 1e6);
    pair.drain();
  });

  test("before the earliest pending event are found", { tags: "slow" }, () => {
    const pair = new Pair();
    for (let i = 0; i < 200; i++) pair.push(i);
    pair.push(7200e9);
    while (pair.pop(1e9) !== null);
    for (let i = 0; i < 1000; i++) pair.push(1e9 + ((i * 7919) % 1000));
    pair.drain();
  });
});
