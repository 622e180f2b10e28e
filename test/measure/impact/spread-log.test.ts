import { describe, expect, test } from "vitest";
import type { CompletedSpread, LackingVersion } from "../../../src/measure/faults/spread-watch.ts";
import { SpreadLog } from "../../../src/measure/impact/spread-log.ts";

/** `blocked` and `expired`: the fault lay on its way; `elsewhere`: another fault did; `lost`: none did. */
type Outcome = number | "lost" | "blocked" | "expired" | "elsewhere";
type Update = readonly [publishedAt: number, took: Outcome];

const repeated = (count: number, at: number, took: Outcome): Update[] => Array(count).fill([at, took]);

const onItsWay = { lost: [], blocked: [{ source: 0 }], expired: [{ source: 0 }], elsewhere: [{ source: 1 }] };

/** A fault lasts from 1,000 to 2,000, and the next one strikes at 3,000. */
function judged(updates: readonly Update[], { nextFrom = 3000 } = {}) {
  const log = new SpreadLog();
  for (const [publishedAt, took] of updates) {
    log.published(publishedAt);
    if (typeof took === "number") log.completed({ publishedAt, took } as CompletedSpread);
    else log.lacking({ since: publishedAt, isExpired: took === "expired", faults: onItsWay[took] } as LackingVersion);
  }
  return log.compare(
    { from: 0, to: 1000 },
    { from: 2000, to: 3000 },
    { from: 1000, to: 3000, nextFrom, includes: ({ source }) => source === 0 },
  );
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
    [984, "blocked", 1],
    [2984, "blocked", 1],
    [2985, "blocked", 1],
    [1500, "elsewhere", undefined],
    [2500, "lost", undefined],
    [1999, "expired", undefined],
    [2000, "expired", 1],
  ] as const)("published at %i and %s is charged to the fault: %s", (at, outcome, incomplete) => {
    expect(judged([...healthy, [at, outcome]]).incomplete).toBe(incomplete);
  });

  test("leaves recovery open only if the fault lay on its way", () => {
    const outcomes = ["blocked", "lost", "elsewhere"] as const;
    expect(outcomes.map((one) => judged([...healthy, [1500, one]]).recovered)).toEqual([null, true, true]);
  });

  test.each([
    [984, undefined],
    [985, 30],
    [2984, 30],
    [2985, undefined],
  ])("with no fault on its way, and among many at %i, is charged to the fault: %s", (at, incomplete) => {
    expect(judged([...healthy, ...repeated(30, at, "lost")]).incomplete).toBe(incomplete);
  });

  test("is not charged to a fault that had ended when another began the losses", () => {
    const before = repeated(20, 0, 10);
    const unjudged = { before: 10, after: null, recovered: null };
    expect(judged([...before, ...repeated(30, 2500, "elsewhere")])).toEqual(unjudged);
    expect(judged([...before, ...repeated(30, 2500, "lost")], { nextFrom: 2400 })).toEqual(unjudged);
  });

  test("does not cast doubt on latency that has clearly not recovered", () => {
    const updates: Update[] = [...repeated(20, 0, 10), [1500, "blocked"], ...repeated(20, 2000, 99)];
    expect(judged(updates)).toMatchObject({ recovered: false, incomplete: 1 });
  });

  test("among significantly many counts against any fault", () => {
    const updates: Update[] = [...healthy, [500, "lost"], ...repeated(30, 1500, "lost")];
    expect(judged(updates)).toMatchObject({ recovered: false, incomplete: 30 });
  });
});
