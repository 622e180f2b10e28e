import { expect, test } from "vitest";
import { detectionProbe } from "../../../src/measure/members/detection.ts";
import { detectionAccount, detectionTimes } from "../../../src/measure/members/detection-account.ts";
import { ViewsProbe } from "../../../src/measure/members/views.ts";
import { summarize } from "../../../src/measure/stats/statistics.ts";
import { watch } from "../../node/app/watch.ts";
import { connect, hungUp, ids, pairsOf, relayed, start, version } from "../rig.ts";

function cluster(nodes = 3) {
  const cases: object[] = [];
  const probe = detectionProbe({ onMissed: (found) => cases.push(found), onReturned: (found) => cases.push(found) });
  start(probe, ids(nodes));
  const waits = (kind: string) => probe.waits()[kind].map(({ time, end }) => `${time} ${end}`);
  return { probe, cases, waits };
}

test("an outage is detected when the last connection of the last peer has closed", () => {
  const { probe, cases, waits } = cluster(4);
  for (const [client, server] of pairsOf("1-3 2-3 3-2 4-3")) connect(probe, 1, client, server);
  probe.connection(5, 4, hungUp(3));
  probe.nodeDown(10, 3);
  probe.connection(11, 1, hungUp(3));
  probe.connection(12, 2, hungUp(3));
  probe.connection(13, 2, { type: "culled", peerId: 3 });
  for (const time of [14, 15]) probe.connection(time, 2, { type: "left", peerId: 3 });
  probe.ended(99);
  expect(waits("connections")).toEqual(["4 noticed"]);
  expect([waits("liveness"), waits("returned"), probe.undetected()]).toEqual([[], [], 0]);
  expect(cases).toEqual([{ time: 14, took: 4, what: { type: "connection", nodes: [2, 3] } }]);
});

test("an outage lasts until a connection that was accepted from the dead node has closed too", () => {
  const { probe, waits } = cluster();
  connect(probe, 1, 1, 3);
  probe.nodeDown(10, 3);
  probe.connection(11, 2, { type: "accepted", peerId: 3 });
  probe.connection(18, 1, hungUp(3));
  probe.connection(20, 2, { type: "left", peerId: 3 });
  probe.ended(99);
  expect(waits("connections")).toEqual(["10 noticed"]);
});

test("peers that go down need not detect it, and come back without connections", () => {
  const { probe, waits } = cluster();
  for (const client of [1, 2]) connect(probe, 1, client, 3);
  probe.nodeDown(10, 3);
  probe.nodeDown(12, 1);
  probe.nodeDown(15, 2);
  start(probe, [1, 3], 20);
  probe.nodeDown(23, 3);
  expect(waits("connections")).toEqual(["0 noticed", "5 noticed", "0 noticed", "0 noticed"]);
  probe.ended(30);
  expect(waits("returned")).toEqual(["3 reversed"]);
});

test("what nobody noticed is reversed by a restart, or open at the end", () => {
  const { probe, waits } = cluster();
  for (const server of [2, 3]) connect(probe, 1, 1, server);
  for (const node of [2, 3]) probe.nodeDown(10, node);
  start(probe, [3], 14);
  probe.ended(20);
  expect(waits("connections")).toEqual(["4 reversed", "10 open"]);
  expect([waits("returned"), probe.undetected()]).toEqual([["6 open"], 3]);
});

test.for(["stored", "nodeDown"])(
  "a return is known once each peer has a new info of the node, or is down (%s)",
  (event) => {
    const { probe, cases, waits } = cluster();
    const fresh = version("k", 3, 20);
    probe.nodeDown(10, 3);
    start(probe, [3], 20);
    probe.stored(21, 3, fresh);
    probe.stored(22, 1, relayed(fresh));
    for (const info of [version("k", 3, 19), version("k", 1, 22)]) probe.stored(23, 2, relayed(info));
    probe[event](26, 2, relayed(fresh));
    probe.ended(99);
    expect(waits("returned")).toEqual(["6 noticed"]);
    expect(cases).toMatchObject(
      event === "stored" ? [{ time: 26, took: 6, what: { key: "k", publishedAt: 21, node: 2, subject: 3 } }] : [],
    );
  },
);

test.for([
  [[10, 14, 20], 21, 28, ["7 noticed"], 0],
  [[10, 14, 20], 21, 27, ["6 open"], 1],
  [[10, 14], 30, 31, ["0 noticed"], 0],
  [[10], 21, 99, [], 0],
])(
  "a liveness record renewed at %j counts for twice the shortest interval (down at %i, end at %i)",
  ([renewals, down, end, expected, undetected]) => {
    const { probe, waits } = cluster(0);
    // A renewal of an earlier life, relayed copies and other keys give no interval.
    probe.stored(9, 1, version("liveness:1", 1, 9));
    start(probe, [1, 2], 10);
    for (const time of renewals) {
      probe.stored(time, 1, version("liveness:1", 1, time));
      probe.stored(time + 1, 2, relayed(version("liveness:1", 1, time)));
      probe.stored(time + 1, 1, version("capacity:1", 1, time));
    }
    for (const node of [1, 2]) probe.nodeDown(down, node);
    probe.ended(end);
    expect([waits("liveness"), probe.undetected()]).toEqual([expected, undetected]);
  },
);

const deadlines = { detection: 10, join: 2, delivery: 3, isStrict: false };

test.for([
  ["dead", 11, "noticed", false, "done"],
  ["dead", 11, "noticed", true, "missed"],
  ["dead", 10, "open", true, "underWay"],
  ["connections", 10, "reversed", false, "excused"],
  ["connections", 11, "reversed", false, "missed"],
  ["returned", 5, "open", false, "underWay"],
  ["returned", 6, "open", false, "missed"],
])("a wait for '%s' of %i that is %s (strict: %s) counts as %s", ([kind, time, end, isStrict, state]) => {
  const waits = { connections: [], dead: [], returned: [], liveness: [{ time, end }], [kind]: [{ time, end }] };
  const counts = { owed: 1, done: 0, underWay: 0, missed: 0, excused: 0, [state]: 1 };
  expect(detectionAccount(waits, { ...deadlines, isStrict })).toEqual({ deadline: 10, ...counts });
});

test("an unfinished wait raises the reported times, but the judged ones only after its deadline", () => {
  const waitsOf = (open: number[]) => [{ time: 4, end: "noticed" }, ...open.map((time) => ({ time, end: "open" }))];
  const times = (...open: number[]) => detectionTimes({ dead: waitsOf(open) }, "dead", deadlines);
  const censored = ["mean", "p90", "p99", "max"];
  expect(times(4).reported).toEqual(summarize([4]));
  expect(times(10)).toMatchObject({
    judged: { max: 4 },
    least: { max: 10 },
    reported: { p50: 4, mean: 7, max: 10, censored },
  });
  expect(times(11).judged).toMatchObject({ p50: 4, max: 11, censored });
  expect(times(11, 6).reported).toMatchObject({ p50: 6, mean: 7.5, censored: ["mean", "p50", "p90", "p99", "max"] });
});

const observers = [2, 3, 4, 5, 6];

const detectors = {
  views() {
    const probe = new ViewsProbe(6);
    for (const node of [1, ...observers]) probe.nodeUp(0, node);
    for (const node of observers) probe.viewChanged(0, node, 1, "alive");
    return { probe, notice: (time: number, node: number) => probe.viewChanged(time, node, 1, "dead") };
  },
  connections() {
    const probe = detectionProbe();
    for (const node of [1, ...observers]) probe.nodeUp(0, node);
    for (const node of observers) probe.connection(0, node, { type: "accepted", peerId: 1 });
    return { probe, notice: (time: number, node: number) => probe.connection(time, node, { type: "left", peerId: 1 }) };
  },
};

test.each([
  ["views", false],
  ["views", true],
  ["connections", false],
] as const)("by %s, three of four surviving observers notice (the node returns: %s)", (kind, returns) => {
  const { probe, notice } = detectors[kind]();
  expect(probe.notices.measurement()).toEqual({});
  probe.nodeDown(100, 1);
  probe.nodeDown(105, 6);
  notice(110, 2);
  notice(130, 3);
  notice(130, 4);
  if (returns) probe.nodeUp(150, 1);
  probe.ended(200);
  expect(probe.notices.measurement().noticed).toEqual([
    { time: 10, share: 0.25 },
    { time: 30, share: 0.75 },
    { time: returns ? 50 : 100, share: 0.75 },
  ]);
});

// Connections are reset within a millisecond, but members are dropped only after about 10 s.
test.each([
  { duration: "7 s", listed: 3, undetected: 1, account: { done: 0, underWay: 1 } },
  { duration: "14.5 s", listed: 3, undetected: 1, account: { done: 0, underWay: 1 } },
  { duration: "18 s", listed: 2, undetected: 0, account: { done: 1, underWay: 0 } },
])("a crash at 5 s counts as detected at $duration only if members() agrees", ({ duration, listed, ...detection }) => {
  const { run, sizeAt } = watch({ duration, cluster: { nodes: 3 }, faults: [{ at: "5 s", crash: 3 }] });
  expect([1, 2].map(sizeAt)).toEqual([listed, listed]);
  expect(run.measurements.detection).toMatchObject(detection);
});
