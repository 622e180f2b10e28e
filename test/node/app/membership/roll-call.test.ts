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
