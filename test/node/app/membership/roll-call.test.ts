import { expect, test } from "vitest";
import { rollCallKey } from "../../../../src/node/app/keys.ts";
import { RollCall } from "../../../../src/node/app/membership/roll-call.ts";
import { empty, Rig } from "../rig.ts";

test.each([
  ["the first member", 1, false, 1],
  ["another member", 3, false, 2.25],
  ["the first member, just after a call,", 1, true, 4],
])("%s waits its turn to call the roll", (_, id, hasHeard, seconds) => {
  const rig = new Rig(id).withMembers({ 2: id });
  const call = new RollCall(rig);
  if (hasHeard) call.arrived();
  call.request();
  expect([seconds - 0.01, 0.01].map((span) => rig.wait(span) ?? rig.published())).toEqual([[], [rollCallKey]]);
});

test.each([
  [49, false, []],
  [50, false, [rollCallKey]],
  [50, true, []],
])("after a call at time 50, a doubt of time %i (as a guest: %s) leads to %j", (time, isGuest, keys) => {
  const rig = new Rig().withMembers({ 2: 0 });
  rig.platform.isGuest = () => isGuest;
  rig.receive(rollCallKey, empty, { time: 50 });
  new RollCall(rig).requestIfUnwatched(time);
  expect(rig.wait(2) ?? rig.published()).toEqual(keys);
});

test("members that know the same records make the same call, whatever their ids and clocks", () => {
  const times = [1, 3].map((id) => {
    const rig = new Rig(id).withMembers({ 2: id });
    rig.clockOffset = 10 * id;
    rig.receiveRecord(2, {}, { time: 70 });
    const call = new RollCall(rig);
    call.request();
    rig.wait(3);
    return call.time;
  });
  expect(times).toEqual([71, 71]);
});

test.each([
  ["no roll call if all children move in time", 0, -1],
  ["a roll call two seconds after a child is left behind", 12, 3],
])("overlapping departures cause %s", (_, stuck, calledAtStep) => {
  const hubs = [2, 3, 4, 5, 6, 7, 8, 9];
  const rig = new Rig();
  for (const hub of hubs) rig.withMembers({ [hub]: 1, [hub + 10]: hub });
  const call = new RollCall(rig);
  const isCalled = hubs.map((hub) => {
    call.departing(hub, rig.now, true);
    rig.roster.remove(hub, "left");
    if (hub + 10 !== stuck) rig.timers.after(1.2e9, () => rig.roster.graph.set(hub + 10, 1));
    rig.wait(0.5);
    return rig.published().includes(rollCallKey);
  });
  expect(isCalled.indexOf(true)).toBe(calledAtStep);
});

test.each([
  ["left", []],
  ["failed", [rollCallKey]],
] as const)("a child that takes 1.7 s to move after its parent %s leads to %j", (reason, keys) => {
  const rig = new Rig().withMembers({ 2: 1, 3: 2 });
  const call = new RollCall(rig);
  call.departing(2, rig.now, reason === "left");
  rig.roster.remove(2, reason);
  rig.timers.after(1.7e9, () => rig.roster.graph.set(3, 1));
  rig.wait(5);
  expect(rig.published()).toEqual(keys);
});
