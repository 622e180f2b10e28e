import { setImmediate } from "node:timers/promises";
import { expect, test } from "vitest";
import { inParallel } from "../../../src/runner/jobs/in-parallel.ts";

test("jobs run so many at a time, and their results keep their order", async () => {
  const underWay = { now: 0, most: 0 };
  const results = await inParallel([5, 1, 3, 1, 1], 2, async (turns) => {
    underWay.most = Math.max(underWay.most, ++underWay.now);
    for (let turn = 0; turn < turns; turn++) await setImmediate();
    underWay.now--;
    return 10 * turns;
  });
  expect([results, underWay.most]).toEqual([[50, 10, 30, 10, 10], 2]);
});

test("no job begins after a failure", async () => {
  const begun = [];
  const all = inParallel([1, 2, 3, 4], 2, async (job) => {
    begun.push(job);
    if (job === 1) throw new Error("broken");
    await setImmediate();
  });
  await expect(all).rejects.toThrow("broken");
  await setImmediate();
  await setImmediate();
  expect(begun).toEqual([1, 2]);
});
