import { expect, test } from "vitest";
import { second } from "../../../src/kernel/time.ts";
import { costRates, stepWidth, withoutWarmUp } from "../../../src/report/run/charts/byte-rates.ts";
import { measurementsOf } from "../../../src/report/run/charts/chart-parts.ts";
import { reportOf } from "../simulated-report.ts";

test.each([
  ["500 ms", 1],
  ["2 s", 2],
  ["10 s", 1],
])("in a minute with an update every %s, a step of `bandwidth` is %d s wide", (every, width) => {
  const report = reportOf(`version: 2
duration: 1 min
cluster: { nodes: 3, overlay: line }
network: { sites: { latency: 1 ms } }
workload: [{ key: k, from: 1, every: ${every}, size: 100 B }]`);
  expect(stepWidth(measurementsOf(report))).toBe(width * second);
});

test.for([
  [21, 60, 3],
  [20, 60, 1],
  [21, 901, 6],
])("with %i updates that are 3 s apart in %i s, a step is %i s wide", ([length, seconds, width]) => {
  const slowest = Array.from({ length }, (_, index) => ({ publishedAt: 3 * index * second }));
  const perSecond = { bin: second, wire: Array(seconds).fill(0) };
  expect(stepWidth([{ bytes: { perSecond }, dissemination: { keys: ["k"], slowest } }])).toBe(width * second);
});

test("the rates of the three costs are means over the seeds, and share a bin at the window's edge by time", () => {
  const runs = [100, 300].map((rest) => ({
    endTime: 6 * second,
    bytes: { perSecond: { bin: 2 * second, wire: [rest, rest + 40, rest + 80], updates: [0, 40, 80] } },
  }));
  const { startUp, background, updates } = costRates(runs, 2 * second, { from: 0.5 * second, to: 5 * second });
  expect([startUp, background, updates].map((points) => points.map(({ y }) => y))).toEqual([
    [25, 0, 0, 0],
    [75, 100, 50, 50],
    [0, 20, 40, 40],
  ]);
});

test("an axis cuts off only a start-up that would flatten the rest, and gives its peak", () => {
  expect([withoutWarmUp(100, 150), withoutWarmUp(0, 900)]).toEqual(Array(2).fill({ ends: {}, notes: [] }));
  expect(withoutWarmUp(100, 160)).toEqual({ ends: { max: 120 }, notes: [expect.stringContaining("160 B/s")] });
});
