import { expect, test } from "vitest";
import { Histogram } from "../../../src/measure/stats/histogram.ts";
import { countWithin, Sample } from "../../../src/measure/stats/sample.ts";
import { median, ratioOf, replicate } from "../../../src/measure/stats/statistics.ts";
import { ids } from "../rig.ts";

test.for([
  [0, 1],
  [63, 64],
  [64, 66],
  [127, 128],
  [128, 132],
  [2 ** 37 - 1, 2 ** 37],
  [2 ** 37, 33 * 2 ** 32],
  [2 ** 50, 33 * 2 ** 45],
])("a histogram's bin for %i ends at %i", ([value, bound]) => {
  const histogram = new Histogram();
  histogram.add(value, 3);
  expect(histogram.cumulative()).toEqual([{ bound, share: 1 }]);
});

test("its quantiles are rounded up within the maximum, and a copy is independent", () => {
  const histogram = new Histogram();
  histogram.add(128, 4);
  histogram.add(1000, 1);
  histogram.add(64, 5);
  const copy = histogram.copy();
  histogram.add(1, 99);
  expect(copy.summary()).toEqual({ count: 10, mean: 183.2, min: 64, p50: 65, p90: 131, p99: 1000, max: 1000 });
});

test("a censored value ranks last, and one under way counts only beyond a limit", () => {
  const sample = new Sample();
  for (const value of ids(9).reverse()) sample.add(value);
  sample.addCensored(0);
  sample.addUnderWay(21);
  expect(sample.summary()).toMatchObject({ count: 10, p50: 5, p90: 9, p99: 9, censored: ["mean", "p99", "max"] });
  expect(sample.leastSummary()).toMatchObject({ count: 11, mean: 6, max: 21 });
  expect([0, 3, 21].map((limit) => countWithin(sample.counts(), limit))).toEqual([
    { within: 0, count: 11 },
    { within: 3, count: 11 },
    { within: 9, count: 10 },
  ]);
});

test("beyond 100,000 values a sample rounds its quantiles up, in its unit", () => {
  const sample = new Sample({ unit: 0.5 });
  for (let count = 0; count < 100_000; count++) sample.add(512);
  sample.addCensored(4000);
  expect(sample.leastSummary().p50).toBe(512);
  for (const value of [2048, 1]) sample.add(value);
  expect(sample.summary()).toMatchObject({ count: 100_003, min: 1, p50: 513.5, max: 4000, censored: ["mean", "max"] });
  expect(countWithin(sample.counts(), 514)).toEqual({ within: 100_001, count: 100_003 });
});

test("over seeds, censored runs rank after exact ones, and missing runs count as the worst", () => {
  const runs = [{ value: 30 }, { value: 4 }, { value: 2, censored: true }];
  expect([0, 2, 4].map((missing) => replicate(runs, { missing }))).toMatchObject([
    { median: 30, interval: null, censored: ["mean", "worst"] },
    { median: 30, censored: ["mean", "median", "worst"] },
    { median: null },
  ]);
  expect(replicate(runs.slice(0, 2), { worse: "lower", missing: 1 })).toMatchObject({
    median: 4,
    interval: [expect.closeTo(17 - 13 * 12.706), expect.closeTo(17 + 13 * 12.706)],
  });
  expect(median([30, 100, 4, 5])).toBe(5);
  expect([ratioOf(undefined, 1), ratioOf(1, undefined), ratioOf(1, 0)]).toEqual([null, null, null]);
});
