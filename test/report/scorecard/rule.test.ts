import { expect, test } from "vitest";
import { isUnsteady, regressionIn, significantChange } from "../../../src/report/scorecard/rule.ts";
import { runsOf, seeds, time } from "../gate/support.ts";

const strictness = { threshold: 0.25, tests: 1 };
const sideOf = (values) => runsOf({ [time]: values });
const regression = (values, others, fields = {}) =>
  regressionIn(time, sideOf(values), sideOf(others), { ...strictness, ...fields });

test.each([
  [125, null],
  [126, { isClear: true }],
])("with a threshold of a quarter, %i against 100 in every seed gives %j", (value, expected) => {
  expect(regression(seeds(10, value), seeds(10, 100))).toEqual(expected);
});

test("runs are paired by their seeds, and a seed that only one side has is left out", () => {
  const runs = sideOf([200, 2000, 9e9]).toReversed();
  expect(regressionIn(time, runs, sideOf([100, 1000]), strictness)).toEqual({ isClear: false });
});

test.each([
  ["all seeds are worse, one by just the threshold", [125, 150, 130], false, true],
  ["one seed is within the threshold", [124, 150, 130], false, false],
  ["two of three seeds raise the mean by half", [100, 150, 200], true, true],
  ["they raise it by a little less", [100, 150, 199], true, false],
  ["they do, but every seed must", [100, 150, 200], false, false],
  ["three of five seeds double it", [100, 100, 150, 150, 500], true, false],
])("an unproven regression where %s", (_, values, heedsMostSeeds, isLikely) => {
  const found = regression(values, seeds(values.length, 100), { heedsMostSeeds, tests: 1000 });
  expect(found).toEqual(isLikely ? { isClear: false } : null);
});

test("a lower bound can lose, but not win", () => {
  expect(regression(seeds(5, ">200"), seeds(5, 100))).toMatchObject({ isClear: true });
  expect(regression(seeds(5, ">200"), seeds(5, ">100"))).toBeNull();
});

test("a faster side is not better if one more of its seeds never finished", () => {
  const direction = (before, after) => significantChange(time, sideOf(before), sideOf(after), strictness);
  expect(direction(seeds(20, 200), seeds(20, 100, null))).toBeNull();
  expect(direction(seeds(20, 200, null), seeds(20, 100, null))).toBe("better");
});

test.each([
  [[0, 0, 9], false],
  [[0, 0, 9, 9], true],
  [[0, null], true],
])("a steady rate whose seeds still need %j is unsteady: %s", (needs, expected) => {
  expect(isUnsteady(runsOf({ "steady.needs": needs }), "steady.wirePerSecond")).toBe(expected);
});
