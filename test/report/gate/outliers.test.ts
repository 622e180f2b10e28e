import { expect, test } from "vitest";
import { outliersOf } from "../../../src/report/check/threshold/outliers.ts";
import { metricNamed } from "../../../src/report/metric-named.ts";
import { bytes, delivered, runsOf, time } from "./support.ts";

const outliers = (name, before, after, threshold = 0.125) =>
  outliersOf(metricNamed(name), threshold, runsOf(before), runsOf({ [name]: after })).map(({ seed }) => seed);

test.each([
  ["half as much again as the worst seed", bytes, { [bytes]: [90, 100] }, 150, 151],
  ["the baseline's own range beyond its worst seed", bytes, { [bytes]: [100, 20] }, 180, 181],
  ["the threshold below the worst share", delivered, { [delivered]: [1, 1] }, 0.875, 0.874],
  ["five square roots more for a count", "membership.falseDeaths", { "membership.falseDeaths": [8, 8] }, 27, 28],
  [
    "half as much again as the slowest sample of a median",
    time,
    { [time]: [90, 100], "dissemination.t99.max": [120, 110] },
    180,
    181,
  ],
])("a seed is an outlier only beyond %s", (_, name, before, within, beyond) => {
  expect(outliers(name, before, [within, beyond])).toEqual([2]);
});

test("a threshold above a half widens the limit", () => {
  expect(outliers(bytes, { [bytes]: [100, 100] }, [200, 201], 1)).toEqual([2]);
});

test("a time without slower samples has no limit, but must finish", () => {
  expect(outliers(time, { [time]: [1, 1], "dissemination.t99.max": [1, 1] }, [1e9, ">1", null])).toEqual([2, 3]);
});

test("nothing is an outlier if one recorded seed never finished", () => {
  expect(outliers(time, { [time]: [1, ">1"] }, [null, null])).toEqual([]);
});
