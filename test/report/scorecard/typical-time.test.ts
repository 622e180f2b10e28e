import { describe, expect, test } from "vitest";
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
  const { check, best } = verdictsOn(times(20, before), times(20, after));
  expect([check.result, best]).toEqual(["worse", [0]]);
});

describe("runs with an interquartile mean", () => {
  const iqm = "dissemination.t99.iqm";
  const side = (statistics, ms: number) => times(20, { ...statistics, [iqm]: ms * 1e6 });
  const resultOf = ({ metrics }, name: string) => metrics.find(({ metric }) => metric.name === name)?.result;

  test("a median that tips in every seed decides nothing", () => {
    const { check, best, compare, sweep, tune } = verdictsOn(side(even, 120), side(tipped, 120.4));
    expect([check.result, resultOf(check, iqm), best, sweep.best, tune.best]).toEqual(["ok", "ok", [], [], []]);
    expect(compare.sentences).toEqual([]);
  });

  test("where both rise, tune names the median", () => {
    const { check, best, tune } = verdictsOn(side(even, 120), side(updates([50, 120], [50, 140]), 130));
    expect([resultOf(check, iqm), resultOf(check, median), best]).toEqual(["worse", undefined, [0]]);
    expect(tune.sentences[0]).toMatch(/^before is better than after in "median update"/);
  });

  test("a slowdown counts although the median holds", () => {
    const [before, after] = [140, 170].map((ms) => updates([50, 100], [48, ms], [2, 300]));
    const { check, best } = verdictsOn(side(before, 120), side(after, 135));
    expect([check.result, resultOf(check, iqm), best]).toEqual(["worse", "worse", [0]]);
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
