import { expect, test, vi } from "vitest";
import { IndirectProbes } from "../../../../src/node/app/membership/indirect-probes.ts";
import { second } from "../../../gossip/support.ts";
import { Rig } from "../rig.ts";

/** Node 2 is due in 5 s. */
function setUp(parents: Record<number, number>, id = 1) {
  const rig = new Rig(id).withMembers(parents);
  const due = { at: rig.now + 5 * second };
  const extend = vi.fn();
  const probes = new IndirectProbes(rig, {
    extend,
    isEmpty: false,
    dueWithin: (span) => (due.at <= rig.now + span ? [2] : []),
  });
  rig.timers.every(second, () => probes.tick(), second / 2);
  return { rig, due, probes, extend };
}

test("in a large cluster most members wait, but each dials once before the deadline", () => {
  const { rig } = setUp(Object.fromEntries(Array.from({ length: 100 }, (_, index) => [index + 2, 1])));
  rig.wait(2);
  expect(rig.dialled).toEqual([]);
  rig.wait(3);
  expect(rig.dialled).toEqual([2]);
});

test("members behind the late one are dialled too, until it answers", () => {
  const { rig, due } = setUp({ 2: 1, 3: 1, 4: 2 });
  rig.wait(2);
  rig.linkTo(4).peerId = 4;
  due.at = Number.POSITIVE_INFINITY;
  rig.wait(1);
  expect(rig.dialled).toEqual([2, 4]);
  expect([...rig.extension.links]).toEqual([rig.linkTo(4)]);
});

test("among 20 members, most dial in the second round", () => {
  const { rig } = setUp(Object.fromEntries(Array.from({ length: 19 }, (_, index) => [index + 2, 1])));
  expect([2, 1].map((seconds) => rig.wait(seconds) ?? rig.dialled.length)).toEqual([0, 1]);
});

test.each([
  ["answered and hung up", 2, [2, 2]],
  ["refused", 0, [2]],
])("a late member is dialled again only if it is alive: it %s", (_, peerId, dialled) => {
  const { rig, probes } = setUp({ 2: 1 });
  rig.wait(2);
  probes.closed({ ...rig.linkTo(2), peerId });
  rig.wait(2);
  expect(rig.dialled).toEqual(dialled);
});

test("only the first news of a missing member extends the deadlines", () => {
  const { rig, probes, extend } = setUp({ 2: 1, 3: 1, 4: 2 });
  rig.wait(2);
  const extensions = [3, 4, 4].map((id) => probes.heardFrom(id) ?? extend.mock.calls.length);
  expect(extensions).toEqual([0, 1, 1]);
  expect(extend).toHaveBeenCalledWith(5 * second, { set: -Infinity, due: rig.now - second / 2 });
});

test("a member extends only the deadlines that were set since it was last heard", () => {
  const { rig, probes, extend } = setUp({ 2: 1, 3: 1, 4: 2, 5: 2 });
  rig.wait(0.25);
  probes.heardFrom(4);
  const heardAt = rig.now;
  rig.wait(2);
  for (const id of [4, 5]) probes.heardFrom(id);
  expect(extend.mock.calls.map(([, since]) => since.set)).toEqual([heardAt, -Infinity]);
});

test("the last answer cancels the open dials at once", () => {
  const { rig, due, probes } = setUp({ 2: 1, 3: 1, 4: 2 });
  rig.wait(2);
  due.at = Number.POSITIVE_INFINITY;
  probes.heardFrom(2);
  expect([rig.dialled.length, rig.extension.links.size]).toEqual([2, 0]);
});

test.each([
  [40, 40],
  [40, 100],
  [50, 7],
])("%i members all dial, and together reach each of %i missing ones with the fewest dials", (near, far) => {
  const missing = Array.from({ length: far }, (_, at) => 2 + 2 * at);
  const members = Array.from({ length: near }, (_, at) => 1 + 2 * at);
  const parents = Object.fromEntries([...members.map((id) => [id, 1]), ...missing.map((id) => [id, 2]), [2, 1]]);
  const dials = members.map((id) => {
    const { rig } = setUp(parents, id);
    return rig.wait(4) ?? rig.dialled;
  });
  expect(dials).not.toContainEqual([]);
  expect([new Set(dials.flat()), dials.flat().length]).toEqual([new Set(missing), Math.max(near, far)]);
});

test.each([0, 0.5, 0.99])("the late member is dialled before those behind it (draw: %d)", (draw) => {
  const { rig } = setUp({ 2: 1, 3: 2, 4: 2, 5: 2, 6: 2, 7: 2 });
  rig.platform.random = () => draw;
  expect(rig.wait(2) ?? rig.dialled[0]).toBe(2);
});

test("under a policy, a member behind the late one is dialled, but its record extends no deadline", () => {
  const { rig, probes, extend } = setUp({ 2: 1, 3: 1, 4: 2 });
  Object.defineProperty(rig.platform.gossip, "policyName", { value: "regional" });
  rig.wait(2);
  probes.heardFrom(4);
  expect([rig.dialled, extend.mock.calls]).toEqual([[2, 4], []]);
});

test("a member that still seems missing extends the deadlines only once in each search", () => {
  const { rig, due, probes, extend } = setUp({ 2: 1, 3: 1, 4: 2 });
  const heardAfter = (seconds: number) => rig.wait(seconds) ?? probes.heardFrom(4) ?? extend.mock.calls.length;
  expect([0, 2, 1].map(heardAfter)).toEqual([0, 1, 1]);
  due.at = rig.now + 5 * second;
  expect(heardAfter(2)).toBe(2);
});
