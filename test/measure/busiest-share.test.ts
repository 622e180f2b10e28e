import { expect, test } from "vitest";
import { busiestShare } from "../../src/measure/busiest-share.ts";

test.for<[string, number[], number[], number | null]>([
  ["a lead that repeats lasts", [7, 1, 1, 1], [14, 2, 2, 2], 0.7],
  ["leads that move from node to node are luck", [3, 1, 2, 2], [2, 2, 3, 1], 0.25],
  ["one node's lead in both halves counts for little among lucky nodes", [14, 16, 4, 6], [14, 4, 12, 10], 0.25],
  ["an empty half leaves the window's share", [0, 0, 0, 0], [5, 1, 1, 1], 0.625],
  ["without traffic there is no share", [0, 0], [0, 0], null],
])("%s", ([, first, second, expected]) => {
  const whole = Float64Array.from(first, (bytes, node) => bytes + second[node]);
  expect(busiestShare(Float64Array.from(first), whole)).toEqual(expected && expect.closeTo(expected, 9));
});
