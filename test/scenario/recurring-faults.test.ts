import { expect, test } from "vitest";
import { faultOverrun } from "../../src/scenario/faults/overrun.ts";
import { faultSeries } from "../../src/scenario/faults/series.ts";

/** It is last in force from 50 to 58, and back-off may take as long again. */
const recurring = { kind: "partition", at: 10, within: 0, every: 20, times: 3, for: 8 };

test.each([
  ["a recurring fault", 65, 66, recurring],
  ["a recurring fault", 66, 0, recurring],
  ["a single fault", 65, 0, { ...recurring, at: 50, every: null, times: 1 }],
])("the overrun of %s in a run of %i is %i", (_, duration, until, fault) => {
  expect(faultOverrun({ faults: [fault], duration, stop: null })).toBe(until);
});

test("five outages are reported one by one, and six as a series, whatever their kinds", () => {
  const outages = ["crash", "pause", "stop", "crash", "powerOff", "crash"].map((kind) => ({ kind, each: 0 }));
  expect(faultSeries([...outages.slice(1), recurring])).toEqual([[0], [1], [2], [3], [4], [5]]);
  expect(faultSeries([recurring, ...outages])).toEqual([[0], [1, 2, 3, 4, 5, 6]]);
});
