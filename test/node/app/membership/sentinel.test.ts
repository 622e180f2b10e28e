import { expect, test, vi } from "vitest";
import { rollCallKey } from "../../../../src/node/app/keys.ts";
import { RollCall } from "../../../../src/node/app/membership/roll-call.ts";
import { Sentinel } from "../../../../src/node/app/membership/sentinel.ts";
import { Rig } from "../rig.ts";

function setUp(parents: Record<number, number> = { 1: 2, 2: 0 }) {
  const rig = new Rig().withMembers(parents);
  const sentinel = new Sentinel(rig, new RollCall(rig));
  rig.onArrival = (arrived) => sentinel.arrived(arrived);
  const hear = (prunes = false, hops = 1) =>
    rig.receive("sentinel", new Uint8Array(prunes ? 17 : 16), { hops: hops - 1 });
  return { rig, sentinel, hear, link: rig.link(2) };
}

test("a node pings its parent after 2.25 s, and the successor takes over after 3 s", () => {
  const { rig, sentinel, hear, link } = setUp();
  hear();
  sentinel.start();
  rig.wait(2.2);
  expect(link.ping).not.toHaveBeenCalled();
  rig.wait(0.7);
  expect(link.ping).toHaveBeenCalledOnce();
  expect(rig.published()).toEqual([]);
  rig.wait(0.2);
  expect(rig.published()).toEqual(["sentinel"]);
});

test.each([
  ["every fifth sentinel prunes, across a change of holder", 2, [16, 16, 17, 16]],
  ["a new holder's first sentinel does not prune, even when it is the fifth", 4, [16, 17]],
])("%s", (_, sincePruning, lengths) => {
  const { rig, sentinel, hear } = setUp();
  hear(true);
  for (let times = 0; times < sincePruning; times++) hear(false);
  sentinel.takeOver();
  for (const length of lengths) {
    expect(rig.wait(0) ?? rig.platform.gossip.getInfo("sentinel")).toHaveLength(length);
    rig.wait(1.5);
  }
});

test.each([true, false])("a second copy closes its link if the sentinel prunes (%s)", (prunes) => {
  const { rig, sentinel, hear } = setUp();
  hear(prunes);
  sentinel.repeated(rig.link(3));
  rig.wait(0);
  expect(rig.extension.isLinked(3)).toBe(!prunes);
});

test("a second copy from the same neighbour closes nothing", () => {
  const { rig, sentinel, hear } = setUp();
  hear(true);
  const link = rig.link(2);
  sentinel.repeated(link);
  rig.wait(0);
  expect(rig.extension.links).toContain(link);
});

test.each([
  [{ 2: 0, 3: 1 }, false, [2]],
  [{ 2: 0, 3: 1, 4: 1 }, true, []],
])("a holder yields to a rival and dials it, unless it is the hub: %j", (parents, isHeld, dialled) => {
  const { rig, sentinel, hear } = setUp(parents);
  sentinel.takeOver();
  rig.wait(1);
  hear(false, 2);
  expect([sentinel.isHeld, rig.dialled]).toEqual([isHeld, dialled]);
});

test.each([
  [2, 0],
  [3, 4],
  [4, 0],
])("with maxHops 5, a node at depth %i dials the root at %i of 10 prunings", (depth, dials) => {
  const { rig, hear } = setUp();
  for (let times = 0; times < 10; times++) hear(true, depth);
  expect(rig.dialled).toHaveLength(dials);
});

test("a sentinel counts for 3 s, whatever the wall clock does", () => {
  const { rig, sentinel, hear } = setUp();
  hear();
  rig.clockOffset = 3600;
  expect([2.9, 0.2].map((seconds) => rig.wait(seconds) ?? sentinel.isPresent)).toEqual([true, false]);
});

test.each([
  [2, 2.25],
  [4, 6.25],
  [6, 7.25],
])("in a fixed overlay with 3 and 5, node %i succeeds node 1 after %d s, and dials it", (id, seconds) => {
  const rig = new Rig(id).withMembers({ 1: 0, 3: 1, 5: 1 });
  Object.assign(rig.platform, { hasFixedOverlay: true, founds: true });
  const sentinel = new Sentinel(rig, new RollCall(rig));
  sentinel.holder = 1;
  sentinel.start();
  expect([seconds - 0.01, 0.01].map((span) => rig.wait(span) ?? sentinel.isHeld)).toEqual([false, true]);
  expect([rig.dialled, rig.wait(15) ?? rig.published("gossip")]).toEqual([[1], [rollCallKey]]);
});

test("in a fixed overlay nothing is pruned or dialled, and the lowest id succeeds a holder that leaves", () => {
  const { rig, sentinel, hear } = setUp();
  Object.assign(rig.platform, { hasFixedOverlay: true });
  hear(true, 3);
  sentinel.repeated(rig.link(3));
  sentinel.memberLeft(2);
  sentinel.start();
  rig.wait(0);
  expect([rig.extension.isLinked(3), rig.dialled]).toEqual([true, []]);
  expect([3, 2].map((id) => sentinel.memberLeft(id) ?? sentinel.isHeld)).toEqual([false, true]);
});

test("a holder does not dial a rival that is its neighbour, and only prunings measure depth", () => {
  const { rig, sentinel, hear } = setUp();
  sentinel.takeOver();
  rig.wait(1);
  for (const hops of [1, 3]) hear(false, hops);
  expect([sentinel.holder, rig.dialled]).toEqual([2, []]);
});

test("a second copy does not renew the sentinel, and a leaving node does not miss it", () => {
  const { rig, sentinel, hear } = setUp();
  const copy = hear();
  rig.wait(4);
  sentinel.arrived(copy);
  expect(sentinel.isPresent).toBe(false);
  rig.extension.phase = "leaving";
  expect(sentinel.isPresent).toBe(true);
});

test("after a takeover, one timer publishes the sentinel every 1.5 s", () => {
  const { rig, sentinel } = setUp();
  const publish = vi.spyOn(rig.platform, "publish");
  sentinel.start();
  sentinel.takeOver();
  expect(rig.wait(6) ?? publish).toHaveBeenCalledTimes(5);
});

test("the 2.25 s count from the latest sentinel", () => {
  const { rig, sentinel, hear, link } = setUp();
  sentinel.start();
  rig.wait(1);
  hear();
  expect([2.2, 0.1].map((seconds) => rig.wait(seconds) ?? vi.mocked(link.ping).mock.calls.length)).toEqual([0, 1]);
});

test("a hub that holds no sentinel follows a leaf that does", () => {
  const { sentinel, hear } = setUp({ 2: 0, 3: 1, 4: 1 });
  hear();
  expect(sentinel.holder).toBe(2);
});

test("in a fixed overlay, only the lowest id succeeds a holder that leaves", () => {
  const rig = new Rig(4).withMembers({ 3: 0 });
  Object.assign(rig.platform, { hasFixedOverlay: true });
  const sentinel = Object.assign(new Sentinel(rig, new RollCall(rig)), { holder: 2 });
  sentinel.start();
  sentinel.memberLeft(2);
  expect(sentinel.isHeld).toBe(false);
});

test.each([false, true])("a hub yields to a rival that persists for ten sentinels (pruning: %s)", (prunes) => {
  const { rig, sentinel, hear } = setUp({ 2: 0, 3: 1, 4: 1 });
  sentinel.takeOver();
  const holders = Array.from({ length: 10 }, () => {
    rig.wait(0.1);
    hear(prunes);
    return sentinel.holder;
  });
  expect(holders).toEqual([...Array(9).fill(1), 2]);
});

test("a node that prunes the neighbour that it took for its parent follows the first copy", () => {
  const { rig, sentinel, hear } = setUp();
  const link = rig.link(3);
  hear(true);
  sentinel.repeated(link);
  sentinel.upstream.heardFrom(3);
  rig.wait(0);
  expect([rig.extension.isLinked(3), sentinel.upstream.bypasses(3)]).toEqual([false, true]);
});

test("in a cluster that fills the upper levels, a node may be two hops deeper", () => {
  const { rig, hear } = setUp();
  const { options, server } = rig.platform.gossip;
  for (let index = 0; index < server.incoming.maxSize ** 2; index++) rig.withMembers({ [100 + index]: 2 });
  const dials = [1, 2, 3].map((beyond) => hear(true, Math.floor(options.maxHops / 2) + beyond) && rig.dialled.length);
  expect(dials).toEqual([0, 0, 1]);
});

test("in a cluster that just fits into the upper levels, a node may be no deeper", () => {
  const { rig, hear } = setUp();
  const { options, server } = rig.platform.gossip;
  for (let id = 100; rig.roster.size < server.incoming.maxSize ** 2; id++) rig.withMembers({ [id]: 2 });
  hear(true, Math.floor(options.maxHops / 2) + 1);
  expect(rig.dialled).toHaveLength(1);
});

test.each([
  ["stays with a successor that is the hub", 3, 1, 3],
  ["returns to a former holder that is the hub", 2, 1, 2],
  ["returns to a former holder once the successor is silent", 3, 2.5, 2],
])("a member %s", (_, hub, seconds, holder) => {
  const { rig, sentinel, hear } = setUp({ 2: 0, 3: 0, 4: hub, 5: hub });
  hear();
  rig.receive("sentinel", new Uint8Array(16), { nodeId: 3 });
  expect(sentinel.holder).toBe(3);
  rig.wait(seconds);
  hear();
  expect(sentinel.holder).toBe(holder);
});
