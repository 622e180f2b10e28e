import { beforeAll, expect, test } from "vitest";
import { growthOf } from "./leftovers.ts";
import { randomWorld } from "./random-world.ts";

/** Bytes. A log entry for each message would take ten times as much. */
const limit = 400_000;

/** With several nodes and some ten thousand messages in the time that is measured. */
const busy = [2, 11];

// What the program compiles in its first run stays in memory, too.
beforeAll(async () => {
  for (const seed of busy) await growthOf(randomWorld(seed));
});

test.each(busy)("random world %i holds no more the longer it lasts", async (seed) => {
  expect(await growthOf(randomWorld(seed))).toBeLessThan(limit);
});

test("a list that is never emptied would be noticed", async () => {
  const held: unknown[] = [];
  const leak = { messageReceived: (time: number, node: number) => void held.push({ time, node }) };
  expect(await growthOf(randomWorld(busy[0]!), [leak])).toBeGreaterThan(limit);
  expect(held.length).toBeGreaterThan(10_000);
});
