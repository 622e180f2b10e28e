import { expect, test } from "vitest";
import { Aliases } from "../../../../src/node/app/membership/aliases.ts";
import { addressOf, second } from "../../../gossip/support.ts";
import { Rig } from "../rig.ts";

/** Member 2 has answered at its own address, and at those of 8 and 9. */
function setUp(isRoot = true) {
  const rig = new Rig().withMembers({ 2: 1, 3: 1, 4: 1 });
  const aliases = new Aliases(rig);
  for (const id of [2, 8, 9]) aliases.set(addressOf(id), 2);
  rig.timers.every(second, () => aliases.tick(isRoot));
  return { rig, aliases, dialsIn: (seconds: number) => rig.wait(seconds) ?? rig.dialled.splice(0) };
}

test("aliases take turns, and back off to one dial a minute until a member fails", () => {
  const { aliases, dialsIn } = setUp();
  expect(dialsIn(10)).toEqual([8, 9, 8]);
  dialsIn(700);
  expect(dialsIn(180)).toHaveLength(3);
  aliases.resetBackoff();
  expect(dialsIn(9)).toHaveLength(3);
});

test.each([
  [0.3, [8]],
  [0.4, []],
])("each of the root's three children dials a third of the time (draw: %d)", (draw, dials) => {
  const { rig, dialsIn } = setUp(false);
  rig.platform.random = () => draw;
  expect(dialsIn(3)).toEqual(dials);
});

test.each([
  ["a member", 3, false],
  ["a neighbour", 2, true],
  ["a stranger", 7, true],
])("when %s (%i) answers, the link stays: %s", (_, peerId, stays) => {
  const { rig, aliases } = setUp();
  rig.link(2);
  rig.wait(3);
  aliases.answered(Object.assign(rig.linkTo(8), { peerId }));
  expect(rig.linkTo(8) !== undefined).toBe(stays);
});
