import { expect, test } from "vitest";
import { withKindMetrics } from "../../../src/measure/metrics/kind-metrics.ts";
import { maxExactValues, Sample } from "../../../src/measure/stats/sample.ts";
import { folderWith, gossipsim } from "../../cli/support.ts";
import { reportOf } from "../support.ts";

function sampleOf(known: readonly number[], censored: readonly number[] = []): Sample {
  const sample = new Sample();
  for (const value of known) sample.add(value);
  for (const least of censored) sample.addCensored(least);
  return sample;
}

test.for<[number[], number]>([
  [[7], 7],
  [[10, 20], 15],
  [[1000, 2, 4, 0], 3],
  [[5, 8, 4, 38, 8, 6, 9, 7, 7, 3, 1, 6], 6.5],
  [[1, 3, 5, 7, 9, 11, 13, 15, 17], 9],
  [[0, 10, 20, 60, 1000], (0.75 * 10 + 20 + 0.75 * 60) / 2.5],
])("the interquartile mean of %j is %d", ([values, value]) => {
  expect(sampleOf(values).interquartileMean()).toEqual({ value });
});

test("an empty sample has none", () => {
  expect([new Sample().interquartileMean(), new Sample().leastInterquartileMean()]).toEqual([null, null]);
});

test("it moves by under 1 % where one value fewer doubles the median", () => {
  const [before, after] = [50, 49].map((fast) => sampleOf([...Array(fast).fill(60), ...Array(50).fill(120)]));
  expect([before.quantile(50), after.quantile(50)]).toEqual([60, 120]);
  expect(before.interquartileMean()?.value).toBe(90);
  expect(after.interquartileMean()?.value).toBeCloseTo(90.6, 1);
});

test("censored values rank last, and make it a lower bound once they exceed a quarter", () => {
  expect(sampleOf([10, 20, 30], [1]).interquartileMean()).toEqual({ value: 25 });
  expect(sampleOf([10, 20], [50, 90]).interquartileMean()).toEqual({ value: 35, censored: true });
  expect(sampleOf([], [50]).interquartileMean()).toEqual({ value: 50, censored: true });
});

test("values under way count only towards the least that it can come to", () => {
  const sample = sampleOf([10, 20]);
  for (const least of [50, 90]) sample.addUnderWay(least);
  expect([sample.interquartileMean(), sample.leastInterquartileMean()]).toEqual([{ value: 15 }, { value: 35 }]);
});

test("a histogram rounds it up by at most 1/256", { tags: "slow" }, () => {
  const values = Array.from({ length: 2 * maxExactValues }, (_, index) => 1e6 + index * index);
  const middle = values.slice(values.length / 4, (3 * values.length) / 4);
  const exact = middle.reduce((a, b) => a + b) / middle.length;
  const ratio = Number(sampleOf(values).interquartileMean()?.value) / exact;
  expect(ratio).toBeGreaterThanOrEqual(1);
  expect(ratio).toBeLessThanOrEqual(1 + 1 / 256);
});

test("a run has it for all keys, for each kind, and for an expectation's keys", { tags: "slow" }, async () => {
  // The hub's updates take one long hop, and the others two.
  const scenario = `version: 2
warmup: 2 s
duration: 10 s
cluster: { nodes: 4, overlay: star }
network: { sites: { names: [near, far], latency: 50 ms, within: 1 ms } }
workload:
  - { key: "hub:{seq}", from: 1, at: 2 s, burst: { count: 8, spacing: 500 ms }, size: 32 B }
  - { key: "far:{seq}", from: 4, at: 2250 ms, burst: { count: 8, spacing: 500 ms }, size: 32 B }
expect:
  dissemination.t99.iqm: [{ max: 100 ms }, { max: 100 ms, keys: "hub:*" }, { max: 100 ms, keys: "far:*" }]
`;
  const { out } = await gossipsim(folderWith({ "two.yaml": scenario }), ["run", "two.yaml", "--verbose"]);
  expect(out).toMatch(/\(IQM\) +90.3 ms\n.*\(IQM\), far:\* +120 ms\n.*\(IQM\), hub:\* +60.3 ms/);
  expect(out).toMatch(/✓ typical update \(IQM\) of hub:.* 60.3 ms.*\n.*✗ typical update \(IQM\) of far:.* 120 ms/);
});

test("of a flood along a line, it is the middle half of the times to the farther end", () => {
  const fields = {
    version: 2,
    duration: "10 s",
    protocol: { module: "./flood.mjs" },
    cluster: { nodes: 5, overlay: "line" },
    host: { processing: { message: "0 s", info: "0 s" } },
    // These take 4, 3, 2 and 4 hops of 1 ms.
    workload: [1, 2, 3, 5].map((from) => ({ key: from < 3 ? "a:{node}" : "b:{node}", from, size: "1 B" })),
  };
  expect(withKindMetrics(reportOf(fields)).metrics).toMatchObject({
    "dissemination.t99.iqm": 3.5e6,
    "dissemination.t99.iqm.b:*": 3e6,
  });
});
