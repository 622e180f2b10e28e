import { expect, it } from "vitest";
import { meanOfAll } from "../../../src/studies/sweep/report/statistics.ts";
import { numbers, statisticsOf } from "./support.ts";

const nodes = numbers("cluster.nodes", [10, 20]);

it("has the metrics of the sweep in their order, then the key metrics", () => {
  const asked = ["bytes.wire", "callbacks", "membership.time"];
  const { metrics } = statisticsOf({ axes: [nodes], metrics: asked }, () => ({}));
  expect(metrics.slice(0, 5).map(({ name }) => name)).toEqual([...asked, "membership.share", "settled.time"]);
  expect(metrics).toHaveLength(94);
});

it("has mean, median, p95, interval and worst seed for each point", () => {
  const seeds = Array.from({ length: 20 }, (_, index) => index + 1);
  const { points } = statisticsOf({ axes: [nodes], seeds }, ([level], seed) => ({
    "bytes.total": (level! + 1) * 100 + seed,
    "membership.share": seed / 20,
  }));
  const bytes = points[1]!.metrics.get("bytes.total")!;
  expect(bytes.over).toMatchObject({ count: 20, mean: 210.5, median: 210, worst: { seed: 20, value: 220 } });
  // The variance of 1 … 20 is 35; t(19) = 2.093.
  expect(bytes.over!.interval![1]).toBeCloseTo(210.5 + 2.093 * Math.sqrt(35 / 20), 9);
  expect(bytes.p95).toBe(219);
  expect(points[0]!.metrics.get("bytes.total")!.p95).toBe(119);
  const share = points[1]!.metrics.get("membership.share")!;
  expect(share).toMatchObject({ p95: 0.1, over: { worst: { seed: 1, value: 0.05 } } });
});

it("excludes unfinished runs and seeds without a value", () => {
  const { points } = statisticsOf({ axes: [nodes] }, ([level], seed) => {
    if (level === 0 && seed === 2) return "failed";
    if (level === 0 && seed === 3) return "missing";
    return { "membership.time": seed === 4 ? null : seed, "bound.overhead": Number.POSITIVE_INFINITY };
  });
  expect(points[0]!.seeds).toEqual([1, 4, 5]);
  const time = points[0]!.metrics.get("membership.time")!;
  const values = [1, 5].map((seed) => ({ seed, value: seed }));
  expect(time).toMatchObject({ missing: [4], over: { count: 2, mean: 3 }, values });
  expect(meanOfAll(time)).toBeNull();
  expect(meanOfAll(points[0]!.metrics.get("bytes.total")!)).toBe(0);
  const overhead = points[1]!.metrics.get("bound.overhead")!;
  expect(overhead).toMatchObject({ missing: [1, 2, 3, 4, 5], over: null, p95: null, values: [] });
  expect(meanOfAll(overhead)).toBeNull();
});

it("has no values for a point without runs", () => {
  const { points } = statisticsOf({ axes: [nodes] }, ([level]) => (level === 0 ? "missing" : {}));
  expect(points[0]!.seeds).toEqual([]);
  expect(points[0]!.metrics.get("bytes.total")).toMatchObject({ over: null, missing: [], p95: null });
  expect(meanOfAll(points[0]!.metrics.get("bytes.total")!)).toBeNull();
});
