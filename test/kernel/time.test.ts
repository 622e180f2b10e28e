import { expect, test } from "vitest";
import { roundUp } from "../../src/kernel/time.ts";

test("rounding up leaves a multiple of the step as it is", () => {
  expect([0, 1, 9, 10, 11].map((time) => roundUp(time, 10))).toEqual([0, 10, 10, 10, 20]);
});
