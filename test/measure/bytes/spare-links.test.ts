import { expect, test } from "vitest";
import { measure } from "../../../src/measure/measure.ts";
import { driverOf } from "../../../src/runner/drivers.ts";
import { fanOut } from "../../../src/simulation/trace.ts";
import { clusterOf, connect, crash, idle, ids, s } from "../rig.ts";

const driver = driverOf(clusterOf(4, { faults: [{ at: "20 s", crash: 4 }], measure: { settle: "5 s" } }));
/** The run ends before any link would be pruned. */
const timing = { ...driver.timing, periodic: [], pruning: 500 * s };

test.for([
  ["a tree", { 2: [1], 3: [1] }, true],
  ["a ring", { 2: [1], 3: [1, 2] }, false],
])("after a crash that leaves %s (%j), traffic is steady before any pruning: %s", ([, servers, isSteady]) => {
  const { probes, measurements } = measure({ ...driver, timing });
  const trace = fanOut(probes);
  for (const nodeId of ids(4)) trace.nodeUp(0, nodeId, { nodeId, clientPeers: () => servers[nodeId] ?? [] }, idle);
  trace.startsOver(0);
  for (const client of [2, 3]) for (const server of servers[client]) connect(trace, s, client, server);
  trace.nodeDown(20 * s, 4);
  trace.fault(20 * s, crash(4), true, 0);
  trace.ended(100 * s);
  trace.isWaiting({ time: 100 * s, isIdle: true, obstacle: null });
  expect(measurements().bytes.unsteady === undefined).toBe(isSteady);
});
