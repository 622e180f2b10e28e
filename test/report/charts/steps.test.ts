import { expect, test } from "vitest";
import { second } from "../../../src/kernel/time.ts";
import { stepWidth } from "../../../src/report/run/byte-rates.ts";
import { measurementsOf } from "../../../src/report/run/chart-parts.ts";
import { reportOf } from "../simulated-report.ts";

test.each([
  ["500 ms", 1],
  ["2 s", 2],
  ["10 s", 1],
])("in a minute with an update every %s, a step of `bandwidth` is %d s wide", { tags: "slow" }, (every, width) => {
  const report = reportOf(`version: 2
duration: 1 min
cluster: { nodes: 3, overlay: line }
network: { sites: { latency: 1 ms } }
workload: [{ key: k, from: 1, every: ${every}, size: 100 B }]`);
  expect(stepWidth(measurementsOf(report))).toBe(width * second);
});
