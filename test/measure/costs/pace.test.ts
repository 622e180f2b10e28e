import { expect, test } from "vitest";
import { pacedCount } from "../../../src/measure/costs/pace.ts";
import fc from "../../property.ts";

const window = { from: 1000, to: 31_000 };

/** The count for these times of each writer. */
const countOf = (...series: number[][]): number =>
  pacedCount(
    { publications: series.flat(), writers: series.flatMap((times, node) => times.map(() => node + 1)) },
    window,
  );

function timer(period: number, phase: number): number[] {
  const times = [];
  for (let time = window.from + phase * period; time < window.to; time += period) times.push(time);
  return times;
}

test("timers count as the window over their period, whatever their phases and the order of their updates", async () => {
  const timers = fc.tuple(fc.integer({ min: 200, max: 14_000 }), fc.double({ min: 0, max: 0.999, noNaN: true }));
  const property = fc.property(fc.array(timers, { minLength: 1, maxLength: 4 }), (all) => {
    const expected = all.reduce((sum, [period]) => sum + 30_000 / period, 0);
    expect(countOf(...all.map(([period, phase]) => timer(period, phase).reverse()))).toBeCloseTo(expected);
  });
  await fc.assert(property, { numRuns: 30 });
});

test.for([0, 10])("bursts of three updates, %i ms apart, count as three timers", (spacing) => {
  const bursts = (period: number) => timer(period, 0).flatMap((time) => [time, time + spacing, time + 2 * spacing]);
  for (const period of [10_000, 9900, 9000]) expect(countOf(bursts(period))).toBeCloseTo(90_000 / period, 1);
});

test("a node that wrote once has the period of the others, and without one counts once", () => {
  expect(countOf(timer(20_000, 0), timer(20_000, 0.6))).toBeCloseTo(3);
  expect(countOf([5000], [9000])).toBe(2);
});

test("a short series has no pace beyond its ends, however fast it is", () => {
  expect([1, 100].map((gap) => countOf([5000, 5000 + gap, 5000 + 2 * gap]))).toEqual([4, 4]);
});
