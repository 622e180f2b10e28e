import seedrandom from "seedrandom";
import { expect, test } from "vitest";
import { fitPowerLaw, trendOf } from "../../../src/studies/sweep/report/trend.ts";

function trendOver(xs: number[], valuesAt: (x: number, index: number) => number[]) {
  const levels = xs.map((x, index) => ({ x, values: valuesAt(x, index) }));
  return trendOf(levels, fitPowerLaw(levels.flatMap(({ x, values }) => values.map((cost) => ({ x, cost })))))!;
}

const laws: [string, RegExp, (n: number) => number][] = [
  ["7", /constant|unclear/, () => 7],
  ["log2 n + ln n", /logarithmic/, (n) => Math.log2(n) + Math.log(n)],
  ["20 + ln n", /logarithmic/, (n) => 20 + Math.log(n)],
  ["the cube root of n", /power/, Math.cbrt],
  ["n squared", /power/, (n) => n * n],
  ["1 / n", /power/, (n) => 1 / n],
  ["100 + n", /linear/, (n) => 100 + n],
  ["a step", /irregular/, (n) => (n < 100 ? 1 : 50)],
];

test.for(laws)("%s is recognized under noise of ± 10 %% in nine of ten sweeps", ([name, shape, law]) => {
  const random = seedrandom(name);
  const noisy = (n: number) => Array.from({ length: 8 }, () => law(n) * (0.9 + 0.2 * random()));
  const shapes = Array.from({ length: 100 }, () => trendOver([8, 32, 128, 512], noisy).shape);
  expect(shapes.filter((found) => shape.test(found)).length).toBeGreaterThanOrEqual(90);
});

test.for([
  [[4, 25, 47, 54], 1],
  [[0, 0, 1, 90], 1],
  [[60, 60, 59, 2], -1],
  [[5, 9, 4, 6], 0],
] as const)("one seed of %j has the direction %i, whatever fits", ([values, direction]) => {
  const trend = trendOver([3, 4, 5, 6], (_, index) => [values[index]!]);
  expect([trend.direction, trend.shape === "unclear"]).toEqual([direction, direction === 0]);
});

test("a logarithm has its coefficients, and a rival over a short range", () => {
  expect(trendOver([16, 32, 64], (n) => [3 + 2 * Math.log2(n)])).toMatchObject({
    shape: "logarithmic",
    alternative: "power",
    intercept: expect.closeTo(3),
    perDoubling: expect.closeTo(2),
  });
});

test("one seed tells a line with an offset from a power, and a bounded curve from a logarithm", () => {
  const sizes = [4, 8, 16, 32, 64];
  expect(trendOver(sizes, (n) => [n + 1]).shape).toBe("linear");
  expect(trendOver(sizes, (n) => [1 - 1 / n])).toMatchObject({ shape: "irregular", direction: 1 });
});

test("growth with the n - 1 links of a line is linear under noise, although a power above 1 fits too", () => {
  const spread = [0.85, 1, 1.15];
  const shapeOf = (law: (n: number) => number) =>
    trendOver([4, 8, 12, 16, 20], (n) => spread.map((factor) => law(n) * factor)).shape;
  expect([shapeOf((n) => n - 1), shapeOf((n) => n ** 1.3)]).toEqual(["linear", "power"]);
});
