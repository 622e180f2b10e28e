import { expect, test } from "vitest";
import { withMeasuredBytes } from "../../src/report/compare/drawn-runs.ts";

/** 100 bytes a second, for 6 seconds. */
const wire = [0, 2, 4, 6].map((time) => [time, 100 * time]);

test.each([
  ["the whole run", {}, { "bytes.wire": 600 }, { 0: 0, 2: 200, 4: 400, 6: 600 }],
  ["a window to the end", { from: 1 }, { "bytes.wire": 500 }, { 0: 0, 1: 0, 2: 100, 4: 300, 6: 500 }],
  [
    "a window between points of the curve",
    { from: 1, to: 5 },
    { "bytes.wire": 400, "warmup.wire": 100 },
    { 0: 0, 1: 0, 2: 100, 4: 300, 5: 400, 6: 400 },
  ],
  ["a window without a warm-up", { from: 2, to: 5 }, { "bytes.wire": 300 }, { 0: 0, 2: 0, 4: 200, 5: 300, 6: 300 }],
  ["a window that the run never reached", { from: 7 }, { "bytes.wire": 0 }, { 0: 0, 2: 0, 4: 0, 6: 0 }],
])("the curve of bytes counts only %s", (_, measure, metrics, byTime) => {
  const { measured } = withMeasuredBytes({ wire }, metrics, { measure });
  expect(measured).toEqual(Object.entries(byTime).map(([time, bytes]) => [Number(time), bytes]));
});
