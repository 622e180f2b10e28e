import { expect, it, test } from "vitest";
import { Histogram } from "../../../src/measure/stats/histogram.ts";
import { pairBySeed } from "../../../src/measure/stats/pair-by-seed.ts";
import { maxExactValues, Sample } from "../../../src/measure/stats/sample.ts";
import { replicate, studentT975, summarize, summarizeTally } from "../../../src/measure/stats/statistics.ts";
import fc from "../../property.ts";

it("summarizes by nearest rank", () => {
  expect(summarize([5, 1, 4, 2, 3])).toEqual({ count: 5, mean: 3, min: 1, p50: 3, p90: 5, p99: 5, max: 5 });
  expect(summarize([])).toEqual({ count: 0, mean: null, min: null, p50: null, p90: null, p99: null, max: null });
  const hundred = Array.from({ length: 100 }, (_, index) => 100 - index);
  expect(summarize(hundred)).toMatchObject({ p50: 50, p90: 90, p99: 99, max: 100 });
});

it("computes mean, median, Student's interval and the worst seed of replications", () => {
  const runs = [2, 4, 9, 4, 6].map((value, index) => ({ seed: 10 + index, value }));
  const result = replicate(runs)!;
  expect(result).toMatchObject({ count: 5, mean: 5, median: 4, worst: { seed: 12, value: 9 } });
  // s² = 28 / 4, t(4) = 2.776: 5 ± 2.776 · sqrt(7 / 5)
  expect(result.interval![1]).toBeCloseTo(5 + 2.776 * Math.sqrt(7 / 5), 9);
  expect(replicate(runs.slice(0, 1))!.interval).toBeNull();
  expect(replicate([])).toBeNull();
});

it("the worst is the lowest value where lower is worse, and the first one among equals", () => {
  const runs = [4, 2, 2, 4].map((value, index) => ({ seed: 10 + index, value }));
  expect(replicate(runs, { worse: "lower" })!.worst).toEqual({ seed: 11, value: 2 });
  expect(replicate(runs)!.worst).toEqual({ seed: 10, value: 4 });
});

it.each([1, 2, 3, 5, 10, 29, 30, 31, 32, 40, 99, 1000, 99_998])("Student's t for %i degrees of freedom", (freedom) => {
  // The density, up to a factor, under x = sqrt(freedom) * tan(angle): cos(angle) ** (freedom - 1). By Simpson's rule.
  const area = (to: number) => {
    const steps = 20_000;
    let sum = 0;
    for (let step = 0; step <= steps; step++) {
      const weight = step === 0 || step === steps ? 1 : step % 2 === 1 ? 4 : 2;
      sum += weight * Math.cos((step / steps) * to) ** (freedom - 1);
    }
    return (sum * to) / steps / 3;
  };
  const quantileOf = (t: number) => 0.5 + area(Math.atan(t / Math.sqrt(freedom))) / area(Math.PI / 2) / 2;
  const t = studentT975(freedom);
  expect(quantileOf(t - 0.0006)).toBeLessThan(0.975);
  expect(quantileOf(t + 0.0006)).toBeGreaterThan(0.975);
});

it("bins values within 1/32, and keeps quantiles in order", () => {
  const histogram = new Histogram();
  const values = Array.from({ length: 2000 }, (_, index) => Math.floor(1.013 ** index % 9e15));
  for (const value of values) histogram.add(value);
  const points = histogram.cumulative();
  expect(points.at(-1)!.share).toBe(1);
  for (const { bound, share } of points) {
    const exact = values.filter((value) => value < bound).length / values.length;
    expect(share).toBe(exact);
  }
  const bounds = points.map(({ bound }) => bound);
  for (const value of values) {
    const bound = bounds.find((candidate) => candidate > value)!;
    expect(bound - value).toBeLessThanOrEqual(Math.max(1, value / 32 + 1));
  }
});

it("summarizes small samples exactly, and large ones within 1/256", { tags: "slow" }, () => {
  const sample = new Sample({ unit: 2 ** -20 });
  const values = Array.from({ length: maxExactValues }, (_, index) => 1 + ((index * 7919) % 99_991) / 64);
  for (const value of values) sample.add(value);
  expect(sample.summary()).toEqual(summarize(values));
  expect(sample.quantile(90)).toBe(summarize(values).p90);
  values.push(5e6);
  sample.add(5e6);
  const exact = summarize(values);
  const { p50, p90, p99, ...rest } = sample.summary();
  expect(rest).toEqual({ count: exact.count, mean: exact.mean, min: exact.min, max: exact.max });
  for (const [name, rounded] of Object.entries({ p50, p90, p99 })) {
    expect(rounded!).toBeGreaterThanOrEqual(exact[name] - 2 ** -20);
    expect(rounded!).toBeLessThan(exact[name] * (1 + 1 / 256));
  }
  expect(sample.quantile(90)).toBe(p90);
});

test("a tally has the summary of its sample", async () => {
  await fc.assert(
    fc.property(fc.array(fc.nat(12), { maxLength: 300, size: "max" }), (sample) => {
      const tally = new Map(
        sample.map((value) => [value, { count: sample.filter((other) => other === value).length }]),
      );
      expect(summarizeTally(tally)).toEqual(summarize(sample));
    }),
  );
});

const runs = (side: string) =>
  fc.uniqueArray(fc.integer({ min: 0, max: 4 })).map((seeds) => seeds.map((seed) => ({ seed, side })));

test("pairs are the inner join on the seed, whatever the order and length of each side", async () => {
  await fc.assert(
    fc.property(runs("before"), runs("after"), (before, after) => {
      const product = after.flatMap((is) => before.map((was) => [was, is] as const));
      expect(pairBySeed(before, after)).toEqual(product.filter(([was, is]) => was.seed === is.seed));
    }),
  );
});
