import { describe, expect, test } from "vitest";
import { isMedianJump } from "../../../src/report/scorecard/median-jump.ts";
import { folderWith, gossipsim } from "../../cli/support.ts";
import { median, tail, times, verdictsOn } from "./commands.ts";

const average = "dissemination.t99.mean";

/** The statistics of updates, given as [how many, milliseconds] in rising order, by nearest rank. */
function updates(...modes) {
  const all = modes.flatMap(([count, ms]) => Array(count).fill(ms * 1e6));
  const rank = (percent) => all[Math.ceil((percent * all.length) / 100) - 1];
  return { [median]: rank(50), [average]: all.reduce((a, b) => a + b) / all.length, [tail]: rank(99) };
}

const even = updates([50, 100], [50, 140]);
const tipped = updates([49, 100], [50, 140]);

test.each([3, 8, 19])("one update that tips the median in %i of 20 seeds decides nothing", (count) => {
  const sides = [times(20, even), [...times(count, tipped), ...times(20 - count, even)]];
  for (const [before, after] of [sides, sides.toReversed()]) {
    const { check, compare, sweep, tune } = verdictsOn(before, after);
    expect([check.result, compare.best, sweep.best, tune.best]).toEqual(["ok", [], [], []]);
  }
});

test("a comparison shows the median's ratio, and calls no side better for it", () => {
  const { rows, sentences } = verdictsOn(times(20, even), [even, ...times(19, tipped)]).compare;
  expect([rows.find(({ metric }) => metric === median).cells[1].ratio, sentences]).toEqual(["1.4×", []]);
});

test("a check passes a jump that triples the median of a rarer kind of key", () => {
  const ofKind = (kind, metrics) => Object.entries(metrics).map(([name, value]) => [`${name}.${kind}`, value]);
  const side = (rare) =>
    times(
      20,
      Object.fromEntries([
        ...ofKind("a:*", { ...even, "workload.updates": 1000 }),
        ...ofKind("b:*", { ...rare, "workload.updates": 100 }),
      ]),
    );
  const before = side(updates([50, 100], [50, 300]));
  const resultOf = (rare) => verdictsOn(before, [before[0], ...side(rare).slice(1)]).check.result;
  expect(resultOf(updates([49, 100], [51, 300]))).toBe("ok");
  expect(resultOf(updates([50, 110], [50, 300]))).toBe("worse");
});

test.each([
  ["the faster half is 8 % slower", even, updates([50, 108], [50, 140])],
  ["a fifth of the updates change modes", even, updates([30, 100], [70, 140])],
  ["a partition dominates the mean", updates([60, 100], [40, 9000]), updates([60, 110], [40, 9000])],
  ["a faster tail makes up for it in the mean", even, updates([100, 120])],
])("a higher median is a regression where %s", (_, before, after) => {
  for (const first of [before, after]) {
    const { metrics } = verdictsOn(times(20, before), [first, ...times(19, after)]).check;
    expect(metrics.find(({ metric }) => metric.name === median).result).toBe("worse");
  }
});

test.each([
  ["most updates slow down", updates([80, 21], [18, 100], [2, 200]), updates([80, 31], [18, 56], [2, 200])],
  ["the middle fifth slows down", updates([40, 20], [20, 50], [40, 200]), updates([40, 20], [20, 65], [40, 200])],
  ["a tipped update looks the same", even, tipped],
])("a median that rises in every seed fails although the mean and p99 hold: %s", (_, before, after) => {
  const { check, compare } = verdictsOn(times(20, before), times(20, after));
  expect([check.result, compare.best]).toEqual(["worse", [0]]);
});

describe("runs with an interquartile mean", () => {
  const iqm = "dissemination.t99.iqm";
  const side = (statistics, ms: number) => times(20, { ...statistics, [iqm]: ms * 1e6 });
  const resultOf = ({ metrics }, name: string) => metrics.find(({ metric }) => metric.name === name).result;

  test("a median that tips in every seed decides nothing, but stays among a check's results", () => {
    const { check, compare, sweep, tune } = verdictsOn(side(even, 120), side(tipped, 120.4));
    expect([check.result, resultOf(check, median), compare.best, sweep.best, tune.best]).toEqual([
      "ok",
      "ok",
      [],
      [],
      [],
    ]);
    expect(compare.sentences).toEqual([]);
  });

  test("where both rise, tune names the median", () => {
    const { check, compare, tune } = verdictsOn(side(even, 120), side(updates([50, 120], [50, 140]), 130));
    expect([resultOf(check, iqm), resultOf(check, median), compare.best]).toEqual(["worse", "worse", [0]]);
    expect(tune.sentences[0]).toMatch(/^before is better than after in "median update"/);
  });

  test("a slowdown counts although the median holds", () => {
    const [before, after] = [140, 170].map((ms) => updates([50, 100], [48, ms], [2, 300]));
    const { check, compare } = verdictsOn(side(before, 120), side(after, 135));
    expect([check.result, resultOf(check, median), compare.best]).toEqual(["worse", "ok", [0]]);
  });

  test("no median is excused as a jump", () => {
    const pairs = (more: object) =>
      [even, tipped].map((after) => [even, after].map((one) => ({ metrics: { ...one, ...more } })));
    expect([{}, { [iqm]: 1 }].map((more) => isMedianJump(median, pairs(more), 0.05))).toEqual([true, false]);
  });
});

describe("from 100 in every statistic, with a threshold of a quarter", () => {
  const run = ([p50, mean, p99], censored = []) => ({
    metrics: { [median]: p50, [average]: mean, [tail]: p99 },
    censored,
  });
  const pairsTo = (...runs) => runs.map((after) => [run([100, 100, 100]), after]);
  /** The median stays in every other seed, and moves twice as far in the rest. */
  const inHalf = (...runs) =>
    pairsTo(
      ...runs.map((one, seed) => ({
        ...one,
        metrics: { ...one.metrics, [median]: seed % 2 ? 100 : 2 * one.metrics[median] - 100 },
      })),
    );
  const twiceTo = (after) => inHalf(after, after);

  test.each([
    [[140, 109, 100], true],
    [[140, 110, 100], false],
    [[140, 90, 100], false],
    [[300, 125, 125], true],
    [[300, 126, 100], false],
    [[300, 100, 126], false],
    [[140, null, 100], false],
  ])("a median, mean and p99 of %j are a jump: %s", (values, expected) => {
    expect(isMedianJump(median, twiceTo(run(values)), 0.25)).toBe(expected);
  });

  // The margin must be below 10. It is 12.706 × the scatter with 2 seeds, and 2.093 / √19 × the scatter with 20.
  test.each([
    [2, 0.78, true],
    [2, 0.79, false],
    [20, 20.8, true],
    [20, 20.9, false],
    [1, 0, false],
  ])("with %i seeds whose means are off by ±%f, a median of 140 is a jump: %s", (seeds, scatter, expected) => {
    const runs = Array.from({ length: seeds }, (_, seed) => run([140, 100 + (seed % 2 ? scatter : -scatter), 100]));
    expect(isMedianJump(median, inHalf(...runs), 0.25)).toBe(expected);
  });

  test.each([
    [109, 171, true],
    [110, 170, false],
    [90, 190, false],
  ])("medians of %i and %i are a jump: %s", (first, second, expected) => {
    expect(isMedianJump(median, pairsTo(run([first, 100, 100]), run([second, 100, 100])), 0.25)).toBe(expected);
  });

  test("a lower bound excuses nothing, and only the median is excused", () => {
    expect(isMedianJump(median, twiceTo(run([140, 100, 100], [average])), 0.25)).toBe(false);
    expect(isMedianJump("dissemination.t99.p90", twiceTo(run([140, 100, 100])), 0.25)).toBe(false);
    expect(isMedianJump(median, [], 0.25)).toBe(false);
  });
});

test("init's scenario passes with a slightly different period, but not with slower links", {
  tags: "slow",
}, async () => {
  const folder = folderWith();
  const check = (...args) => gossipsim(folder, ["check", "my.yaml", "--no-html", ...args]);
  await gossipsim(folder, ["init", "my.yaml"]);
  await check("--update");
  expect(await check("--strict", "--set", "workload.0.every=1.96s")).toMatchObject({
    code: 0,
    out: expect.stringMatching(/typical update \(IQM\) .*\n.*slow update/),
  });
  expect(await check("--set", "network.sites.latency=50ms")).toMatchObject({
    code: 1,
    out: expect.stringMatching(/typical update \(IQM\) .* worse/),
  });
});
