import { expect, test } from "vitest";
import { ViewsProbe } from "../../../src/measure/members/views.ts";
import { startAcquainted } from "../rig.ts";

/** Four nodes that see each other alive. */
function cluster() {
  const probe = new ViewsProbe(4);
  startAcquainted(probe, 4);
  return probe;
}

const noticed = (time: number) => [{ time, end: "noticed" }];

test("a pause is timed to its first suspicion, its first death, and the last running observer", () => {
  const probe = cluster();
  probe.paused(10, 4);
  probe.paused(10, 3);
  probe.viewChanged(12, 1, 4, "suspect");
  probe.viewChanged(13, 2, 4, "suspect");
  probe.viewChanged(15, 2, 4, "dead");
  probe.viewChanged(17, 1, 4, "dead");
  probe.resumed(20, 3);
  probe.viewChanged(21, 1, 3, "suspect");
  probe.ended(30);
  expect(probe.alarms.waits).toEqual({ firstSuspicion: noticed(2), firstDeath: noticed(5), paused: noticed(7) });
});

test("an unnoticed crash is a lower bound, and an announced leave is no sample", () => {
  const probe = cluster();
  for (const node of [1, 2, 3]) probe.viewChanged(5, node, 4, "left");
  probe.nodeDown(6, 4);
  probe.nodeDown(10, 3);
  probe.viewChanged(11, 1, 3, "suspect");
  probe.ended(30);
  expect(probe.alarms.waits).toEqual({
    firstSuspicion: noticed(1),
    firstDeath: [{ time: 20, end: "open" }],
    paused: [],
  });
});

test("a node that returns under a new name leaves its outage to be detected", () => {
  const probe = cluster();
  probe.nodeDown(10, 4);
  probe.replaced(11, 4, 1);
  probe.nodeUp(11, 4);
  probe.formerViewChanged(18, 1, 4, "dead", 1);
  probe.ended(30);
  expect(probe.alarms.waits.firstDeath).toEqual(noticed(8));
});

test("false deaths are counted by the accused, and apart for nodes that no fault struck", () => {
  const probe = cluster();
  probe.fault(1, { kind: "slow", nodes: [4], factor: 1000 }, true);
  for (const node of [1, 2]) probe.viewChanged(5, node, 4, "dead");
  probe.viewChanged(6, 4, 1, "dead");
  expect(probe.accused()).toEqual([
    { node: 4, falseDeaths: 2, whileHealthy: 0 },
    { node: 1, falseDeaths: 1, whileHealthy: 1 },
  ]);
});

test("a pause that is unnoticed at the end of the run is a lower bound", () => {
  const probe = cluster();
  probe.paused(10, 4);
  probe.ended(30);
  expect(probe.alarms.waits.paused).toEqual([{ time: 20, end: "open" }]);
});

test("a leave is no alarm, and a death without a suspicion counts as both", () => {
  const probe = cluster();
  probe.nodeDown(10, 4);
  probe.viewChanged(11, 1, 4, "left");
  probe.viewChanged(13, 2, 4, "dead");
  probe.ended(30);
  expect(probe.alarms.waits).toEqual({ firstSuspicion: noticed(3), firstDeath: noticed(3), paused: [] });
});
