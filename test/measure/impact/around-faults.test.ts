import { expect, test } from "vitest";
import { AroundFaultsLog } from "../../../src/measure/impact/around-faults.ts";
import { pairsOf, s } from "../rig.ts";

/** A fault whose figures all follow from its times. `closed` is in seconds. */
const fault = (from: number, to: number, closed: number | null) => ({
  from: from * s,
  to: to * s,
  impact: {
    spread: { before: from, after: to },
    traffic: { before: 1 },
    wire: { before: 10 * from, after: 1 },
    cutOff: { nodes: to - from },
    detection: { time: closed && closed * s, severs: true, connections: 1 },
  },
});

/** `updates` are spans in seconds. The run has bins of 2 s. */
function around(faults, updates: number[][], wire: number[] = []) {
  const log = new AroundFaultsLog({ faults: [], measure: { bin: 2 * s } }, [99], { from: 0, to: 60 * s });
  for (const [from, to] of updates)
    log.finished({ group: {}, publishedAt: from * s, shortfall: null, times: [(to - from) * s], wasAwaited: true });
  return log.measurement({ faults, phases: { endTime: 60 * s }, wire });
}

test("before is before the first fault, after is after the last, and between them the worst counts", () => {
  // The longest update begins after both faults, and the next longest outlasts the first by 3 s.
  const updates = pairsOf("11-17 31-34 40-50");
  expect(around([fault(10, 14, 1), fault(30, 32, null)], updates)).toMatchObject({
    updateTime: { before: 10, after: 32 },
    wireRateBefore: 100,
    noticed: null,
    closed: { value: 2 * s, censored: true },
    cutOff: 4,
    slowestUpdate: { value: 6 * s, censored: false },
    backlog: { value: 3 * s },
  });
});

test("the peak is the rate of the fullest bin from the fault until its backlog has cleared", () => {
  expect(around([fault(2, 4, 1)], [[3, 7]], [900, 10, 20, 30, 800]).peakWireRate).toBe(15);
});

test("the peak covers the time until the peers have dropped the node", () => {
  const crash = fault(2, 4, 1);
  crash.impact.byMembers = { severs: true, time: 7 * s, by: "views" };
  expect(around([crash], [], [900, 10, 20, 30, 40, 800]).peakWireRate).toBe(20);
});

test("the peak of a fault between two bursts is that of the next burst, however the traffic grows later", () => {
  const crash = fault(2, 3, 1);
  const peak = () => around([crash], [], [100, 2, 2, 100, 2, 2, 110]).peakWireRate;
  crash.impact.wire = { before: 20, after: 20 };
  expect(peak()).toBe(50);
  crash.impact.wire = { before: 20, after: 55 };
  expect(peak()).toBe(50);
});
