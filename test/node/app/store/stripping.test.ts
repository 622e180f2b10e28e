import { expect, test } from "vitest";
import { metricOf } from "../../../../src/index.ts";
import { second } from "../../../gossip/support.ts";
import { Rig, text } from "../rig.ts";
import { watch } from "../watch.ts";

/** A node with a peer's value that lives for 20 s. */
function setUp() {
  const rig = new Rig();
  rig.timers.every(second, () => rig.replica.expire());
  const value = rig.receive("k", text("v"), { ttlStamp: rig.now + 20 * second, hops: 3 });
  const isStrippedAfter = (seconds: number) => rig.wait(seconds) ?? rig.replica.stored("k")!.isEmpty;
  return { rig, value, isStrippedAfter };
}

test("an expired value loses its data without a message, and neither it nor an older one returns", () => {
  const { rig, value, isStrippedAfter } = setUp();
  expect([isStrippedAfter(19), isStrippedAfter(8)]).toEqual([false, true]);
  rig.receive("k", text("older"), { time: 1 });
  rig.receive("k", text("v"), { value: value.value, ttlStamp: value.ttlStamp, hops: 0 });
  expect(rig.replica.stored("k")).toMatchObject({ isEmpty: true, nodeId: 2, originStamp: value.originStamp });
  expect(rig.replica.digest.sums).toEqual(new Rig().replica.digest.sums);
});

test.each([0, 60])("a value that is renewed with a ttl of %i s keeps its data", (ttl) => {
  const { rig, isStrippedAfter } = setUp();
  rig.replica.write("k", text("v"), ttl * second);
  expect([isStrippedAfter(59), isStrippedAfter(8)]).toEqual([false, ttl > 0]);
});

test("a reader's fast clock strips nothing early", () => {
  const { rig, isStrippedAfter } = setUp();
  rig.clockOffset = 3600;
  expect([isStrippedAfter(19), isStrippedAfter(8)]).toEqual([false, true]);
});

test("a stripped value that the corrected clock would show is removed everywhere", () => {
  const { rig, isStrippedAfter } = setUp();
  rig.wait(30);
  rig.clockOffset = -60;
  rig.replica.expiries.clockStepped();
  expect([isStrippedAfter(1), rig.published()]).toEqual([true, ["k"]]);
});

test("a guest in CockroachDB's cluster strips nothing", () => {
  const { rig, isStrippedAfter } = setUp();
  rig.platform.isGuest = () => true;
  expect(isStrippedAfter(60)).toBe(false);
});

test("a node that has missed expired values drops the older ones, and downloads no data", { tags: "slow" }, () => {
  const size = 100_000;
  const faults = [{ at: "3 s", for: "40 s", pause: [5] }];
  const { run, nodes } = watch({ duration: "90 s", faults, expect: { invariants: "converge" } }, (node, host) => {
    if (node.id !== 2) return;
    node.addInfo("k", "older");
    host.after("20 s", () => node.addInfo("k", new Uint8Array(size), { ttl: "2 s" }));
  });
  expect(run.measurements.invariants).toBeNull();
  expect([...nodes.values()].map((node) => node.getInfos("").size)).toEqual([0, 0, 0, 0, 0]);
  // Three nodes get the value while it lives.
  expect(Math.floor(metricOf(run, "bytes.total") / size)).toBe(3);
});
