import { expect, test, vi } from "vitest";
import { memberKey } from "../../../../src/node/app/keys.ts";
import { IdGuard } from "../../../../src/node/app/membership/id-guard.ts";
import { addressOf } from "../../../gossip/support.ts";
import { empty, Rig, unixTimeAt } from "../rig.ts";

function setUp(record = {}) {
  const rig = new Rig(1, { isHolding: true });
  const stops: boolean[] = [];
  const guard = new IdGuard(rig, (error) => stops.push(error.stops));
  const rivalRenews = () => rig.receiveRecord(1, { address: "elsewhere:1", ...record });
  rivalRenews();
  return { rig, stops, guard, rivalRenews };
}

test("a record from the node's own address is its previous process", () => {
  expect(setUp({ address: addressOf(1) }).guard.isFree(false)).toBe(true);
});

test.each([false, true])("a challenged id becomes free, unless its owner answers (%s)", (answers) => {
  const { rig, guard, stops, rivalRenews } = setUp();
  expect(guard.isFree(true)).toBe(false);
  rig.wait(1.1);
  if (answers) rivalRenews();
  expect([guard.isFree(true), stops]).toEqual(answers ? [false, [true]] : [true, []]);
});

test.each([
  [50, true, 0],
  [150, false, 2],
])("beside a rival from %i s, the node stops (%s), and describes itself %i times", (start, isLater, descriptions) => {
  const { rig, guard, stops, rivalRenews } = setUp({ startedAt: unixTimeAt(start) });
  const describe = vi.spyOn(rig.platform, "describe");
  for (let times = 0; times < 2; times++) guard.contest(rivalRenews);
  // Only the node that stays replaces its rival's descriptor.
  expect(describe).toHaveBeenCalledTimes(descriptions);
  guard.contest(rivalRenews);
  expect(stops).toEqual([isLater]);
});

test("an owner that nobody misses for two failure timeouts is alive", () => {
  const { rig, guard, stops } = setUp();
  expect([0, 24].map((seconds) => rig.wait(seconds) ?? guard.isFree(false))).toEqual([false, false]);
  expect(stops).toEqual([]);
  expect([rig.wait(0.1) ?? guard.isFree(false), stops.length]).toEqual([false, 1]);
});

test.each(["a neighbour", "a node of CockroachDB"])("%s with the same id is a collision at once", (owner) => {
  const { rig, guard, stops } = setUp();
  if (owner === "a neighbour") rig.link(1);
  else rig.platform.foreignOwner = () => "roach:1";
  expect([guard.isFree(true), stops]).toEqual([false, [true]]);
});

test("the id of a legacy member is free after one and a half heartbeats", () => {
  const { rig, guard } = setUp({ foundedAt: null });
  expect([5.999, 0.001, 30].map((seconds) => rig.wait(seconds) ?? guard.isFree(false))).toEqual([false, true, true]);
});

test.each([
  ["a:1", true],
  ["z:1", false],
])("of two that started together, the higher address stops: rival at %s", (address, expected) => {
  const { guard, stops, rivalRenews } = setUp({ address, startedAt: unixTimeAt(100) });
  expect([1, 2].map(() => guard.contest(rivalRenews) ?? [...stops])).toEqual([[], [expected]]);
});

test.each([{ address: "third:1" }, { startedAt: 5 }])("a record of yet another process is no renewal: %j", (other) => {
  const { rig, guard, stops } = setUp();
  guard.isFree(true);
  rig.receiveRecord(1, { address: "elsewhere:1", ...other });
  expect([guard.isFree(true), stops]).toEqual([false, []]);
});

test("a later record that was written before this node started is no sign of life", () => {
  const [rig, stops] = [new Rig(1, { isHolding: true }), [] as boolean[]];
  const guard = new IdGuard(rig, (error) => stops.push(error.stops));
  for (const time of [98e9, 99e9]) {
    rig.receiveRecord(1, { address: "elsewhere:1" }, { time });
    guard.isFree(true);
  }
  expect([rig.wait(1.1) ?? guard.isFree(true), stops]).toEqual([true, []]);
});

test("the goodbye of a former owner frees the id, and is no rival", () => {
  const { rig, guard, stops } = setUp();
  rig.receive(memberKey(1), empty, { nodeId: 1 });
  guard.contest(() => {});
  expect([guard.isFree(false), stops]).toEqual([true, []]);
});
