import { expect, test, vi } from "vitest";
import { AppNode } from "../../../../src/node/app/app-node.ts";
import { memberKey, rollCallKey, suspectKey } from "../../../../src/node/app/keys.ts";
import { parseMemberRecord } from "../../../../src/node/app/member-record.ts";
import { timingOf } from "../../../../src/node/app/platform.ts";
import { info, madeAt, second } from "../../../gossip/support.ts";
import { empty, Rig, text, unixTimeAt } from "../rig.ts";

/** A whole node on a manual clock. The test plays its peers. */
function setUp(platform: object = {}) {
  const rig = new Rig(1, { isHolding: true });
  const calls = { admitted: vi.fn(), describe: vi.fn(), warn: vi.fn(), unhandled: vi.fn(), exit: vi.fn() };
  Object.assign(rig.platform, { founds: true, ...calls, ...platform });
  const node = new AppNode(rig.platform);
  node.start();
  rig.wait(0);
  const record = () => rig.replica.stored(memberKey(1))!.value;
  const renews = (action: () => unknown) => {
    const before = record().time;
    action();
    return record().time > before;
  };
  const parent = () => parseMemberRecord(record().bytes)?.parent;
  return { rig, node, calls, renews, parent, hooks: rig.extension.hooks! };
}

test.each([false, true])("a record is renewed without a cause only as a heartbeat (legacy: %s)", (isLegacy) => {
  const { rig, renews } = setUp({ isLegacy });
  rig.wait(1.5);
  expect([0.4, 0.2, 3.8, 0.2].map((seconds) => renews(() => rig.wait(seconds)))).toEqual([
    false,
    isLegacy,
    false,
    isLegacy,
  ]);
});

test("within an hour the root renews its descriptor, and then calls the roll", () => {
  const { rig, calls } = setUp({ timing: timingOf(1200 * second) });
  expect([3600, 101].map((seconds) => rig.wait(seconds) ?? rig.published(rollCallKey).length)).toEqual([0, 1]);
  expect(calls.describe).toHaveBeenCalledOnce();
});

test.each([true, false])("a step of the clock reintroduces a node only if it has entered (%s)", (founds) => {
  const { rig, calls } = setUp({ founds });
  rig.clockOffset = 60;
  rig.wait(3);
  expect(calls.describe).toHaveBeenCalledTimes(Number(founds));
});

test("a value that outlives its ttl by a clock set back is removed for all", () => {
  const { rig } = setUp();
  rig.receive("k", text("v"), { ttlStamp: rig.now + 5 * second });
  rig.clockOffset = -60;
  expect([4, 2].map((seconds) => rig.wait(seconds) ?? rig.replica.stored("k")!.isEmpty)).toEqual([false, true]);
});

test.each([
  [2, 3, 3],
  [2, 2, 2],
  [3, 3, 2],
])(
  "a child of node 2, with node %i suspected and the sentinel coming through %i, names %i",
  (suspect, peerId, named) => {
    const { rig, parent, renews } = setUp();
    for (const id of [2, 3]) rig.link(id);
    rig.receiveRecord(2, { parent: 3 });
    rig.receiveRecord(3);
    rig.receive("sentinel", new Uint8Array(16), { nodeId: 3 });
    expect(renews(() => rig.receive("sentinel", new Uint8Array(16), { nodeId: 3, peerId }))).toBe(false);
    rig.receive(suspectKey(suspect), empty);
    expect([renews(() => rig.wait(0.8)), renews(() => rig.wait(0.1)), parent()]).toEqual([false, named === 3, named]);
  },
);

test("an advance copy of a suspicion is refuted at once, but a goodbye waits for the writes before it", () => {
  const { rig, node, hooks, renews } = setUp();
  rig.receiveRecord(2);
  const time = rig.now;
  const ahead = (key: string) =>
    hooks.arrivedInAdvance(info({ key, value: madeAt(key, "", time) }), rig.link(2)) ?? rig.wait(0);
  expect(renews(() => ahead(suspectKey(1)))).toBe(true);
  expect(ahead(memberKey(2)) ?? node.members()).toHaveLength(2);
  rig.receive(memberKey(2), empty, { time });
  expect(node.members()).toHaveLength(1);
});

test("the root dials a node of which it has only a challenged record", () => {
  const { rig } = setUp();
  rig.receive(suspectKey(5), empty);
  rig.receiveRecord(5, {}, { time: 1 });
  expect(rig.wait(3) ?? rig.dialled).toEqual([5]);
});

test("the core learns who has children, how many keys there are, and whether it must dial", () => {
  const { rig, hooks } = setUp();
  expect([hooks.findsOwnPeers(), hooks.hasSentinel()]).toEqual([false, true]);
  rig.link(2);
  rig.receiveRecord(2, { parent: 1 });
  rig.receive("k", text("v"));
  expect([hooks.findsOwnPeers(), hooks.hasChildren(1), hooks.hasChildren(2), hooks.keyCount()]).toEqual([
    true,
    true,
    false,
    1,
  ]);
  rig.platform.isGuest = () => true;
  expect([hooks.findsOwnPeers(), hooks.hasSentinel()]).toEqual([false, null]);
});

test("a limit on a link is an error", () => {
  const { rig, hooks, calls } = setUp();
  hooks.reachedLimit(rig.link(2), "too much");
  expect(rig.wait(0) ?? calls.unhandled.mock.calls).toEqual([[new RangeError("refused node 2: too much"), false]]);
});

test.each([true, false])(
  "a node that stops before it has entered publishes nothing, and warns if it wrote (%s)",
  (writes) => {
    const { rig, node, calls } = setUp({ founds: false });
    const heard = vi.fn();
    node.subscribe("", heard);
    rig.wait(0);
    if (writes) node.addInfo("k", 1);
    rig.wait(0);
    for (const _ of [1, 2]) node.stop();
    node.fail(new Error("too late"));
    rig.wait(1);
    const counts = [heard, calls.warn, calls.exit, calls.unhandled].map(({ mock }) => mock.calls.length);
    expect([rig.published(), counts]).toEqual([[], [Number(writes), Number(writes), 1, 0]]);
  },
);

test("a node warns if no peer confirms its goodbye", () => {
  const { rig, node, calls } = setUp();
  rig.link(2, { confirmed: 0 });
  node.stop();
  expect(rig.wait(6) ?? calls.warn.mock.calls).toEqual([["no peer has confirmed the last writes"]]);
});

test.each([
  [50, true],
  [150, false],
])("a rival for its id that started at %i s is an error, and stops the node: %s", (start, stops) => {
  const { rig, node, calls } = setUp();
  rig.wait(1);
  for (const _ of [1, 2])
    rig.receiveRecord(1, { address: "rival:1", startedAt: unixTimeAt(start) }, { originStamp: 1 });
  rig.wait(1);
  expect(calls.unhandled.mock.calls).toMatchObject([[{ stops }, false]]);
  expect([node.hasStopped, calls.exit.mock.calls.length]).toEqual([stops, Number(stops)]);
});

test("a prefix, a callback or a codec of the wrong kind is refused", () => {
  const { node } = setUp();
  expect(() => node.getInfos(1 as never)).toThrow("getInfos: expected a string, found 1");
  expect(() => node.subscribe("", null as never)).toThrow("subscribe: expected a function, found null");
  expect(() => node.addInfo("k", 1, { codec: { encode: String } as never })).toThrow("has to return a Uint8Array");
});
