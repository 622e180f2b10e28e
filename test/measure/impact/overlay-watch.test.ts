import { expect, test } from "vitest";
import { activeFaultOf } from "../../../src/measure/impact/active-fault.ts";
import { CutOffWatch } from "../../../src/measure/impact/cut-off.ts";
import { OverlayWatch } from "../../../src/measure/impact/overlay-watch.ts";
import { clusterOf, connect, crash, hungUp, ids, partition, start } from "../rig.ts";

const scenario = clusterOf(5);

/** A line in which each node has dialled the next. */
function line(of = scenario) {
  const [noNeighbours, noDeadRoutes] = [() => undefined, () => false];
  const watch = new OverlayWatch(of, new Map(), new CutOffWatch(noNeighbours, noDeadRoutes));
  const { probe } = watch;
  start(probe, ids(5));
  for (const node of ids(4)) connect(probe, 0, node, node + 1);
  const begin = (time: number, effect) => {
    const fault = activeFaultOf(time, effect, 0, of);
    watch.began(fault);
    return { end: (to: number) => watch.ended(to, Object.assign(fault, { to })), impact: () => watch.of(fault) };
  };
  return { probe, begin };
}

test("a partition is noticed when both ends have closed, and cuts off the smaller side until it reconnects", () => {
  const { probe, begin } = line();
  const { end, impact } = begin(10, partition([1, 2], [3, 4, 5]));
  probe.connection(12, 2, hungUp(3));
  probe.connection(15, 3, { type: "left", peerId: 2 });
  end(20);
  connect(probe, 27, 1, 5);
  probe.ended(99);
  expect(impact()).toEqual({
    detection: { severs: true, connections: 1, time: 5 },
    cutOff: { nodes: 2, longest: 17, atEnd: [] },
  });
});

test("a connection that outlasts a partition works again, and its later end is no detection", () => {
  const { probe, begin } = line();
  const { end, impact } = begin(10, partition([5], ids(4)));
  end(20);
  connect(probe, 25, 1, 5);
  probe.connection(30, 4, hungUp(5));
  probe.connection(30, 5, { type: "left", peerId: 4 });
  probe.ended(99);
  expect(impact()).toMatchObject({ detection: { time: null }, cutOff: { nodes: 1, longest: 10 } });
});

test.for(["nodeDown", "paused"])("after %s only the running neighbours have to notice", (event) => {
  const { probe, begin } = line();
  probe[event](10, 2);
  probe[event](10, 2);
  const { impact } = begin(10, crash(2));
  probe.connection(12, 3, { type: "left", peerId: 2 });
  probe.connection(14, 1, hungUp(2));
  probe.ended(30);
  expect(impact()).toEqual({
    detection: { severs: true, connections: 2, time: 4 },
    cutOff: { nodes: 1, longest: 20, atEnd: [1] },
  });
});

test("a paused node relays again when it resumes, and a node of another cluster is not cut off", () => {
  const nodes = [1, 1, 1, 1, 1, 2].map((cluster) => ({ cluster }));
  const { probe, begin } = line({ ...scenario, cluster: { nodes } });
  start(probe, [6]);
  probe.paused(10, 2);
  const { impact } = begin(10, { kind: "pause", nodes: [2] });
  probe.resumed(13, 2);
  probe.ended(30);
  expect(impact().cutOff).toEqual({ nodes: 1, longest: 3, atEnd: [] });
});

test("a later fault is charged only with the nodes that it adds, or isolates by itself", () => {
  const { probe, begin } = line();
  const faults = [begin(10, partition([1], [2])), begin(20, { kind: "slow", nodes: [3] })];
  probe.nodeDown(30, 4);
  faults.push(begin(30, crash(4)), begin(30, { kind: "slow", nodes: [2] }));
  connect(probe, 35, 5, 3);
  faults.push(begin(40, partition([1], [3])), begin(40, partition([1], [2, 3, 4, 5])));
  probe.ended(50);
  expect(faults.map(({ impact }) => impact().cutOff)).toEqual([
    { nodes: 1, longest: 40, atEnd: [1] },
    null,
    { nodes: 1, longest: 5, atEnd: [] },
    null,
    null,
    { nodes: 1, longest: 10, atEnd: [1] },
  ]);
});

test("of several splits the longest and the largest count, but none that takes no time", () => {
  const { probe, begin } = line();
  const { impact } = begin(10, { kind: "slow", nodes: [1] });
  const split = (client: number, from: number, to: number) => {
    probe.connection(from, client, hungUp(client + 1));
    probe.connection(to, client + 1, { type: "left", peerId: client });
    connect(probe, to, client, client + 1);
  };
  split(2, 15, 15);
  split(1, 20, 27);
  expect(impact().cutOff.nodes).toBe(1);
  split(2, 30, 32);
  probe.connection(40, 5, { type: "left", peerId: 4 });
  probe.ended(41);
  expect(impact().cutOff).toEqual({ nodes: 2, longest: 7, atEnd: [5] });
});

test("a neighbour that crashes too no longer has to notice", () => {
  const { probe, begin } = line();
  probe.nodeDown(10, 2);
  const { impact } = begin(10, crash(2));
  probe.connection(12, 1, hungUp(2));
  probe.nodeDown(16, 3);
  expect(impact().detection.time).toBe(6);
});

test("a partition is not noticed while a second connection across it is still held", () => {
  const { probe, begin } = line();
  const { impact } = begin(10, partition([3], [1, 2, 4, 5]));
  for (const client of [2, 3]) {
    probe.connection(10 + client, client, hungUp(client + 1));
    probe.connection(10 + client, client + 1, { type: "left", peerId: client });
  }
  expect(impact().detection).toEqual({ severs: true, connections: 2, time: 3 });
});

test("a split is charged to the fault that has just ended, not to one that began in between", () => {
  const { probe, begin } = line();
  const [first, second] = [10, 20].map((time) => begin(time, { kind: "slow", nodes: [1] }));
  first.end(30);
  probe.connection(35, 1, hungUp(2));
  probe.ended(40);
  expect([first.impact().cutOff, second.impact().cutOff]).toEqual([{ nodes: 1, longest: 5, atEnd: [1] }, null]);
});

test.for([
  ["alone behind a partition", partition([5], ids(4)), [{ nodes: 1, longest: 69, atEnd: [5] }, null]],
  ["with another behind a partition", partition([4, 5], ids(3)), [{ nodes: 2, longest: 89, atEnd: [4, 5] }, null]],
  ["while an unused path is blocked", partition([5], [1]), [null, { nodes: 1, longest: 69, atEnd: [5] }]],
])("a node that restarts %s is charged to what keeps it out", ([, block, cutOffs]) => {
  const { probe, begin } = line();
  const cut = begin(10, block);
  probe.nodeDown(20, 5);
  const outage = begin(20, crash(5));
  outage.end(30);
  probe.nodeUp(30, 5);
  probe.ended(99);
  expect([cut, outage].map(({ impact }) => impact().cutOff)).toEqual(cutOffs);
});
