import { describe, expect, it } from "vitest";
import { formatBytes } from "../../../src/kernel/units.ts";
import { studentT975 } from "../../../src/measure/stats/statistics.ts";
import { htmlOf } from "../../../src/report/blocks/blocks.ts";
import type { Axis } from "../../../src/scenario/sweep/sweep.ts";
import { fitPowerLaw, growths } from "../../../src/studies/sweep/report/growth.ts";
import { sweepStatistics } from "../../../src/studies/sweep/report/statistics.ts";
import { sweepPage } from "../../../src/studies/sweep/report/sweep-page.ts";
import { sweepTerminal } from "../../../src/studies/sweep/report/terminal.ts";
import { pairsOf } from "../../measure/rig.ts";
import fc, { cases } from "../../property.ts";
import { analysisOf, makeSweep, names, noise, numbers, statisticsOf } from "./support.ts";

describe("fitPowerLaw", () => {
  it("finds a law that holds exactly", () => {
    const sample = [1, 2, 4, 8, 16].map((x) => ({ x, cost: 3 * x * x }));
    expect(fitPowerLaw(sample)).toEqual({
      count: 5,
      factor: 3,
      exponent: 2,
      interval: [2, 2],
      r2: 1,
      between: [2, 2, 2, 2],
    });
    expect(fitPowerLaw([1, 2, 3].map((x) => ({ x, cost: 7 })))).toMatchObject({ exponent: 0, r2: null, factor: 7 });
  });

  it("agrees with a manual calculation", () => {
    // In powers of two: x 0, 1, 2 with costs 0, 2; 3; 4, 6. Sxx = 4, Sxy = 8, Syy = 20: the exponent is 2, the rest 4.
    const sample = pairsOf("1-1 1-4 2-8 4-16 4-64").map(([x, cost]) => ({ x, cost }));
    const law = fitPowerLaw(sample)!;
    expect(law).toMatchObject({ count: 5, factor: 2, exponent: 2, r2: 0.8, between: [2, 2] });
    // sqrt(4 / 3 / 4) of t(3) = 3.182
    expect(law.interval).toEqual([-1, 1].map((sign) => Number((2 + (sign * 3.182) / Math.sqrt(3)).toFixed(6))));
  });

  it("detects a curve that is no power law by its local exponents", () => {
    const law = fitPowerLaw([1, 10, 100].map((x) => ({ x, cost: x + x * x })))!;
    expect(law.between[0]).toBeCloseTo(Math.log10(110 / 2), 6);
    expect(law.between[1]).toBeCloseTo(Math.log10(10100 / 110), 6);
  });

  it("needs three levels, and positive values", () => {
    const at = (...costs: number[]) => costs.map((cost, index) => ({ x: index + 1, cost }));
    expect(fitPowerLaw([...at(1, 2), ...at(1, 3)])).toBeNull();
    expect(fitPowerLaw(at(1, 0, 2))).toBeNull();
    expect(fitPowerLaw(at(1, -1, 2))).toBeNull();
    expect(fitPowerLaw([...at(1, 2, 3), { x: 0, cost: 1 }])).toBeNull();
    expect(fitPowerLaw([])).toBeNull();
  });

  it("agrees with the formulas for correlation", async () => {
    const run = fc.record({ x: fc.integer({ min: 1, max: 1000 }), cost: fc.integer({ min: 1, max: 1_000_000 }) });
    await fc.assert(
      fc.property(fc.array(run, { minLength: 3, maxLength: 40 }), (sample) => {
        fc.pre(new Set(sample.map(({ x }) => x)).size >= 3 && new Set(sample.map(({ cost }) => cost)).size >= 2);
        const xs = sample.map(({ x }) => Math.log(x));
        const ys = sample.map(({ cost }) => Math.log(cost));
        // Over all pairs of runs instead of distances from the mean; the standard error from the correlation.
        const pairs = (a: number[], b: number[]) =>
          a.reduce((all, _, i) => all + a.reduce((s, _, j) => s + (a[i]! - a[j]!) * (b[i]! - b[j]!), 0), 0);
        const [xx, xy, yy] = [pairs(xs, xs), pairs(xs, ys), pairs(ys, ys)];
        const correlation = xy / Math.sqrt(xx * yy);
        const freedom = sample.length - 2;
        const error = Math.sqrt((yy / xx) * Math.max(0, 1 - correlation * correlation)) / Math.sqrt(freedom);
        const law = fitPowerLaw(sample)!;
        // Levels that lie close together make exponents of thousands.
        const scale = Math.max(1, Math.abs(xy / xx), error);
        expect(law.exponent / scale).toBeCloseTo(xy / xx / scale, 5);
        expect(law.r2!).toBeCloseTo(correlation * correlation, 5);
        expect((law.interval[1] - law.exponent) / scale).toBeCloseTo((studentT975(freedom) * error) / scale, 3);
      }),
      { numRuns: cases(300) },
    );
  });

  it("covers the true exponent in 95 of 100 sweeps", { tags: "slow" }, () => {
    let covered = 0;
    const sweeps = 2000;
    for (let sweep = 0; sweep < sweeps; sweep++) {
      const sample = [65, 130, 195].flatMap((x, level) =>
        [1, 2, 3, 4].map((seed) => {
          const draws = Array.from({ length: 12 }, (_, draw) => noise(seed, (sweep * 3 + level) * 12 + draw));
          return { x, cost: 5 * x ** 1.9 * Math.exp(0.2 * (draws.reduce((sum, value) => sum + value, 0) - 6)) };
        }),
      );
      const [low, high] = fitPowerLaw(sample)!.interval;
      if (low <= 1.9 && 1.9 <= high) covered += 1;
    }
    expect(covered / sweeps).toBeGreaterThan(0.935);
    expect(covered / sweeps).toBeLessThan(0.965);
  });
});

describe("growths", () => {
  const nodes = numbers("cluster.nodes", [10, 20, 40]);
  const stamps = names("protocol.highWaterStamps", ["full", "delta"]);
  const square = ([level]: readonly number[]) => (10 << level!) * (10 << level!);

  it("fits a power law for each combination of the other axes", () => {
    const made = makeSweep({ axes: [nodes, stamps] }, (levels) => ({
      "bytes.total": levels[1] === 0 ? square(levels) : 10 << levels[0]!,
    }));
    const found = growths(sweepStatistics(made)).filter(({ metric }) => metric === "bytes.total");
    expect(found.map(({ axis, points, law }) => [axis, points, law!.exponent, law!.count])).toEqual([
      [0, [0, 2, 4], 2, 15],
      [0, [1, 3, 5], 1, 15],
    ]);
  });

  it("do not exist for names, zeros, fewer than three levels, shares and samples", () => {
    const run = (levels: readonly number[]) => ({ "bytes.total": square(levels), redundancy: 0.5 });
    const law = (axis: Axis) => growths(statisticsOf({ axes: [axis], metrics: ["redundancy", "bytes.total"] }, run));
    expect(law(names("transport", ["a", "b", "c"]))).toEqual([]);
    expect(law(numbers("network.loss", [0, 0.1, 0.2]))).toEqual([]);
    expect(law(numbers("cluster.nodes", [1, 2]))).toEqual([]);
    expect(law(nodes).map(({ metric }) => metric)).toContain("bytes.total");
    expect(law(nodes).map(({ metric }) => metric)).not.toContain("redundancy");
    const points = [0, 1, 2].map((level) => [level, 0]);
    expect(growths(statisticsOf({ axes: [nodes, stamps], points }, () => ({ "bytes.total": 1 })))).toEqual([]);
  });

  it("use finished runs only, and are null if one of these has no value", () => {
    const metrics = ["bytes.total", "membership.time", "bytes.wire"] as const;
    const made = makeSweep({ axes: [nodes], metrics }, (levels, seed) => {
      if (levels[0] === 1 && seed < 3) return seed === 1 ? "failed" : "missing";
      return { "bytes.total": square(levels), "membership.time": seed === 4 ? null : 1 };
    });
    const found = growths(sweepStatistics(made));
    expect(found.find(({ metric }) => metric === "bytes.total")!.law).toMatchObject({ exponent: 2, count: 13 });
    expect(found.find(({ metric }) => metric === "membership.time")!.law).toBeNull();
    expect(found.find(({ metric }) => metric === "bytes.wire")!.law).toBeNull();
  });
});

it.each([3, 10])(
  "a sweep of sizes by %i topologies opens with every point and every exponent",
  { tags: "slow" },
  (count) => {
    const sizes = [25, 50, 100, 200, 400];
    const shapes = Array.from({ length: count }, (_, index) => `shape-${index}`);
    const cost = (size: number, shape: number) => 1000 * size ** (1 + shape / 10);
    const axes = [numbers("cluster.nodes", sizes), names("cluster.overlay", shapes)];
    const analysis = analysisOf({ axes, metrics: ["bytes.total"] }, ([size, shape]) => ({
      "bytes.total": cost(sizes[size], shape),
    }));
    const none = () => "";
    const page = sweepPage(analysis, { pictures: [], command: "", commandOf: none, setLine: none, pageOf: none });
    const tops = [
      htmlOf(page.body).text.split("<h2")[1],
      ...[60, 100].map((width) => sweepTerminal(analysis, width, none).split("  - ")[0]),
    ];
    for (const text of tops)
      for (const shape of shapes.keys())
        for (const cell of [`1.${shape}0 ± 0.00`, ...sizes.map((size) => formatBytes(cost(size, shape)))])
          expect(text).toContain(cell);
  },
);
