import { describe, expect, test } from "vitest";
import { SpreadLog } from "../../../src/measure/impact/spread-log.ts";
import type { CompletedSpread, LackingVersion } from "../../../src/measure/spread-watch.ts";

type Outcome = number | "lost" | "expired";
type Update = readonly [publishedAt: number, took: Outcome];

const repeated = (count: number, at: number, took: Outcome): Update[] => Array(count).fill([at, took]);

/** A fault lasts from 1,000 to 2,000, and the next one strikes at 3,000. */
function judged(updates: readonly Update[], { drops = true } = {}) {
  const log = new SpreadLog();
  for (const [publishedAt, took] of updates) {
    log.published(publishedAt);
    if (typeof took === "number") log.completed({ publishedAt, took } as CompletedSpread);
    else log.lacking({ since: publishedAt, isExpired: took === "expired" } as LackingVersion);
  }
  return log.compare({ from: 0, to: 1000 }, { from: 2000, to: 3000 }, { from: 1000, to: 3000 }, drops);
}

describe("the time before a fault", () => {
  test.each([
    [[9], 9],
    [[100, 9, 20], 100],
    [[100, 9, 30, 20], 30],
    [[100, 9, 30, 20, 40], 40],
  ])("of %j is the upper quartile, %i", (times, quartile) => {
    expect(judged(times.map((took) => [0, took])).before).toBe(quartile);
  });

  test("leaves out an update that was still under way when it struck", () => {
    expect([10, 11].map((took) => judged([[990, took]]).before)).toEqual([10, null]);
  });
});

describe("latency", () => {
  // Fisher's test gives 1/252 for five slow updates after five quick ones, and 1/70 for four after four.
  test.each([
    [5, 15, true],
    [5, 16, false],
    [4, 16, null],
  ])("of %i updates that take %i instead of 10 has recovered: %s", (count, took, recovered) => {
    const updates = [...repeated(count, 0, 10), ...repeated(count, 2000, took)];
    expect(judged(updates)).toEqual({ before: 10, after: took, recovered });
  });

  test.each([
    [1999, null],
    [2000, 12],
    [2984, 12],
    [2985, null],
  ])("is judged by updates that had time to arrive in the calm: one at %i gives %s", (at, after) => {
    expect(judged([...repeated(1, 0, 10), [at, 12]]).after).toBe(after);
  });

  test("counts lost updates as the slowest", () => {
    const afterLosing = (lost: number) =>
      judged([[0, 10], ...repeated(3, 2000, 10), ...repeated(lost, 2000, "lost")]).after;
    expect([1, 2].map(afterLosing)).toEqual([10, null]);
  });
});

describe("a lost update", () => {
  const healthy = [...repeated(20, 0, 10), ...repeated(20, 2000, 10)];

  test.each([
    [984, "lost", undefined],
    [985, "lost", 1],
    [2984, "lost", 1],
    [2985, "lost", undefined],
    [1999, "expired", undefined],
    [2000, "expired", 1],
  ] as const)("published at %i and %s is charged to the fault: %s", (at, outcome, incomplete) => {
    expect(judged([...healthy, [at, outcome]]).incomplete).toBe(incomplete);
  });

  test("leaves recovery open, unless the fault drops nothing or updates were lost before it", () => {
    const updates: Update[] = [...healthy, [1500, "lost"]];
    expect(judged(updates).recovered).toBeNull();
    expect(judged(updates, { drops: false }).recovered).toBe(true);
    expect(judged([...updates, [500, "lost"]]).recovered).toBe(true);
  });

  test("does not cast doubt on latency that has clearly not recovered", () => {
    const updates: Update[] = [...repeated(20, 0, 10), [1500, "lost"], ...repeated(20, 2000, 99)];
    expect(judged(updates)).toMatchObject({ recovered: false, incomplete: 1 });
  });

  test("among significantly many counts against any fault", () => {
    const updates: Update[] = [...healthy, [500, "lost"], ...repeated(30, 1500, "lost")];
    expect(judged(updates, { drops: false })).toMatchObject({ recovered: false, incomplete: 30 });
  });
});
