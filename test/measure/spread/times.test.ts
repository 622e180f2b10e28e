import { expect, test } from "vitest";
import { summarize } from "../../../src/measure/stats/statistics.ts";
import { ids } from "../rig.ts";

import { tracking } from "./rig.ts";

test("each share of the nodes, the origin included, has its own time", () => {
  const reached: string[] = [];
  const { publish, end, probe } = tracking(1000, { onReached: (share, { took }) => reached.push(`${share} ${took}`) });
  const deliver = publish(10);
  expect(probe.medianSoFar()).toBeNull();
  for (const node of ids(1000)) deliver(10 + node, node);
  const { t50, t90, t99, t999, t100, byKey } = end(2000);
  const times = [500, 900, 990, 999, 1000];
  expect([t50, t90, t99, t999, t100]).toEqual(times.map((time) => summarize([time])));
  expect([byKey[0].t50, byKey[0].t99, probe.medianSoFar()]).toEqual([t50, t99, 990]);
  expect(reached).toEqual(times.map((time) => `${time / 10} ${time}`));
});

test("a newer version delivers the older ones, but adds neither hops nor bytes for them", () => {
  const [spreads, cases] = [[], []];
  const { publish, end, probe } = tracking(3, {
    onSpread: (_, { took }) => spreads.push(took),
    onReached: (share, { what }) => share === 100 && cases.push(what.newerFrom),
  });
  const [first, second] = [publish(10), publish(20)];
  first(21, 2);
  second(24, 3, 3);
  first(25, 3);
  second(26, 2);
  expect(end(30)).toMatchObject({
    published: 2,
    complete: 2,
    overtaken: 1,
    t100: summarize([14, 6]),
    arrival: summarize([11, 14, 4, 6]),
  });
  expect([probe.hops(), spreads, cases, probe.medianSoFar()]).toEqual([[0, 2, 0, 1], [14, 6], [20, null], 6]);
  expect(probe.samples().bound(90)).toEqual({ time: 2, stretch: summarize([7, 3]), bytes: 30, overhead: 3 });
  expect(probe.samples().workload()).toEqual({ updates: 2, kinds: 1, sources: 1, overtaken: 0.25 });
});

test.for(["stays", "goes down", "goes down after the expiry", "starts later"])(
  "one node in ten that %s and misses an update censors the times above t90",
  (kind) => {
    const [lacking, spreads] = [[], []];
    const { publish, end, probe } = tracking(10, {
      up: ids(kind === "starts later" ? 9 : 10),
      onReached: (share, { what }) => what.isLacking && lacking.push(`${share} ${what.node}`),
      onSpread: (time) => spreads.push(time),
    });
    const deliver = publish(10, kind.endsWith("expiry") ? { ttlStamp: 150 } : {});
    for (const node of ids(9)) deliver(15, node);
    if (kind === "starts later") probe.nodeUp(20, 10);
    if (kind.startsWith("goes down")) probe.nodeDown(190, 10);
    const { t90, ...rest } = end(kind === "stays" ? 190 : 200);
    expect(t90).toEqual(summarize([5]));
    expect(rest).toMatchObject({
      complete: 0,
      incomplete: 1,
      t99: { max: 180, censored: expect.arrayContaining(["p50"]) },
      cdf: [{ share: 8 / 9 }],
    });
    expect([probe.samples().bound(0).stretch.max, lacking]).toEqual([180 / 9, ["99 10", "99.9 10", "100 10"]]);
    expect(spreads).toEqual(kind === "starts later" ? [15] : []);
  },
);

test("a holder that goes down in the extra time, after the deadline, still counts as reached", () => {
  const { publish, probe } = tracking(10);
  const deliver = publish(10);
  for (const node of ids(8)) deliver(15, node);
  probe.ended(50);
  probe.nodeDown(111, 2);
  deliver(120, 9);
  deliver(130, 10);
  expect(probe.measurement().t90).toEqual(summarize([110]));
});

test("an update that is under way has only a least time", () => {
  const { publish, end, probe } = tracking(2);
  publish(10);
  expect(end(40)).toMatchObject({ complete: 0, incomplete: 0, t50: { max: 0 }, t100: { count: 0 } });
  expect(probe.samples().leastTimes().t100.max).toBe(30);
  expect([probe.samples().bound(5).overhead, probe.hops()]).toEqual([null, [0]]);
});

test.for([
  [10, [], null],
  [11, [1], null],
  [12, [2], 2],
])("an update whose only receiver goes down at %i has the times %j and the bound %s", ([time, times, bound]) => {
  const { publish, end, probe } = tracking(3, { up: [1, 3] });
  publish(10);
  probe.nodeDown(time, 3);
  expect(end(99).t100).toEqual(summarize(times));
  expect([probe.samples().bound(0).time, probe.medianSoFar()]).toEqual([bound, times[0] ?? null]);
});

test("a holder that goes down no longer counts as reached", () => {
  const { publish, end, probe } = tracking(4, { up: ids(3) });
  probe.nodeDown(5, 4);
  const deliver = publish(10);
  deliver(11, 2);
  probe.nodeDown(12, 2);
  probe.nodeUp(13, 2);
  deliver(14, 2);
  probe.nodeDown(15, 2);
  deliver(19, 3);
  expect(end(99)).toMatchObject({ t100: { max: 9 }, deliveries: 2, account: { done: 2 } });
});

test("a part has the versions of its keys and window, at its nodes, however long they take", () => {
  const part = { from: 10, to: 20, hasKey: (key) => key !== "other", hasNode: (node) => node === 2 };
  const { publish, end, probe } = tracking(3, { part, selection: "all" });
  publish(9, { key: "early" });
  const deliver = publish(10, { key: "z" });
  for (const node of [3, 2]) deliver(15 - node, node);
  publish(14, { key: "other" })(15, 2);
  publish(19)(20, 2);
  publish(20)(21, 2);
  expect(end(999)).toMatchObject({
    keys: ["k", "z"],
    published: 2,
    t100: summarize([3, 1]),
    account: { owed: 2, done: 2, missed: 0 },
  });
  expect([probe.hops(), probe.samples().deliveredBytes]).toEqual([[0, 1], 10]);
});

test.for([
  ["all", "own:1 k own:2", undefined, 3, 1],
  ["users if any", "own:1 own:2", undefined, 2, 0],
  ["users if any", "own:1 k own:1 j", ["j", "k"], 2, 2],
])("the selection '%s' of '%s' measures %j", ([selection, published, keys, count, kinds]) => {
  const { publish, end, probe } = tracking(2, { selection });
  for (const [time, key] of published.split(" ").entries()) publish(time, { key })(time, 2);
  const measured = end(9);
  expect([measured.keys, measured.complete]).toEqual([keys, count]);
  expect([probe.hops(), probe.samples().workload().kinds]).toEqual([[0, count], kinds]);
});

test("an application's write is timed from the call, and a repair of it is no new update", () => {
  const { publish, end, probe } = tracking(3);
  for (const key of ["k", "own"]) probe.wrote(10, 1, { key, time: 10, ttlStamp: Infinity });
  publish(12, { origin: 3 });
  publish(15, { stamp: 10 })(16, 2);
  probe.wrote(17, 1, { key: "k", time: 17, ttlStamp: Infinity });
  publish(20, { origin: 2, entryLength: 99 })(22, 3);
  expect([end(30), probe.samples().deliveredBytes]).toMatchObject([{ published: 2, t100: summarize([12]) }, 20]);
});

test.for([
  [1, 3],
  [3, 1],
])("a repair carries the newest of several writers' values (%i, then %i)", ([first, second]) => {
  const { publish, end, probe } = tracking(3);
  const write = (time: number, origin: number) => {
    probe.wrote(time, origin, { key: "k", time, ttlStamp: Infinity });
    return publish(time, { origin });
  };
  const deliver = write(1, 1);
  for (const node of [2, 3]) deliver(2, node);
  write(10, first)(11, 2);
  write(20, second)(21, 2);
  publish(30, { origin: 2 })(35, first);
  expect(end(99).t100).toEqual(summarize([1, 11, 15]));
});

test("the bound of an update that a nearer writer's value replaced is that writer's", () => {
  const { publish, end, probe } = tracking(5, { up: [1, 3, 5], part: { to: 15 } });
  publish(10)(12, 3);
  publish(20, { origin: 3 })(22, 5);
  expect([end(99).t100.max, probe.samples().bound(0).time]).toEqual([12, 2]);
});

test("a second copy adds no hop, and each publication is announced once", () => {
  const announced = [];
  const { publish, probe } = tracking(3, { onPublish: (...event) => announced.push(event) });
  const deliver = publish(10);
  for (const hops of [1, 2]) deliver(10 + hops, 2, hops);
  expect([probe.hops(), announced]).toEqual([[0, 1], [[10, 1]]]);
});

test("an update from before the window is no part of the median so far", () => {
  const { publish, probe } = tracking(2, { part: { from: 20 } });
  publish(10)(11, 2);
  publish(20)(27, 2);
  expect(probe.medianSoFar()).toBe(7);
});

test.for([
  [50, 1],
  [null, 2],
])("with an excluded end of %s, updates at 49 and 50 count as %i", ([excludedEnd, published]) => {
  const { publish, end } = tracking(2, { excludedEnd });
  for (const time of [49, 50]) publish(time);
  expect(end(50).published).toBe(published);
});

test("of an even number of times, the median so far is the lower middle one", () => {
  const { probe, publish } = tracking(2);
  for (const took of [1, 2, 3, 4]) publish(10 * took)(11 * took, 2);
  expect(probe.medianSoFar()).toBe(2);
});

const afterWarmUp = { part: { from: 10 }, untimedUntil: 10 };

test.for([
  ["counts an update just before its end, but does not time it", 10, { published: 2, early: 1, deliveries: 2 }],
  ["is left out if the user has moved the window", 0, { published: 1, deliveries: 1 }],
])("the warm-up %s", ([, untimedUntil, counts]) => {
  const { publish, end } = tracking(2, { ...afterWarmUp, untimedUntil });
  const [early, timed] = [publish(9, { key: "a" }), publish(10, { key: "b" })];
  timed(13, 2);
  early(17, 2);
  expect(end(20)).toMatchObject({ ...counts, t100: { max: 3 }, arrival: { max: 3 }, slowest: [{ took: 3 }] });
});

test("the times of the warm-up stand in where there are no others", () => {
  const { publish, end } = tracking(2, afterWarmUp);
  publish(9)(17, 2);
  expect(end(20)).toMatchObject({ t100: { max: 8 }, byKey: [{ t99: { max: 8 } }] });
});

test("an update that was lost in the warm-up still censors the times", () => {
  const { publish, end } = tracking(2, afterWarmUp);
  publish(9, { key: "a" });
  publish(10, { key: "b" })(13, 2);
  expect(end(200).t100).toMatchObject({ max: 191, censored: expect.arrayContaining(["max"]) });
});

test("an added share is reached by exactly that many nodes, and censored only if they are out of reach", () => {
  const { publish, end } = tracking(3000, { thresholds: [1.1, 50, 66.7, 80, 90, 99, 99.9, 100] });
  const deliver = publish(10);
  for (const node of ids(2399)) deliver(10 + node, node);
  const { shares, t50, byKey } = end(5000);
  expect(shares).toEqual([
    { percent: 1.1, time: summarize([33]) },
    { percent: 66.7, time: summarize([2001]) },
    { percent: 80, time: expect.objectContaining({ censored: expect.arrayContaining(["mean"]) }) },
  ]);
  expect([t50, byKey[0].t50]).toEqual([summarize([1500]), summarize([1500])]);
});
