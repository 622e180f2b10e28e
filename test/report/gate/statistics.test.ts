import { describe, expect, test } from "vitest";
import { isClearMajority } from "../../../src/measure/stats/significance.ts";
import { marginOfError } from "../../../src/measure/stats/statistics.ts";
import { mayBeNoise } from "../../../src/report/check/threshold/gate.ts";
import { judgeFurther, judgeMetric } from "../../../src/report/check/threshold/judge.ts";
import { marginOfMean } from "../../../src/report/check/threshold/noise.ts";
import { primaryMetrics } from "../../../src/report/check/threshold/primary.ts";
import { nextSeeds, sensitivityOf, unresolvedMetrics } from "../../../src/report/check/threshold/sensitivity.ts";
import { rowsFor } from "../../../src/report/scorecard/rows.ts";
import { bytes, delivered, exact, gated, gateOn, runsOf, seeds, time } from "./support.ts";

const judge = (name, before, after, threshold = 0.05) =>
  judgeMetric(name, threshold, runsOf({ [name]: before }), runsOf({ [name]: after }));

test("a margin is Student's t times the standard error", () => {
  // The standard error of 1 and 5 is 2.
  expect(marginOfMean([1, 5])).toBeCloseTo(2 * 127.321);
  expect(marginOfError([1, 5])).toBeCloseTo(2 * 12.706);
  expect(marginOfMean([1])).toBe(Infinity);
});

// Both tails have 0.26 % for 17 of 20 and 1.2 % for 16; 0.39 % for 9 of 9 and 0.78 % for 8 of 8.
test("the sign test at 0.5 % takes 17 of 20 seeds, and at least 9", () => {
  const isClear = (count, total, tests = 1) => isClearMajority(count, total, { metric: time, tests });
  expect([isClear(17, 20), isClear(9, 9)]).toEqual([true, true]);
  expect([isClear(16, 20), isClear(8, 8), isClear(17, 20, 2)]).toEqual([false, false, false]);
});

describe("a judged metric", () => {
  test("averages the seeds that have a value on both sides", () =>
    expect(judge(bytes, [100, 200, null, 900, null], [101, 205, 7, null, 7, 5000])).toMatchObject({
      ...{ before: 150, after: 153, margin: expect.closeTo(2 * 127.321) },
      unfinished: { before: 2, after: 1 },
    }));

  test("keeps the recorded mean when no seed has a value now", () =>
    expect(judge(bytes, [1, 3], [null, null])).toMatchObject({ before: 2, after: null, margin: null }));

  test.each([
    ["the largest regression", bytes, [100, 100, 100], [101, 109, 105], 2],
    ["the largest drop of a ratio", delivered, [1, 1, 0.9], [0.99, 0.98, 1], 2],
    ["an outlier before a larger regression", bytes, [100, 200], [290, 310], 2],
    ["a seed that stopped finishing", bytes, [null, 100, 100], [null, 140, null], 3],
    ["none without a regression", bytes, [100, 100], [100, 90], null],
  ])("has as its worst seed %s", (_, name, before, after, seed) =>
    expect(judge(name, before, after).worstSeed).toBe(seed),
  );

  test.each([
    ["a rise of exactly the threshold", seeds(20, 100), seeds(20, 105), "ok"],
    ["a drop of exactly the threshold", seeds(20, 100), seeds(20, 95), "ok"],
    // At 95 %, differences of -d, 0 and d have a margin of 2.48 d.
    ["noise below twice the threshold", seeds(3, 100), [96, 100, 104], "ok"],
    ["noise above twice the threshold", seeds(3, 100), [95, 100, 105], "undecided"],
    ["an unproven rise beyond the threshold", seeds(3, 100), [105, 106, 107], "undecided"],
    ["an equal single seed", [100], [100], "ok"],
    ["seeds that now finish", seeds(20, null), seeds(20, 100), "better"],
    ["a rise beside a newly unfinished seed", seeds(20, 100, null), seeds(20, 120, null, null), "worse"],
    ["an unchanged lower bound", [">100", 100], [">100", 100], "ok"],
    ["one changed lower bound", seeds(20, 100, ">100"), seeds(20, 100, ">99"), "undecided"],
  ])("judges %s", (_, before, after, result) => expect(judge(bytes, before, after).result).toBe(result));
});

describe("an outlier", () => {
  test.each([
    ["half the worst seed", bytes, [90, 100], 0.05, 150, 151],
    ["the recorded range", bytes, [20, 100], 0.05, 180, 181],
    ["the recorded range, in any order", bytes, [100, 20], 0.125, 180, 181],
    ["a threshold above a half", bytes, [100, 100], 1, 200, 201],
    ["a large threshold", bytes, [90, 100], 2, 300, 301],
    ["the threshold alone, for a ratio", delivered, [0.5, 0.5], 0.25, 0.375, 0.37],
    ["the threshold alone, for a whole share", delivered, [1, 1], 0.125, 0.875, 0.874],
    ["half, for a share that should be low", "redundancy", [0.5, 0.5], 0.05, 0.75, 0.76],
    ["five square roots more, for a count", "connections.failed", [8, 8], 0.05, 8 + 4 + 15, 28],
    ["five square roots more, for false deaths", "membership.falseDeaths", [8, 8], 0.125, 27, 28],
  ])("lies beyond the worst seed by %s", (_, name, before, threshold, limit, beyond) =>
    expect(judge(name, before, [limit, beyond], threshold).outliers).toEqual([
      { seed: 2, value: beyond, isCensored: false, worstRecorded: Math.max(...before) },
    ]),
  );

  test.each([
    ["lies beyond the slowest recorded update", [80, 80], [90, 100], [150, 151], [2]],
    ["lies half as much again beyond that", [90, 100], [120, 110], [180, 181], [2]],
    ["without slower updates is only a seed that never finished", [1, 1], [1, 1], [1e9, ">1", null], [2, 3]],
    ["cannot exist if a recorded seed never finished", [1, ">1"], [], [null, null], []],
  ])("of a median time %s", (_, medians, slowest, after, expected) => {
    const before = runsOf({ [time]: medians, "dissemination.t99.max": slowest });
    expect(judgeMetric(time, 0.05, before, runsOf({ [time]: after })).outliers.map(({ seed }) => seed)).toEqual(
      expected,
    );
  });
});

describe("the sensitivity of a baseline", () => {
  const of = (values) => sensitivityOf(runsOf({ [bytes]: values }), gateOn(bytes))[0];
  const around100 = (count, spread) => seeds(count, 100).map((mean, index) => mean + (index % 2 ? spread : -spread));

  test("is the threshold plus the margin of two independent samples", () => {
    // 1.1 × √2 × 3.174 / √19 = 1.133 % for each unit of spread.
    const quiet = { detectable: expect.closeTo(0.05 + 0.01133, 4), seedsNeeded: 20, isTooNoisy: false };
    expect(of(around100(20, 1))).toMatchObject(quiet);
    // 20 × (11.33 / 5)² = 103 seeds.
    const noisy = { detectable: expect.closeTo(2 * 0.1133, 3), seedsNeeded: 110, isTooNoisy: true };
    expect(of(around100(20, 10))).toMatchObject(noisy);
  });

  // 2 × (1.1 × √2 × 3.174 × 10 / 5)² = 195.
  test("extrapolates few seeds with the quantile of twenty", () => expect(of(around100(2, 10)).seedsNeeded).toBe(200));

  test("is unknown with fewer than two values", () => {
    expect(of([1, null, null])).toMatchObject({ detectable: null, isTooNoisy: true, unfinished: 2 });
    expect(of([null])).toMatchObject({ detectable: null, isTooNoisy: false });
    expect(of([0, 0])).toMatchObject({ detectable: 0.05, unfinished: 0 });
  });

  test.each([
    [time, [">5", ">5"], null],
    [time, [">5", 5], 0.05],
    ["dissemination.delivered", [0, 0], null],
    ["dissemination.delivered", [1, 1], 0.05],
  ])("is not claimed for a dead cluster: %s of %j gives %s", (metric, values, detectable) => {
    expect(sensitivityOf(runsOf({ [metric]: values }), gateOn(metric))).toMatchObject([{ detectable }]);
  });

  // From twenty seeds, a spread of 23 seems to need 550, which may be overstated, and one of 30 needs 930.
  test.each([
    [20, 23, 180],
    [20, 30, 90],
    [200, 23, 0],
  ])("gives up on a metric only once it is clearly beyond 200 seeds: %i seeds, spread %i", (count, spread, more) => {
    const runs = runsOf({ [bytes]: around100(count, 10), [time]: around100(count, spread) });
    expect(nextSeeds(runs, gateOn(bytes, time), 1)).toHaveLength(more);
    expect(unresolvedMetrics(runs, gateOn(bytes, time))).toEqual(more === 180 ? [] : [time]);
  });

  test("makes an unresolvable metric secondary, unless it is the only one", () => {
    const before = { [bytes]: seeds(20, 100), [time]: around100(20, 30) };
    const shuffled = { ...before, [time]: before[time].toReversed() };
    const slower = { ...before, [time]: before[time].map((value) => 1.1 * value) };
    expect(gated(before, shuffled).gate).toMatchObject({ result: "ok", primary: [bytes] });
    expect(gated(before, slower).gate.result).toBe("worse");
    expect(gated(before, shuffled, gateOn(time)).gate).toMatchObject({ result: "undecided", primary: [time] });
  });

  test("asks for the seeds of the noisiest metric, which wrap around", () => {
    const runs = runsOf({ [bytes]: around100(20, 1), [time]: around100(20, 10) });
    const next = nextSeeds(runs, gateOn(bytes, time), 2 ** 32 - 21);
    expect([next.length, ...next.slice(0, 2)]).toEqual([90, 2 ** 32 - 1, 0]);
  });
});

describe("the primary median", () => {
  const kinds = {
    [`${time}.a`]: [1, 1],
    [`${time}.b`]: [1, 1],
    "workload.updates.a": [10, 10],
    "workload.updates.b": [6, 6],
  };

  test.each([
    ["the most frequent kind", {}, "a"],
    ["the most frequent kind over all seeds", { "workload.updates.b": [6, 15] }, "b"],
    ["the most frequent kind after the warm-up", { "warmup.updates.a": [5, 5] }, "b"],
    ["a kind that every seed has timed", { [`${time}.a`]: [1, null] }, "b"],
  ])("is that of %s", (_, columns, kind) => {
    const gate = { ...gateOn(bytes, time), isDefault: true };
    expect(primaryMetrics(gate, runsOf({ ...kinds, ...columns }))).toEqual([bytes, `${time}.${kind}`]);
  });

  test("stays that of all keys if the user has named it", () => {
    expect(primaryMetrics(gateOn(time), runsOf(kinds))).toEqual([time]);
  });
});

describe("a further metric", () => {
  const name = "detection.dead.max";
  const judged = (before, after) =>
    judgeFurther(rowsFor([before, after].flatMap(runsOf)), 0.05, runsOf(before), runsOf(after));

  test.each([
    ["a rise of exactly the threshold", seeds(20, 100), seeds(20, 105), "ok"],
    ["a clear rise", seeds(10, 100), seeds(10, 106), "worse"],
    ["a drop of exactly the threshold", seeds(20, 100), seeds(20, 95), "ok"],
    ["a clear drop", seeds(20, 100), seeds(20, 94), "better"],
    ["an unclear drop", [100, 100], [100, 10], "ok"],
    ["a drop beside a stuck seed", seeds(20, 100), seeds(20, 50, null), "ok"],
    ["a rise that one huge value blurs", seeds(20, 100), seeds(20, 106, 1e6), "worse"],
    ["one huge value alone", seeds(20, 100), seeds(20, 105, 1e6), "ok"],
    ["an unproven rise of twice the threshold", [100, 100], [110, 900], "undecided"],
    ["an unproven rise of less", [100, 100], [109, 900], "ok"],
    ["a doubled mean from four seeds of twenty", seeds(20, 100), seeds(20, 100, 900, 900, 900, 900), "undecided"],
    ["the same from three", seeds(20, 100), seeds(20, 100, 1300, 1300, 1300), "ok"],
    ["four of seven seeds stuck", seeds(7, 100), seeds(7, null, 100, 100, 100), "worse"],
    ["three of five seeds stuck", seeds(5, 100), seeds(5, null, 100, 100), "undecided"],
    ["half the seeds stuck", seeds(4, 100), seeds(4, null, 100, 100), "ok"],
    ["nearly all stuck, where one was", seeds(20, 100, null), seeds(20, null, null, 100), "worse"],
    ["the last finishing seed stuck", [">1", 1], [">1", ">1"], "undecided"],
    ["seeds that were stuck before", [">1", ">1"], [">2", ">2"], "ok"],
    ["seeds that now finish", seeds(20, ">1"), seeds(20, 1), "better"],
  ])("judges %s", (_, before, after, result) =>
    expect(judged({ [name]: before }, { [name]: after })).toMatchObject([{ result }]),
  );

  test("is left out if it is always 0, has gone, or is the time of the only kind of key", () => {
    const only = { "steady.crossSiteWirePerSecond": [0], [`${time}.a`]: [1] };
    expect(judged({ ...only, "bytes.crossSite": [1] }, only)).toEqual([]);
    expect(judged(only, { ...only, [`${time}.b`]: [1] }).map(({ metric }) => metric.name)).toEqual([`${time}.a`]);
  });

  test("covers the first 32 kinds of key by name", () => {
    const kinds = seeds(33, time).map((metric, index) => `${metric}.k${10 + index}`);
    const columns = Object.fromEntries(kinds.toReversed().map((kind) => [kind, [null, 1]]));
    expect(judged(columns, columns).map(({ metric }) => metric.name)).toEqual(kinds.slice(0, 32));
  });
});

test.each([
  ["a default metric beside a measured one", { [bytes]: [1], [time]: [null] }, "ok"],
  ["a chosen metric", { [bytes]: [1], "hops.max": [null] }, "undecided"],
  ["every metric", { [time]: [null] }, "undecided"],
])("no value for %s", (_, columns, result) => expect(gated(columns, columns).gate.result).toBe(result));

test.each([
  [bytes, [1075], true],
  [bytes, [1076], false],
  [bytes, [924], false],
  [bytes, [1000], false],
  [bytes, seeds(5, 1060), false],
  [bytes, seeds(5, 940), false],
  [time, [1500], true],
  [time, [1501], false],
])("%s going from 1000 to %j may be noise: %s", (name, after, isNoise) =>
  expect(mayBeNoise(exact({ [name]: after.map(() => 1000) }, { [name]: after }))).toBe(isNoise),
);
