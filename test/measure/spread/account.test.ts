import { describe, expect, test } from "vitest";
import { ids, relayed, start, version } from "../rig.ts";

import { tracking } from "./rig.ts";

const cutOff = { closing: { isCutOff: () => true } };

test.for([
  [110, "underWay", {}],
  [111, "overdue", {}],
  [10, "cutOff", cutOff],
  [111, "saturated", { closing: { isSaturated: true } }],
  [49, "underWay", {}, { ttlStamp: 50 }],
  [50, "expired", {}, { ttlStamp: 50 }],
  [110, "overdue", {}, { ttlStamp: 110 }],
  [20, "expired", { wallTime: (node, time) => time + 100 * (node - 1) }, { ttlStamp: 120 }],
  [50, "underWay", {}, { ttlStamp: 50, isEmpty: true }],
  [50, "underWay", { selection: "all" }, { ttlStamp: 50, key: "own" }],
])("an update of time 10 that has not arrived by %i is %s (%#)", ([time, state, options, info]) => {
  const { publish, outcome } = tracking(3, { clusters: [1, 1, 2], ...options });
  publish(10, info);
  expect(outcome(time)).toBe(`1 ${state}`);
});

test.for([
  [2, 110, "2 excused"],
  [2, 111, "2 overdue"],
  [2, 10, "2 excused", cutOff],
  [2, 11, "2 cutOff", cutOff],
  [1, 110, "2 originDown"],
  [1, 111, "2 overdue"],
])("if node %i goes down at %i, two updates of node 1 are '%s'", ([node, time, expected, options]) => {
  const { publish, outcome, probe } = tracking(2, options);
  for (const stamp of [1, 2]) publish(10, { stamp });
  probe.nodeDown(time, node);
  expect(outcome(999)).toBe(expected);
});

test("the origin is not blamed for an update that it passed on, and the most frequent reason comes first", () => {
  const { publish, end, probe } = tracking(3);
  publish(10)(11, 2);
  publish(12, { key: "j" });
  probe.nodeDown(20, 1);
  probe.nodeUp(500, 1);
  probe.nodeDown(600, 1);
  expect(end(999).account.misses).toEqual([
    { reason: "originDown", count: 2, key: "j", origin: 1, publishedAt: 12, node: 2 },
    { reason: "overdue", count: 1, key: "k", origin: 1, publishedAt: 10, node: 3 },
  ]);
  expect(probe.measurement().byKey.map(({ deliveries }) => deliveries.missed)).toEqual([2, 1]);
});

test.for([
  [110, { isStrict: true }, "done", 0],
  [111, {}, "done", 1],
  [111, { isStrict: true }, "late", 1],
  [130, { join: 30 }, "done", 1],
])("an arrival at %i with the deadlines %j is %s", ([time, deadlines, state, late]) => {
  const { publish, outcome, probe } = tracking(2, { deadlines });
  publish(10)(time, 2);
  expect([outcome(999), probe.measurement().account.late]).toEqual([`1 ${state}`, late]);
  expect(probe.samples().bound(0).stretch.count).toBe(Number(state === "done"));
});

test.for([1, 2])("node %i gets time to join before the deadline runs", (node) => {
  const { publish, end, probe } = tracking(3, { up: [3 - node, 3], deadlines: { join: 30 } });
  probe.nodeUp(5, node);
  publish(10);
  expect(end(20).account).toMatchObject({ underWay: 2, lastDue: 135 });
});

test.for([
  [49, "3 done, 1 excused"],
  [50, "1 done, 1 excused, 2 expired"],
])("of a value that expires at 50, a copy and a replacement at %i give '%s'", ([time, expected]) => {
  const { publish, outcome, probe } = tracking(3);
  const [first, second] = [publish(10, { ttlStamp: 50 }), publish(20)];
  first(time, 2);
  second(time, 3);
  for (const node of [3, 2]) probe.nodeDown(60, node);
  expect(outcome(999)).toBe(expected);
});

describe("a node that starts later", () => {
  const getting = (stamp: number) => (probe) => probe.stored(40, 2, relayed(version("k", 1, stamp)));

  test.for([
    ["the latest version only", "1 startedLater", () => {}],
    ["it until it arrives", "1 done", (_, deliver) => deliver(40, 2)],
    ["it or a newer value of its writer", "1 done", getting(25)],
    ["it, whatever older value it gets", "1 startedLater", getting(10)],
    [
      "nothing that it had in an earlier life",
      "1 done",
      (probe, deliver) => [deliver(40, 2), probe.nodeDown(41, 2), probe.nodeUp(42, 2)],
    ],
    ["nothing that nobody holds", "", (probe) => probe.nodeDown(40, 1)],
    ["nothing of its own", "1 done", (probe, deliver) => [deliver(40, 2), probe.nodeDown(41, 1), probe.nodeUp(42, 1)]],
    ["nothing that has expired", "", (_, deliver) => deliver(40, 2), 999],
  ])("is owed %s", ([, expected, act, ttlStamp = Infinity]) => {
    const { publish, outcome, probe } = tracking(3, { up: [1], clusters: [1, 1, 2] });
    publish(10);
    const deliver = publish(20, { ttlStamp });
    start(probe, [2, 3], 30);
    act(probe, deliver);
    expect(outcome(999)).toBe(expected);
  });

  test("keeps the run going, and completes an update without timing it", () => {
    const { publish, probe, isWaiting } = tracking(2, { up: [1] });
    const deliver = publish(10);
    publish(10, { key: "short", ttlStamp: 60 });
    probe.nodeUp(20, 2);
    probe.ended(30);
    publish(35);
    expect(isWaiting(40)).toBe(true);
    deliver(50, 2);
    expect(isWaiting(60)).toBe(false);
    expect(probe.measurement()).toMatchObject({ complete: 1, t100: { count: 0 }, account: { owed: 1, done: 1 } });
    expect(probe.samples().workload().overtaken).toBe(0);
  });
});

describe("with two writers", () => {
  test.for([
    ["k", [3], "1 done, 5 overdue"],
    ["k", [3, 1], "4 done, 2 overdue"],
    ["k", [1, 3], "4 done, 2 overdue"],
    ["own", [3], "3 done, 3 overdue"],
  ])(
    "the later value of '%s' at nodes %j stands in only for housekeeping, or for a value that it has replaced",
    ([key, nodes, expected]) => {
      const { publish, outcome, probe } = tracking(4, { selection: "all" });
      publish(10, { key });
      const deliver = publish(20, { key, origin: 2 });
      for (const node of nodes) deliver(30, node);
      expect(outcome(999)).toBe(expected);
      expect(probe.measurement().account.misses[0].writers).toBe(key === "k" ? 2 : undefined);
    },
  );

  test.for([
    [2, 10, "2 outranked", false],
    [2, 9, "1 outranked, 1 overdue", true],
    [1, 10, "2 overdue", true],
  ])("node %i's stamp %i after node 1's 10 gives '%s'", ([origin, stamp, expected, waits]) => {
    const { publish, outcome, probe, isWaiting } = tracking(2);
    publish(10);
    publish(20, { origin, stamp });
    probe.ended(30);
    expect([isWaiting(30), outcome(999)]).toEqual([waits, expected]);
  });

  test.for([
    [10, "2 done"],
    [11, "1 done, 1 outranked"],
  ])("a winner of time 10 stands in for no later write (at %i)", ([time, expected]) => {
    const { publish, outcome } = tracking(2);
    const deliver = publish(10, { stamp: 50 });
    publish(time, { origin: 2 });
    deliver(20, 2);
    expect(outcome(999)).toBe(expected);
  });
});

test("of versions with one stamp, an arrival is the first", () => {
  const { publish, outcome } = tracking(2);
  publish(10);
  publish(10)(11, 2);
  expect(outcome(20)).toBe("1 done, 1 underWay");
});

describe("after the end", () => {
  test.for([
    [110, {}, true],
    [111, {}, false, { missed: 1 }],
    [30, { isIdle: true }, false, { missed: 1 }],
    [30, { obstacle: "too long" }, false, { underWay: 1, obstacle: "too long" }],
  ])("a delivery across a partition at %i with %j is awaited: %s", ([time, moment, waits, account]) => {
    const { publish, probe, isWaiting } = tracking(2);
    const deliver = publish(10);
    probe.ended(20);
    expect([isWaiting(time, moment), isWaiting(time)]).toEqual([waits, waits]);
    if (waits) return;
    deliver(time, 2);
    probe.nodeDown(time, 2);
    expect(probe.measurement().account).toMatchObject({ closedAt: time, done: 0, excused: 0, ...account });
  });

  test.for([
    [{}, true],
    [{ deadlines: { isStrict: true } }, false],
    [{ saturation: { isOverloaded: () => true } }, false],
  ])("a delivery that has a path is awaited beyond its deadline with %o: %s", ([options, waits]) => {
    const { publish, probe, isWaiting } = tracking(2, { paths: { isBarred: () => false }, ...options });
    publish(10);
    probe.ended(20);
    expect([isWaiting(110), isWaiting(111)]).toEqual([true, waits]);
  });

  test("new versions, keys and nodes are owed nothing, but may deliver what is", () => {
    const spreads = [];
    const { publish, probe, isWaiting } = tracking(5, { up: ids(4), onSpread: (time) => spreads.push(time) });
    const deliver = publish(10);
    probe.ended(20);
    deliver(20, 3);
    probe.nodeUp(21, 5);
    publish(22, { key: "new" });
    publish(23)(24, 4);
    expect(isWaiting(25)).toBe(true);
    probe.nodeDown(26, 2);
    expect([isWaiting(27), probe.samples().deliveredBytes, spreads, probe.hops()]).toEqual([false, 0, [], [0]]);
    expect(probe.measurement()).toMatchObject({
      byKey: [{ published: 1 }],
      complete: 1,
      account: { owed: 3, done: 2, afterEnd: 1, excused: 1 },
    });
  });
});

test("a late node is served by a version from after the end, but not by an unknown writer's", () => {
  const { publish, probe, isWaiting } = tracking(2, { up: [1] });
  publish(10);
  probe.nodeUp(20, 2);
  probe.ended(30);
  probe.stored(31, 2, relayed(version("k", 9, 31)));
  expect(isWaiting(32)).toBe(true);
  publish(35)(36, 2);
  expect(isWaiting(37)).toBe(false);
});

test("an outranked update gets no time from a node that goes down, and is not owed when that returns", () => {
  const { publish, probe, outcome } = tracking(2);
  publish(10, { origin: 2, stamp: 50 });
  publish(11);
  probe.nodeDown(20, 2);
  probe.nodeUp(21, 2);
  expect([outcome(30), probe.measurement().t100.count]).toEqual(["1 underWay, 1 outranked", 0]);
});

test("an update is not owed to a node that went down before it", () => {
  const { publish, outcome, probe } = tracking(3);
  probe.nodeDown(5, 3);
  publish(10)(14, 2);
  expect([outcome(999), probe.measurement().t100.max]).toEqual(["1 done", 4]);
});

test("an update that expires before its renewal arrives is missed once, even if the node then crashes", () => {
  const { publish, outcome, probe } = tracking(3);
  const [expiring, renewal] = [publish(10, { ttlStamp: 200 }), publish(20)];
  expiring(30, 3);
  renewal(30, 3);
  renewal(250, 2);
  probe.nodeDown(300, 2);
  expect(outcome(999)).toBe("3 done, 1 expired");
});

test("the run does not wait for a late node to get an update that expired before it started", () => {
  const { publish, probe, isWaiting } = tracking(3, { up: [1, 2], selection: "all" });
  publish(10, { key: "own", ttlStamp: 150 });
  probe.nodeUp(200, 3);
  probe.ended(210);
  expect(isWaiting(210)).toBe(false);
});

test("a late node that gets an update before the end does not count as served after it", () => {
  const { publish, probe, end } = tracking(2, { up: [1] });
  const deliver = publish(10);
  probe.nodeUp(20, 2);
  deliver(30, 2);
  expect(end(50).account).toMatchObject({ done: 1, afterEnd: 0 });
});

test("a restarted node that gets its own update back neither publishes it again nor is owed it", () => {
  const { publish, probe, end } = tracking(2);
  publish(10)(11, 2);
  probe.nodeDown(20, 1);
  probe.nodeUp(30, 1);
  probe.stored(31, 1, relayed(version("k", 1, 10), 2));
  expect(end(999)).toMatchObject({ published: 1, account: { owed: 1, done: 1 } });
});

test.for([0, 1, 2])("of three tied values of housekeeping, number %i stands in for the others", (arriving) => {
  const keys = { isUsers: () => false, isMeasured: () => true, selection: "some", kindOf: String, prefixOf: String };
  const { publish, end } = tracking(4, { keys });
  [1, 2, 3].map((origin) => publish(10, { origin }))[arriving](30, 4);
  expect(end(999)).toMatchObject({ complete: 3, overtaken: 3, account: { owed: 9, done: 9 }, t100: { min: 20 } });
});

describe("a node that goes down after the deadline", () => {
  const restart = (probe, time: number) => [probe.nodeDown(time, 2), probe.nodeUp(time + 5, 2)];

  test.for([1, 3])("has the update delivered once, with its whole time, after %i restarts", (restarts) => {
    const { publish, probe, end } = tracking(2);
    const deliver = publish(10);
    for (const turn of ids(restarts)) restart(probe, 200 * turn);
    deliver(700, 2);
    expect(end(999)).toMatchObject({ complete: 1, t100: { max: 690 }, account: { owed: 1, done: 1, missed: 0 } });
  });

  test("misses it once if it never gets it", () => {
    const { publish, probe, outcome } = tracking(2);
    publish(10);
    for (const time of [200, 400]) restart(probe, time);
    expect(outcome(999)).toBe("1 overdue");
  });

  test("catches up in a later life, if it had started after the update", () => {
    const { publish, probe, end } = tracking(3, { up: [1, 3] });
    publish(10)(12, 3);
    probe.nodeUp(20, 2);
    restart(probe, 200);
    const deliver = publish(300);
    for (const node of [2, 3]) deliver(310, node);
    const { incomplete, account, catchUp, t100 } = end(999);
    expect([incomplete, account.missed, catchUp.max, catchUp.censored, t100.max]).toEqual([0, 0, 290, undefined, 10]);
  });
});
