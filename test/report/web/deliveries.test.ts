import { expect, test } from "vitest";
import { deliveryTimes, timeToReach } from "../../../src/report/web/deliveries.ts";
import { recordedRun } from "./support.ts";

test.for([
  ["copies expire on their way", "50 ms", ""],
  ["a node starts later", "1 h", "{ at: 2 s, crash: 4, restart: 2 s }"],
  ["a node returns with its memory", "1 h", "{ at: 2 s, crash: 4, restart: 2 s, memory: kept }"],
])("the page counts deliveries as the metrics do when %s", ([, ttl, fault]) => {
  const { model: run, measurements } = recordedRun(`name: page
duration: 7 s
cluster: { nodes: 4, overlay: star }
network: { sites: { names: [a, b], latency: 60 ms, within: 1 ms } }
workload: [{ key: k, from: 1, at: 3 s, size: 64 B, ttl: ${ttl} }]
faults: [${fault}]`);
  const { deliveries, t100, keys } = measurements.dissemination;
  const [[version, times]] = deliveryTimes({ run, data: { header: { keys } } }, "k", new Set(run.versionsOf("k")));
  expect(times.filter(Number.isFinite)).toHaveLength(1 + deliveries);
  expect(timeToReach(version, times, 1)).toBe(t100.censored ? null : 1000 * Math.round(t100.max / 1000));
});

test.for(["", ", every: 20 ms"])("the page counts deliveries after the end, but replays none%s", (every) => {
  const { model: run, measurements } = recordedRun(`name: late
duration: 4 s
cluster: { nodes: 6, overlay: ring }
network: { sites: { latency: 60 ms } }
workload: [{ key: k, from: 1, at: 3990 ms, size: 64 B${every} }]`);
  const { account, t100, keys } = measurements.dissemination;
  const data = { header: { keys, closedAt: account.closedAt } };
  const [[version, times]] = deliveryTimes({ run, data }, "k", new Set(run.versionsOf("k")));
  expect([account.afterEnd, run.arrivalsOf(version).length]).toEqual([5, 1]);
  expect(timeToReach(version, times, 1)).toBe(1000 * Math.round(t100.max / 1000));
});
