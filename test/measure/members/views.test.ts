import { expect, test } from "vitest";
import { gaugesProbe } from "../../../src/measure/gauges/gauges-probe.ts";
import { ViewsProbe } from "../../../src/measure/members/views.ts";
import { everything, partOf } from "../../../src/measure/metrics/part.ts";
import { run } from "../../running.ts";
import { clusterOf, degrade, partition, s, startAcquainted } from "../rig.ts";

function cluster(nodes = 3, part = everything) {
  const noticed: number[][] = [];
  const probe = new ViewsProbe(nodes, part, { onNoticed: (...event) => noticed.push(event) });
  startAcquainted(probe, nodes);
  const waits = (kind: string) => probe.waits()[kind].map(({ time, end }) => `${time} ${end}`);
  return { probe, noticed, waits };
}

test("an outage and a return each last until every live node has noticed", () => {
  const { probe, noticed, waits } = cluster();
  probe.nodeDown(10, 3);
  probe.viewChanged(11, 3, 1, "dead");
  probe.viewChanged(11, 1, 3, "dead");
  probe.viewChanged(12, 2, 3, "suspect");
  probe.memberChanged(14, 2, 3, "left");
  probe.nodeUp(20, 3);
  for (const [index, node] of [3, 1, 1, 2].entries()) probe.viewChanged(22 + index, node, 3, "alive");
  probe.ended(99);
  expect([waits("dead"), waits("returned"), probe.undetected()]).toEqual([["4 noticed"], ["5 noticed"], 0]);
  expect(noticed).toEqual([
    [3, 4],
    [3, 5],
  ]);
});

test("a peer is a member until it is first dropped, and a suspect still is one", () => {
  const { probe } = cluster();
  probe.viewChanged(10, 1, 3, "suspect");
  expect(probe.memberUntil(1, 3)).toBe(Infinity);
  probe.viewChanged(20, 1, 3, "dead");
  probe.viewChanged(30, 1, 3, "left");
  expect([probe.memberUntil(1, 3), probe.memberUntil(3, 1)]).toEqual([20, Infinity]);
});

test("an unnoticed change is reversed by the next one, or open at the end", () => {
  const { probe, waits } = cluster();
  probe.nodeDown(10, 3);
  probe.viewChanged(11, 1, 3, "dead");
  probe.nodeUp(13, 3);
  probe.ended(20);
  expect([waits("dead"), waits("returned"), probe.undetected()]).toEqual([["3 reversed"], ["7 open"], 2]);
  expect(probe.alarms.waits.firstDeath).toEqual([{ time: 1, end: "noticed" }]);
});

test.for(["nodeDown", "suspended"])("after %s an observer no longer has to notice anything", (event) => {
  const { probe, waits } = cluster();
  probe.nodeDown(10, 3);
  probe.viewChanged(11, 1, 3, "dead");
  probe[event](16, 2, true);
  probe.nodeUp(20, 3);
  probe.viewChanged(21, 2, 3, "dead");
  probe.viewChanged(22, 1, 3, "alive");
  expect([waits("dead")[0], ...waits("returned")]).toEqual(["6 noticed", "2 noticed"]);
  expect([probe.isLive(2), probe.takesForMember(2, 1), probe.takesForMember(3, 1)]).toEqual([false, false, false]);
});

test.for([
  ["suspended", "7 noticed"],
  ["nodeDown", "1 noticed"],
])("a suspension that ends with %s restores or drops the node's views once", ([event, wait]) => {
  const { probe, waits } = cluster();
  probe.suspended(1, 2, true);
  probe[event](2, 2, false);
  probe.nodeDown(10, 3);
  probe.viewChanged(11, 1, 3, "dead");
  probe.viewChanged(17, 2, 3, "dead");
  expect(waits("dead").at(-1)).toBe(wait);
});

test.for([
  ["8 noticed", (probe) => probe.formerViewChanged(18, 1, 4, "dead", 1)],
  ["8 noticed", (probe) => probe.nodeDown(18, 1)],
  ["8 noticed", (probe) => probe.suspended(18, 1, true)],
  ["20 open", (probe) => probe.formerViewChanged(18, 1, 4, "dead", 2)],
])("a former name lingers until its last observer drops it: %s (%#)", ([wait, act]) => {
  const { probe, waits, noticed } = cluster(4);
  probe.nodeDown(10, 4);
  for (const node of [1, 3]) probe.viewChanged(11, node, 4, "left");
  for (const life of [1, 2]) probe.replaced(12, 4, life);
  for (const life of [1, 2]) probe.formerViewChanged(13, 1, 4, "alive", life);
  probe.formerViewChanged(14, 2, 4, "left", 1);
  act(probe);
  probe.ended(30);
  const isOpen = wait === "20 open";
  expect([waits("dead")[0], probe.lingers(4, 1), probe.lingers(4, 2)]).toEqual([wait, isOpen, false]);
  expect(noticed).toEqual(isOpen ? [] : [[4, 8]]);
});

test.for([
  [9, 1, 0],
  [10, 1, 1],
  [20, 1, 0],
  [10, 2, 0],
])("for node 1 in [10, 20), alarms at %i by node %i count %i times", ([time, node, times]) => {
  const { probe } = cluster(4, partOf({ keys: null, nodes: [1], from: 10, to: 20 }));
  probe.nodeDown(1, 4);
  for (const state of ["suspect", "suspect", "dead", "left", "alive"])
    for (const peer of [node, 3, 4]) probe.viewChanged(time, node, peer, state);
  for (const state of ["suspect", "dead", "left"]) probe.formerViewChanged(time, node, 4, state, 1);
  expect(probe.counts()).toEqual({ suspicions: 3 * times, falseSuspicions: times, falseDeaths: times });
});

test("a node is healthy until a fault names it or it goes down", () => {
  const { probe } = cluster(4);
  probe.fault(1, partition([1], [2]), true);
  probe.fault(1, degrade({ kind: "nodes", nodes: [3] }), true);
  probe.nodeDown(2, 4);
  probe.nodeUp(3, 4);
  for (const peer of [3, 4, 2]) probe.viewChanged(5, 1, peer, "dead");
  expect(probe.accused().map(({ node, whileHealthy }) => `${node}: ${whileHealthy}`)).toEqual(["2: 1", "3: 0", "4: 0"]);
});

test("a pause is unnoticed while a running node sees the node alive, and a crash continues it", () => {
  const { probe } = cluster(4);
  probe.viewChanged(5, 3, 4, "dead");
  for (const node of [2, 3, 4]) probe.paused(10, node);
  probe.resumed(11, 2);
  probe.viewChanged(12, 1, 4, "dead");
  probe.viewChanged(15, 2, 4, "dead");
  probe.nodeDown(20, 3);
  probe.nodeUp(23, 3);
  probe.ended(30);
  expect(probe.alarms.waits).toMatchObject({
    paused: [{ time: 5 }],
    firstDeath: [{ time: 13, end: "reversed" }, { time: 2 }],
  });
});

test("overlapping crashes with kept memory are one outage, for views and gauges", () => {
  // Only faults at random moments may overlap.
  const faults = [s, 2 * s].map((time) => ({
    at: { random: [`${time} ns`, `${time + 1} ns`] },
    crash: 2,
    restart: "2 s",
    memory: "kept",
  }));
  const scenario = clusterOf(2, {
    duration: "6 s",
    protocol: { preset: "memberlist-lan" },
    faults: [...faults, { at: "5 s", pause: 2 }],
  });
  const [views, gauges] = [new ViewsProbe(2), gaugesProbe(scenario)];
  run(scenario, { seed: 1, probes: [views, gauges, { nodeUp: (time, node) => gauges.gauged(time, node, "x", node) }] });
  expect(views.waits().dead).toEqual([{ time: 3 * s, end: "reversed" }]);
  expect(gauges.measurement()[0].series.slice(-2)).toMatchObject([
    { time: 1 * s, max: 1 },
    { time: 4 * s, max: 2 },
  ]);
});

test("a return stays timed at its first notice, whatever is suspected later", () => {
  const { probe, waits, noticed } = cluster(2);
  probe.nodeDown(10, 2);
  probe.viewChanged(12, 1, 2, "dead");
  probe.nodeUp(20, 2);
  probe.viewChanged(23, 1, 2, "alive");
  probe.viewChanged(50, 1, 2, "suspect");
  probe.ended(99);
  expect([waits("returned"), noticed.length]).toEqual([["3 noticed"], 2]);
});

test("an observer that crashes after it has noticed does not notice for the others", () => {
  const { probe, waits } = cluster();
  probe.nodeDown(10, 3);
  probe.viewChanged(11, 1, 3, "dead");
  probe.nodeDown(12, 1);
  probe.viewChanged(17, 2, 3, "dead");
  expect(waits("dead")[0]).toBe("7 noticed");
});

test("a suspicion is false only for those observers that could have heard from the peer", () => {
  const probe = new ViewsProbe(4, everything, { isOutOfReach: (_, node, peer) => node === 1 && peer === 4 });
  startAcquainted(probe, 4);
  for (const node of [1, 2, 3]) probe.viewChanged(10, node, 4, "suspect");
  expect(probe.counts()).toMatchObject({ suspicions: 3, falseSuspicions: 2 });
});

const noticedAfter = (time: number) => [{ time, end: "noticed" }];

test("a pause is timed to its first suspicion, its first death, and the last running observer", () => {
  const { probe } = cluster(4);
  probe.paused(10, 4);
  probe.paused(10, 3);
  probe.viewChanged(12, 1, 4, "suspect");
  probe.viewChanged(13, 2, 4, "suspect");
  probe.viewChanged(15, 2, 4, "dead");
  probe.viewChanged(17, 1, 4, "dead");
  probe.resumed(20, 3);
  probe.viewChanged(21, 1, 3, "suspect");
  probe.ended(30);
  expect(probe.alarms.waits).toEqual({
    firstSuspicion: noticedAfter(2),
    firstDeath: noticedAfter(5),
    paused: noticedAfter(7),
  });
});

test("an unnoticed crash is a lower bound, and an announced leave is no sample", () => {
  const { probe } = cluster(4);
  for (const node of [1, 2, 3]) probe.viewChanged(5, node, 4, "left");
  probe.nodeDown(6, 4);
  probe.nodeDown(10, 3);
  probe.viewChanged(11, 1, 3, "suspect");
  probe.ended(30);
  expect(probe.alarms.waits).toEqual({
    firstSuspicion: noticedAfter(1),
    firstDeath: [{ time: 20, end: "open" }],
    paused: [],
  });
});

test("a node that returns under a new name leaves its outage to be detected", () => {
  const { probe } = cluster(4);
  probe.nodeDown(10, 4);
  probe.replaced(11, 4, 1);
  probe.nodeUp(11, 4);
  probe.formerViewChanged(18, 1, 4, "dead", 1);
  probe.ended(30);
  expect(probe.alarms.waits.firstDeath).toEqual(noticedAfter(8));
});

test("false deaths are counted by the accused, and apart for nodes that no fault struck", () => {
  const { probe } = cluster(4);
  probe.fault(1, { kind: "slow", nodes: [4], factor: 1000 }, true);
  for (const node of [1, 2]) probe.viewChanged(5, node, 4, "dead");
  probe.viewChanged(6, 4, 1, "dead");
  expect(probe.accused()).toEqual([
    { node: 4, falseDeaths: 2, whileHealthy: 0 },
    { node: 1, falseDeaths: 1, whileHealthy: 1 },
  ]);
});

test("a pause that is unnoticed at the end of the run is a lower bound", () => {
  const { probe } = cluster(4);
  probe.paused(10, 4);
  probe.ended(30);
  expect(probe.alarms.waits.paused).toEqual([{ time: 20, end: "open" }]);
});

test("a leave is no alarm, and a death without a suspicion counts as both", () => {
  const { probe } = cluster(4);
  probe.nodeDown(10, 4);
  probe.viewChanged(11, 1, 4, "left");
  probe.viewChanged(13, 2, 4, "dead");
  probe.ended(30);
  expect(probe.alarms.waits).toEqual({ firstSuspicion: noticedAfter(3), firstDeath: noticedAfter(3), paused: [] });
});
