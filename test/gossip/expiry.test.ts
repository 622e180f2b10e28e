import { expect, onTestFinished, test, vi } from "vitest";
import { Key } from "../../src/gossip/keys.ts";
import { later, never, type Stamp } from "../../src/gossip/stamp.ts";
import { ExpiryQueue } from "../../src/gossip/store/expiry.ts";
import { KeyTable } from "../../src/gossip/store/key-table.ts";
import { InfoTable } from "../../src/gossip/store/records/info-table.ts";
import { noInfo } from "../../src/gossip/store/records/infos.ts";
import { Records } from "../../src/gossip/store/records/records.ts";
import fc, { cases } from "../property.ts";
import { arbitraryStamp } from "./messages-support.ts";
import { info } from "./support.ts";

const table = new KeyTable();
const keyOf = (text: string) => table.retain(new Key(text));
const keys = Array.from({ length: 6 }, (_, index) => keyOf(`expiry ${index}`));
const key = fc.constantFrom(...keys);
/** Within the second for which it looks ahead, and far beyond. */
const span = fc.oneof(fc.nat(30), fc.nat(3_000_000_000), fc.integer({ min: 1, max: 2 ** 53 }));
const step = fc.oneof(
  { weight: 4, arbitrary: fc.record({ watch: key, within: span }) },
  { weight: 1, arbitrary: fc.record({ watch: key, end: fc.oneof(fc.constant(never), arbitraryStamp) }) },
  { weight: 1, arbitrary: fc.record({ forget: key }) },
  { weight: 3, arbitrary: fc.record({ passes: span }) },
);

/** A queue, and what a store does around it. */
function queueWithStore() {
  const { infos } = new Records({ isChecked: true, keys: table });
  const held = new InfoTable();
  const queue = new ExpiryQueue(infos, held);
  return {
    watch({ index, text }: Key, ttlStamp: Stamp) {
      held.set(index, infos.create(info({ key: text, ttlStamp }).record, 0), 0);
      queue.watch(index, ttlStamp);
    },
    forget: ({ index }: Key) => held.set(index, noInfo, 0),
    popEnded(now: Stamp) {
      const index = queue.popEnded(now);
      if (index >= 0) held.set(index, noInfo, 0);
      return index;
    },
  };
}

test("S11: returns each key once when its last known expiry time has passed", async () => {
  await fc.assert(
    fc.property(fc.array(step, { maxLength: 80 }), (steps) => {
      const queue = queueWithStore();
      const model = new Map<number, Stamp>();
      let now: Stamp = 0;
      for (const step of steps) {
        if ("watch" in step) {
          const end = "end" in step ? step.end : later(now, step.within);
          queue.watch(step.watch, end);
          model.set(step.watch.index, end);
        } else if ("forget" in step) {
          queue.forget(step.forget);
          model.delete(step.forget.index);
        } else {
          now = later(now, step.passes);
          const found: number[] = [];
          for (let index = queue.popEnded(now); index >= 0; index = queue.popEnded(now)) found.push(index);
          const expected = [...model].filter(([, end]) => end <= now && end !== never).map(([index]) => index);
          expect(found.toSorted((a, b) => a - b)).toEqual(expected.toSorted((a, b) => a - b));
          for (const index of found) model.delete(index);
        }
      }
    }),
    { numRuns: cases(300) },
  );
});

test("S11: finds each of many keys at its own time, in whatever order they came", () => {
  const many = Array.from({ length: 40 }, (_, index) => keyOf(`expiry ${index}`));
  const queue = queueWithStore();
  expect(queue.popEnded(0)).toBe(-1);
  // 7 and 41 have no common factor, so each time from 1 to 40 comes once.
  for (const [place, key] of many.entries()) queue.watch(key, (7 * (place + 1)) % 41);
  const found = many.map((_, time) => {
    const ended = queue.popEnded(time + 1);
    return many.findIndex(({ index }) => index === ended);
  });
  expect(found.map((place) => (7 * (place + 1)) % 41)).toEqual(many.map((_, time) => time + 1));
});

test("S11: does not scan the store again until an info may have expired", () => {
  const queue = queueWithStore();
  const [first] = keys as [Key];
  queue.watch(first, 60e9);
  queue.popEnded(0);
  const reads = vi.spyOn(InfoTable.prototype, "infoAt");
  onTestFinished(() => reads.mockRestore());
  for (let second = 1; second < 60; second++) queue.popEnded(second * 1e9);
  expect(reads).not.toHaveBeenCalled();
  expect(queue.popEnded(60e9)).toBe(first.index);
});
