import { expect, test } from "vitest";
import { partOf } from "../../../src/measure/metrics/part.ts";
import { summarize } from "../../../src/measure/stats/statistics.ts";
import { ageProbe, HeldVersions } from "../../../src/measure/updates/age.ts";
import { parse } from "../../scenario/support.ts";
import { ids, relayed, start, version } from "../rig.ts";
import { measured } from "../support.ts";

/** The age of the oldest news, in seconds; half the cluster is cut off from 5 s on. */
function oldest(ttl: string, more = ""): number {
  const { measurements } = measured(
    parse(`name: x
duration: 30 s
cluster: { groups: [{ name: a, nodes: 2${more} }, { name: b, nodes: 2${more.replace("one", "two")} }], join: { lists: { a: [1], b: [3, 1] } } }
network: { sites: { latency: 0.5 ms } }
workload: [{ key: "load:{node}", from: all, every: 2 s, size: 8 B${ttl} }, { key: sentinel, from: 1, size: 16 B }]
faults: [{ at: 5 s, partition: [[a], [b]] }]
expect: { age.max: { keys: "load:*", max: 1 min } }
`),
  );
  return measurements.expected[0]!.value! / 1e9;
}

test("the age of an info keeps growing when updates stop arriving, whether or not its last version has expired", () => {
  const kept = oldest("");
  expect(kept).toBeGreaterThan(24);
  expect(oldest(", ttl: 3 s")).toBeCloseTo(kept, 0);
});

test("nodes are not expected to hold infos of another cluster", () => {
  expect(oldest(", ttl: 3 s", ", cluster: one")).toBeLessThan(2.1);
});

const meansOf = (probe) => probe.series().map(({ time, mean }) => `${time}: ${mean}`);

test("a node's age counts from its version, or without one from the first publication or its own start", () => {
  const probe = ageProbe({ clusters: [1, 1, 2, 1], bin: 10 });
  const [first, second] = [version("k", 1, 102), version("k", 1, 112)];
  start(probe, [1, 2, 3]);
  probe.stored(2, 1, first);
  probe.stored(12, 1, second);
  probe.stored(14, 2, relayed(first));
  probe.stored(20, 2, relayed(second));
  for (const node of [2, 3, 4]) probe.nodeDown(32, node);
  probe.nodeUp(44, 2);
  probe.ended(50);
  expect(meansOf(probe)).toEqual(["10: 8", "20: 13", "30: 18", "40: 28", "50: 38"]);
  expect(probe.measurement()).toEqual(summarize([8, 8, 8, 18, 18, 18, 28, 38, 38]));
});

test.for([
  [3, 7],
  [6, 5],
])("a node that starts at 5 and lacks the update of %i has the age %i at 10", ([time, age]) => {
  const probe = ageProbe({ clusters: [1, 1], bin: 10, part: partOf({ keys: "k", nodes: [2], from: 0, to: 20 }) });
  start(probe, [1]);
  probe.stored(1, 1, version("k", 1, 1));
  if (time > 5) probe.nodeUp(5, 2);
  probe.stored(time, 1, version("k", 1, time));
  if (time < 5) probe.nodeUp(5, 2);
  probe.ended(10);
  expect(probe.measurement()).toEqual(summarize([age]));
});

test.for([
  [20, ["10: 8", "30: 10"]],
  [19, ["10: 8", "20: 9.5", "30: 19.5"]],
])("a key that expires at 20 and is renewed at %i ages only while it exists", ([time, means]) => {
  const probe = ageProbe({ clusters: [1, 1], bin: 10 });
  const first = version("k", 1, 2, { ttlStamp: 20 });
  start(probe, [1, 2]);
  probe.stored(2, 1, first);
  probe.stored(3, 2, relayed(first));
  probe.stored(time, 1, version("k", 1, time));
  probe.ended(30);
  expect(meansOf(probe)).toEqual(means);
});

test("a part has the ages of its keys and nodes, at the ends of bins in its window", () => {
  const probe = ageProbe({ clusters: [1, 1], bin: 10, part: partOf({ keys: "k", nodes: [2], from: 11, to: 40 }) });
  start(probe, [1, 2]);
  for (const [time, key] of ["j", "k", "k"].entries()) probe.stored(time, 1, version(key, 1, time));
  probe.ended(99);
  expect(probe.measurement()).toEqual(summarize([19, 29]));
});

test("the series goes beyond the window of a part", () => {
  const probe = ageProbe({ clusters: [1], bin: 10, part: partOf({ keys: null, nodes: null, from: 11, to: 30 }) });
  start(probe, [1]);
  probe.stored(1, 1, version("k", 1, 1));
  probe.ended(30);
  expect(meansOf(probe)).toEqual(["10: 9", "20: 19", "30: 29"]);
  expect(probe.measurement()).toEqual(summarize([19]));
});

test("a version that is older than 1,024 remembered ones counts from the oldest of them", () => {
  const probe = ageProbe({ clusters: [1, 1], bin: 3000 });
  start(probe, [1, 2]);
  for (const time of ids(2048)) probe.stored(time, 1, version("k", 1, time));
  probe.stored(2500, 2, relayed(version("k", 1, 5)));
  probe.ended(3000);
  expect(probe.measurement()).toMatchObject({ min: 3000 - 2048, max: 3000 - 1025 });
});

test("each version counts its own holders, and is forgotten with the last", () => {
  const held = new HeldVersions();
  const rows = () =>
    Array.from({ length: held.size }, (_, at) => `${held.holdersOf(at)} since ${held.publicationOf(at)}`);
  const [a, b, c] = [10, 20, 30].map((time) => held.add(100 + time, time));
  expect([120, 130, 130, 20].map((time) => held.hold(time))).toEqual([b, c, c, null]);
  expect(rows()).toEqual(["1 since 10", "2 since 20", "3 since 30"]);
  for (const serial of [c, b, b]) held.release(serial);
  expect([rows(), held.hold(120), held.hold(110)]).toEqual([["1 since 10", "2 since 30"], null, a]);
  expect(() => held.release(b)).toThrow("nobody holds");
});
