import { expect, test } from "vitest";
import { summarize } from "../../../src/measure/stats/statistics.ts";
import {
  callbackQueuesProbe,
  processorsProbe,
  queueingProbe,
  saturationProbe,
} from "../../../src/measure/world/load.ts";
import { idle, instantPair, s, start, withTable } from "../rig.ts";

const queue = (kind: string, node: number, load: object) => ({
  kind,
  ends: [node],
  queue: { loadAt: () => ({ ...idle, queuedBytes: 5, drops: 0, longestWait: 0, ...load }) },
});

/** The utilization of node 1 after these events, each with its time and the processor's work until then. */
function utilizationAfter(nodes: number, ...events: [event: string, time: number, busy: number][]) {
  const [probe, load] = [withTable((table) => processorsProbe(nodes, table)), { ...idle }];
  for (const [event, time, busy] of events) probe[event](time, 1, null, Object.assign(load, { busy }));
  return probe.measurement().busy;
}

test("a shared processor's work counts for a node only while that node is up", () => {
  const busy = utilizationAfter(2, ["nodeUp", 10, 1], ["nodeDown", 20, 3], ["nodeUp", 30, 9], ["ended", 40, 12]);
  expect(busy).toEqual(summarize([(2 + 3) / 20]));
});

test("utilization is at most 1, and the backlog is the longest of a node's lives", () => {
  const [probe, load] = [withTable((table) => processorsProbe(3, table)), { ...idle }];
  probe.nodeUp(0, 1, null, load);
  Object.assign(load, { busy: 99, backlog: 7 });
  for (const node of [1, 3]) probe.nodeDown(8, node);
  start(probe, [1, 2], 10);
  probe.ended(10);
  expect(probe.measurement()).toEqual({ busy: summarize([1, 0]), backlog: summarize([7, 0]) });
});

test("utilization leaves out the warm-up, and the lives that ended in it", () => {
  const firstLife = [
    ["nodeUp", 0, 0],
    ["nodeDown", 5, 5],
  ];
  const busy = utilizationAfter(1, ...firstLife, ["nodeUp", 6, 5], ["warmedUp", 10, 9], ["ended", 30, 14]);
  expect(busy).toEqual(summarize([5 / 20]));
});

const scenario = instantPair();
/** The deadline is 5 s. */
const saturationOf = (duration: number, workload = []) =>
  withTable((table) =>
    saturationProbe({ scenario: { ...scenario, duration, workload }, timing: { hops: 1, round: 4 * s } }, table),
  );

test.for([
  [100, "backlog", 5],
  [6, "backlog", 3],
  [3, "backlog", 2],
  [100, "busy", 80],
  [2, "busy", 1.6],
])("in a run of %i s, a processor is saturated once its %s reaches %d s", ([duration, name, least]) => {
  const found = [least * s - 1, least * s].map((value) => {
    const probe = saturationOf(duration * s);
    probe.nodeUp(0, 2, null, { ...idle, [name]: value });
    probe.queues(duration * s, []);
    return probe.measurement();
  });
  expect(found).toMatchObject([[], [{ kind: "processor", ends: [2], queuedBytes: 0, atEnd: false }]]);
});

test.for([
  ["a recurring key and a backlog at the end", s, { currentBacklog: 5 * s }, true],
  ["one large update", null, { currentBacklog: 5 * s }, false],
  ["a backlog that has drained", s, { currentBacklog: 5 * s - 1 }, false],
  ["a run that `stop` ends early", s, { currentBacklog: 5 * s }, false, 60],
])("overload with %s", ([, every, load, isOverloaded, end = 100]) => {
  const probe = saturationOf(100 * s, [{ infos: [], from: [1], at: 0, every }]);
  probe.stored((end - 1) * s, 1, { hops: 0, entryLength: 10 });
  probe.queues(end * s, [queue("uplink", 1, { backlog: 50 * s, ...load })]);
  expect(probe.isOverloaded()).toBe(isOverloaded);
});

const stored = (time: number, entryLength: number, hops = 0) => ({ time, entryLength, hops });

test.for([
  ["an update ten times as large as the later half's", "uplink", [stored(50, 1000)], true],
  ["a larger one", "uplink", [stored(50, 1001)], false],
  ["a larger one that is passed on", "uplink", [stored(10, 1001), stored(49, 1001, 1)], false],
  ["a larger one that was over long before", "uplink", [stored(10, 1001)], true],
  ["a burst of small ones", "uplink", Array(11).fill(stored(50, 100)), false],
  ["a larger one, which is no more work", "processor", [stored(50, 1001)], true],
  ["a burst of small ones", "processor", Array(11).fill(stored(50, 1)), false],
])("a backlog of 50 s that began with %s, at the %s", ([, kind, earlier, isOverloaded]) => {
  const probe = saturationOf(100 * s, [{ infos: [], from: [1], at: 0, every: s }]);
  const load = { ...idle, backlog: 50 * s, currentBacklog: 50 * s };
  probe.nodeUp(0, 1, null, kind === "processor" ? load : idle);
  for (const { time, ...info } of [...earlier, stored(75, 100)]) probe.stored(time * s, 1, info);
  probe.queues(100 * s, kind === "processor" ? [] : [queue(kind, 1, load)]);
  expect(probe.isOverloaded()).toBe(isOverloaded);
});

test.for([
  ["grows", { 10: 3, 55: 9, 99: 10.1 }, 90],
  ["stays just long", { 10: 2.1, 55: 2.1, 99: 2.1 }, 90],
  ["drains", { 10: 30, 55: 20, 99: 2 }],
  ["was short in between", { 10: 3, 95: 2, 96: 5, 99: 20 }],
  ["grows again after it was short", { 10: 30, 80: 2, 95: 5, 99: 20 }, 5],
])("a broadcast queue that %s", ([, rounds, backlog]) => {
  const probe = saturationOf(100 * s);
  probe.nodeUp(0, 2, null, idle);
  for (const [time, length] of Object.entries(rounds)) probe.broadcastsWait(time * s, 2, length);
  probe.queues(100 * s, []);
  const expected = { kind: "broadcasts", ends: [2], busyFor: backlog * s, atEnd: true };
  expect(probe.measurement()).toMatchObject(backlog ? [expected] : []);
});

test("the worst of each kind is one that is still behind, or else the first that was busy longest", () => {
  const probe = saturationOf(100 * s);
  probe.queues(s, [queue("link", 9, { busy: s })]);
  const uplinks = [6, 9, 9, 7].map((backlog, index) =>
    queue("uplink", index + 1, { backlog: backlog * s, busy: 25 * s }),
  );
  probe.queues(100 * s, [
    ...uplinks,
    queue("downlink", 1, { backlog: 5 * s, currentBacklog: 5 * s, busy: 200 * s }),
    queue("downlink", 2, { backlog: 5 * s, currentBacklog: 5 * s }),
  ]);
  expect(probe.measurement()).toEqual([
    { kind: "downlink", ends: [1], count: 2, busyFor: 5 * s, busyShare: 1, atEnd: true, queuedBytes: 10 },
    { kind: "uplink", ends: [2], count: 4, busyFor: 9 * s, busyShare: 0.25, atEnd: false, queuedBytes: 20 },
  ]);
});

test.for([
  [[{ longestWait: s - 1 }], {}],
  [
    [{ longestWait: s }, { longestWait: 2 * s }, {}],
    { queueing: { kind: "link", ends: [1], count: 2, drops: 0, longestWait: 2 * s } },
  ],
  [
    [{ longestWait: s }, { drops: 1 }, { drops: 4 }],
    { queueing: { kind: "link", ends: [2], count: 2, drops: 5, longestWait: 0 } },
  ],
])("queues are reported for drops, or else for a wait of a second: %j", ([loads, expected]) => {
  const probe = queueingProbe();
  const queues = loads.map((load, index) => queue("link", index, load));
  probe.queues(0, queues);
  expect(probe.measurement()).toStrictEqual(expected);
});

test("each node that ran a callback has its longest queue", () => {
  const probe = callbackQueuesProbe();
  for (const count of [1, 3, 2]) probe.callbacksWait(0, 1, count);
  for (const node of [1, 2]) probe.callbackStarted(0, node, 10 * node);
  expect(probe.measurement()).toEqual({ wait: summarize([10, 20]), length: summarize([3, 0]) });
});
