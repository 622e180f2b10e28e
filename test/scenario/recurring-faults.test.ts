import { expect, test } from "vitest";
import { faultSeries } from "../../src/scenario/faults/series.ts";

const recurring = { kind: "partition", at: 10, within: 0, every: 20, times: 3, for: 8 };

test("five outages are reported one by one, and six as a series, whatever their kinds", () => {
  const outages = ["crash", "pause", "stop", "crash", "powerOff", "crash"].map((kind) => ({ kind, each: 0 }));
  expect(faultSeries([...outages.slice(1), recurring])).toEqual([[0], [1], [2], [3], [4], [5]]);
  expect(faultSeries([recurring, ...outages])).toEqual([[0], [1, 2, 3, 4, 5, 6]]);
});
