import { getEventListeners } from "node:events";
import { describe, expect, onTestFinished, test, vi } from "vitest";
import { stampOfLife } from "../../../../src/gossip/extension/life.ts";
import { Gossip } from "../../../../src/gossip/gossip.ts";
import { AppNode } from "../../../../src/node/app/app-node.ts";
import { auditKey, inventoryKey, memberKey, rollCallKey, suspectKey } from "../../../../src/node/app/keys.ts";
import { limits } from "../../../../src/node/app/limits.ts";
import { parseMemberRecord } from "../../../../src/node/app/member-record.ts";
import { Seeds } from "../../../../src/node/app/membership/seeds.ts";
import { timingOf } from "../../../../src/node/app/platform.ts";
import { AntiEntropy } from "../../../../src/node/app/store/anti-entropy.ts";
import { Replica } from "../../../../src/node/app/store/replica.ts";
import { addressOf, info, madeAt, second } from "../../../gossip/support.ts";
import { empty, Rig, text, unixTimeAt } from "../rig.ts";

/** A whole node on a manual clock. The test plays its peers. */
function setUp(platform: object = {}) {
  const rig = new Rig(1, { isHolding: true });
  const calls = {
    admitted: vi.fn(),
    describe: vi.fn(),
    warn: vi.fn(),
    advise: vi.fn(),
    unhandled: vi.fn(),
    exit: vi.fn(),
  };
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
  const renewals = [0.4, 0.2, 3.8, 0.2].map((seconds) => renews(() => rig.wait(seconds)));
  expect(renewals).toEqual([false, isLegacy, false, isLegacy]);
});

test("within an hour the root renews its descriptor, and then calls the roll", () => {
  const { rig, calls } = setUp({ timing: timingOf(1200 * second) });
  expect([3600, 101].map((seconds) => rig.wait(seconds) ?? rig.published(rollCallKey).length)).toEqual([0, 1]);
  expect(calls.describe).toHaveBeenCalledOnce();
});

test.each([true, false])("a step of the clock reintroduces a node only if it has entered (%s)", (founds) => {
  const { rig, calls } = setUp({ founds });
  using write = vi.spyOn(Replica.prototype, "write");
  rig.clockOffset = 60;
  rig.wait(3);
  expect(calls.describe).toHaveBeenCalledTimes(Number(founds));
  expect(write.mock.calls.filter(([key]) => key === memberKey(1))).toHaveLength(Number(founds));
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
])("a child of node 2, with %i suspected and the sentinel from %i, names %i", (suspect, peerId, named) => {
  const { rig, parent, renews } = setUp();
  for (const id of [2, 3]) rig.link(id);
  rig.receiveRecord(2, { parent: 3 });
  rig.receiveRecord(3);
  rig.receive("sentinel", new Uint8Array(16), { nodeId: 3 });
  expect(renews(() => rig.receive("sentinel", new Uint8Array(16), { nodeId: 3, peerId }))).toBe(false);
  rig.receive(suspectKey(suspect), empty);
  expect([renews(() => rig.wait(0.8)), renews(() => rig.wait(0.1)), parent()]).toEqual([false, named === 3, named]);
});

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
  expect([hooks.findsOwnPeers(), hooks.keyCount()]).toEqual([true, 1]);
  expect([hooks.hasChildren(1), hooks.hasChildren(2)]).toEqual([true, false]);
  rig.platform.isGuest = () => true;
  expect([hooks.findsOwnPeers(), hooks.hasSentinel()]).toEqual([false, null]);
});

test("members are sorted by id", () => {
  const { rig, node } = setUp();
  for (const id of [10, 2, 3]) rig.receiveRecord(id);
  expect(node.members().map(({ id }) => id)).toEqual([1, 2, 3, 10]);
});

test.each([
  ["a tree", {}, [true, true]],
  ["a legacy cluster", { isLegacy: true }, [false, true]],
  ["CockroachDB's cluster", { isGuest: () => true }, [false, false]],
])("whether the core avoids a member and a stranger in %s", (_, platform, avoided) => {
  using avoid = vi.spyOn(Gossip.prototype, "avoid");
  setUp(platform).rig.receiveRecord(2);
  expect([2, 3].map((id) => avoid.mock.lastCall![0](id))).toEqual(avoided);
});

test.each<[string, (made: ReturnType<typeof setUp>) => unknown]>([
  ["a step of its clock", ({ rig }) => Object.assign(rig, { clockOffset: 60 })],
  ["a higher stamp of its own id", ({ hooks }) => hooks.heard(1, stampOfLife(900 * second, 3))],
])("a node renews its record after %s", (_, happen) => {
  const made = setUp();
  expect(made.renews(() => [happen(made), made.rig.wait(2)])).toBe(true);
});

test("a node replaces a stale record of its id that arrives late", () => {
  const { rig } = setUp();
  rig.wait(1);
  rig.receiveRecord(1, { address: "former:1" }, { originStamp: 1 });
  expect(parseMemberRecord(rig.replica.stored(memberKey(1))!.value.bytes)!.address).toBe(addressOf(1));
});

test("a restarted node's record says how much of its former process it has received", () => {
  const { rig } = setUp({ founds: false });
  rig.receive("k", text("v"), { nodeId: 1, originStamp: 50 });
  rig.extension.phase = "complete";
  rig.wait(1);
  expect(parseMemberRecord(rig.replica.stored(memberKey(1))!.value.bytes)!.inherited).toBe(50);
});

test("a node names a parent whose record arrives after its sentinel", () => {
  const { rig, parent } = setUp();
  rig.link(2);
  rig.wait(0.1);
  rig.receive("sentinel", new Uint8Array(16));
  expect([parent(), rig.receiveRecord(2, {}, { hops: 0 }) ?? parent()]).toEqual([0, 2]);
});

test("the root remembers its first member at once, and redials it after it has left", () => {
  const remember = vi.fn();
  const { rig } = setUp({ remember });
  rig.receiveRecord(2, { parent: 1 });
  expect(remember).toHaveBeenCalledExactlyOnceWith([addressOf(2)]);
  rig.receive(memberKey(2), empty);
  expect(rig.wait(3) ?? rig.dialled).toEqual([2]);
});

test("a child whose link times out is suspected", () => {
  const { rig, hooks } = setUp();
  const link = rig.link(2);
  rig.receiveRecord(2, { parent: 1 });
  link.hangUp("");
  hooks.closed(link, "keepaliveTimeout");
  expect(rig.wait(1) ?? rig.published(suspectKey(2))).toEqual([suspectKey(2)]);
});

test("a joiner enters only after the callbacks of its first transfer have run", () => {
  const { rig, calls } = setUp({ founds: false });
  const isWaiting = vi.spyOn(rig.platform.gossip, "hasCallbacksWaiting", "get").mockReturnValue(true);
  rig.extension.phase = "complete";
  expect(rig.wait(1.1) ?? calls.admitted).not.toHaveBeenCalled();
  isWaiting.mockReturnValue(false);
  expect(rig.wait(0.025) ?? calls.admitted).toHaveBeenCalledOnce();
});

test("a node that stops before it has entered waits for no confirmation", () => {
  const { rig, node, calls } = setUp({ founds: false });
  rig.link(2, { isSending: true });
  node.stop();
  expect(rig.wait(0.1) ?? calls.exit).toHaveBeenCalledOnce();
});

test("a server's refusal is the reason why a node is not ready", () => {
  const { rig, node, hooks } = setUp({ founds: false });
  hooks.closed(rig.link(2, { dialled: "server:1" }), "notAdmitted");
  expect(node.whyNotReady()).toBe("server:1 does not admit this node");
});

test("a signal that aborts later, or a fatal error, ends the wait for readiness and leaves no listener", () => {
  const [{ node }, errors] = [setUp({ founds: false }), [] as string[]];
  const [aborted, unused] = [new AbortController(), new AbortController()];
  for (const { signal } of [aborted, unused]) node.ready({ signal }).then(null, ({ message }) => errors.push(message));
  aborted.abort(new Error("aborted"));
  node.fail(new Error("fatal"));
  expect([errors, getEventListeners(unused.signal, "abort")]).toEqual([["aborted", "fatal"], []]);
});

test("clean-ups run once, last first, and may write; then the goodbye is the node's last word", () => {
  const [{ rig, node }, order] = [setUp(), [] as string[]];
  for (const key of ["k1", "k2"]) node.beforeLeaving(() => [order.push(key), node.addInfo(key, 1), node.stop()]);
  node.stop();
  expect(order).toEqual(["k2", "k1"]);
  expect([rig.published("k"), rig.replica.stored(memberKey(1))!.isEmpty]).toEqual([["k1", "k2"], true]);
  const publish = vi.spyOn(rig.platform, "publish");
  expect(rig.wait(9) ?? publish).not.toHaveBeenCalled();
});

test("when a subscriber stops the node, later subscribers hear nothing", () => {
  const [{ rig, node }, later] = [setUp(), vi.fn()];
  for (const callback of [() => node.stop(), later]) node.subscribe("k", callback);
  rig.wait(0);
  rig.receive("k", text("v"));
  expect([node.hasStopped, later.mock.calls]).toEqual([true, []]);
});

test("a limit on a link is an error", () => {
  const { rig, hooks, calls } = setUp();
  hooks.reachedLimit(rig.link(2), "too much");
  expect(rig.wait(0) ?? calls.unhandled.mock.calls).toEqual([[new RangeError("refused node 2: too much"), false]]);
});

test.each([true, false])("a stop before entering publishes nothing, and warns of writes (%s)", (writes) => {
  const { rig, node, calls } = setUp({ founds: false });
  const heard = vi.fn();
  node.subscribe("", heard);
  rig.wait(0);
  if (writes) node.addInfo("k", 1);
  rig.wait(0);
  for (const _ of [1, 2]) node.stop();
  rig.wait(5.1);
  node.fail(new Error("too late"));
  rig.wait(1);
  const counts = [heard, calls.advise, calls.exit, calls.unhandled].map(({ mock }) => mock.calls.length);
  expect([rig.published(), counts]).toEqual([[], [Number(writes), Number(writes), 1, 0]]);
});

test.each(["warn", "advise"] as const)("if no peer confirms its goodbye, a node has to %s", (way) => {
  const { rig, node, calls } = setUp();
  rig.link(2, { confirmed: 0 });
  if (way === "advise") node.addInfo("k", 1);
  node.stop();
  expect(rig.wait(6) ?? calls[way].mock.calls).toEqual([["no peer has confirmed the last writes"]]);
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

test.each([
  [true, null, 1],
  [false, "a name has not resolved", 1],
  [false, null, 0],
])("only a founder (%s) or a node in doubt (%s) tries to enter within 25 ms", (founds, doubt, entries) => {
  using isSettled = vi.spyOn(Seeds.prototype, "isSettled").mockReturnValue(false);
  const { rig, calls } = setUp({ founds, doubt: () => doubt });
  isSettled.mockReturnValue(true);
  const admissions = [0.025, 0.225].map((seconds) => rig.wait(seconds) ?? calls.admitted.mock.calls.length);
  expect(admissions).toEqual([entries, 1]);
});

describe("a value that its writer's restart hides", () => {
  const [before, after] = [stampOfLife(10 * second, 1), stampOfLife(30 * second, 2)];
  const restart = (rig: Rig) => rig.receiveRecord(2, { startedAt: unixTimeAt(30) }, { originStamp: after });

  test.each<[string, (made: ReturnType<typeof setUp>) => unknown]>([
    ["after a wait", ({ rig }) => [restart(rig), rig.wait(1)]],
    ["at once if the node stops", ({ rig, node }) => [restart(rig), node.stop()]],
    ["during the handover", ({ rig, node, hooks }) => [node.stop(), hooks.heard(2, after), rig.wait(1)]],
  ])("is adopted %s", (_, happen) => {
    const made = setUp();
    made.rig.receiveRecord(2, {}, { originStamp: stampOfLife(second, 1) });
    made.rig.receive("k", text("v"), { originStamp: before });
    expect(made.rig.wait(1) ?? made.rig.published("k")).toEqual([]);
    happen(made);
    expect(made.rig.published("k")).toEqual(["k"]);
  });
});

test("a node records the lifespan of a member that fails, and its own when it stops", () => {
  const { rig, node } = setUp();
  const origins = () => rig.published("gossip-lifespan").map((key) => key.split(":")[1]);
  rig.receiveRecord(2);
  rig.receive(suspectKey(2), empty, { nodeId: 3 });
  expect(rig.wait(7) ?? origins()).toEqual(["2"]);
  expect(node.metrics()).toMatchObject({
    gauges: { members: 1 },
    counters: { membersJoined: 1, membersFailed: 1, membersLeft: 0 },
  });
  node.stop();
  expect(origins()).toEqual(["1", "2"]);
});

test("a node discards its tombstones after a day, and within three", () => {
  const { rig, node } = setUp({ timing: timingOf(3600 * second) });
  node.removeInfo("k");
  expect([25 * 3600, 47 * 3600].map((seconds) => rig.wait(seconds) ?? rig.replica.keys("k"))).toEqual([["k"], []]);
});

test.each([
  ["a roll call", rollCallKey, true],
  ["a failure", suspectKey(3), true],
  ["a goodbye", memberKey(3), false],
])("stores that matched are compared again soon after %s (%s): %s", (_, key, isCompared) => {
  const { rig, hooks } = setUp();
  const sent: string[] = [];
  // The node gets its own messages back, as from a peer with the same store.
  const link = rig.link(3, {
    sendInAdvance(copy) {
      sent.push(copy.key);
      rig.timers.after(1, () => hooks.arrivedInAdvance(copy, link));
    },
  });
  rig.receiveRecord(3, { parent: 1 });
  rig.receive("k", text("v"));
  expect(rig.wait(3) ?? sent.splice(0).slice(-2)).toEqual([auditKey, inventoryKey]);
  rig.receive(key, empty, { nodeId: 3 });
  expect(rig.wait(7.5) ?? sent.includes(auditKey)).toBe(isCompared);
});

describe("a node that hears the root 3 through node 2", () => {
  function setUpChild(sentinel = new Uint8Array(16)) {
    const made = setUp();
    const link = made.rig.link(2);
    made.rig.receiveRecord(3);
    made.rig.receiveRecord(2, { parent: 3 });
    made.rig.receive("sentinel", sentinel, { nodeId: 3 });
    return { ...made, link };
  }

  test.each(["hangs up", "says goodbye"])("moves to the root at once when that parent %s", (how) => {
    const { rig, hooks, link, parent } = setUpChild();
    if (how === "says goodbye") rig.receive(memberKey(2), empty);
    else {
      link.hangUp("");
      hooks.closed(link, "reset");
    }
    expect([rig.wait(0) ?? rig.dialled, parent()]).toEqual([[3], 2]);
    hooks.answered(Object.assign(rig.linkTo(3), { peerId: 3 }));
    expect(rig.wait(0) ?? parent()).toBe(3);
  });

  test("drops a link that repeats a pruning sentinel", () => {
    const { rig, hooks, link } = setUpChild(new Uint8Array(17));
    hooks.repeatedSentinel(rig.link(4));
    expect(rig.wait(0) ?? [...rig.extension.links]).toEqual([link]);
  });
});

test("a joiner enters, once, as soon as its first transfer has arrived", () => {
  const { rig, calls } = setUp({ founds: false });
  rig.extension.phase = "complete";
  rig.receiveRecord(2);
  expect([0, 1].map((seconds) => rig.wait(seconds) ?? calls.admitted.mock.calls.length)).toEqual([1, 1]);
});

test.each([
  [false, second / 4],
  [true, undefined],
])("a node (legacy: %s) paces its links to a delay of %s ns", (isLegacy, delay) => {
  expect(setUp({ isLegacy }).rig.extension.pacing?.targetDelay).toBe(delay);
});

test("a node that stops remembers a member that has only just joined", () => {
  const remember = vi.fn();
  const { rig, node } = setUp({ remember });
  for (const id of [2, 3]) rig.receiveRecord(id);
  node.stop();
  expect(remember.mock.lastCall![0].toSorted()).toEqual([2, 3].map(addressOf));
});

test("the keys of peers count towards the cluster's limit", () => {
  const [{ rig, node }, { keys }] = [setUp(), limits];
  Object.assign(limits, { keys: 1 });
  onTestFinished(() => void Object.assign(limits, { keys }));
  rig.receive("theirs", text("v"));
  expect(() => node.addInfo("own", 1)).toThrow("no room");
});

test.each(["stop", "crash"] as const)("after a %s, a node refuses writes, and its values no longer change", (end) => {
  const { rig, node } = setUp();
  node.addInfo("k", "own");
  node[end]();
  rig.receive("k", text("later"), { time: rig.now + second });
  expect(node.getInfo("k")).toBe("own");
  expect(() => node.removeInfo("k")).toThrow("removeInfo: the node has stopped");
});

test("waiting for readiness ends with a signal, a timeout or a stop, and says why", () => {
  const { rig, node } = setUp({ founds: false, doubt: () => "no such name" });
  const errors: string[] = [];
  for (const options of [{}, { timeout: "1 s" }, { signal: AbortSignal.abort(new Error("aborted")) }])
    node.ready(options).then(null, ({ message }) => errors.push(message));
  rig.wait(1);
  node.stop();
  expect(errors).toEqual([
    "aborted",
    "the node is not ready after 1 s: no such name",
    "the node has stopped before it was ready",
  ]);
  expect(() => node.ready(5 as never)).toThrow("expected an object");
  expect(() => node.ready({ signal: {} as never })).toThrow("expected an AbortSignal");
});

test.each([
  ["empty", 0],
  ["catching up", 1],
] as const)("a node that founds a cluster while %s gives %i warnings", (phase, count) => {
  const { rig, calls } = setUp({ join: [addressOf(2)] });
  rig.extension.phase = phase;
  rig.wait(20);
  expect(calls.admitted).toHaveBeenCalledOnce();
  expect(calls.advise).toHaveBeenCalledTimes(count);
});

test("a node that has not entered answers no challenge", () => {
  const { rig } = setUp({ founds: false });
  using write = vi.spyOn(Replica.prototype, "write");
  rig.receive(suspectKey(1), empty);
  rig.wait(1);
  expect(write).not.toHaveBeenCalled();
});

test.each([0.25, 0.75])("the first tick comes a whole period and a random share (%d) after the start", (draw) => {
  const { rig } = setUp({ random: () => draw });
  using tick = vi.spyOn(AntiEntropy.prototype, "tick");
  expect([0.99 + draw, 0.02, 1].map((seconds) => rig.wait(seconds) ?? tick.mock.calls.length)).toEqual([0, 1, 2]);
});

test.each([
  [false, false, false],
  [true, false, true],
  [false, true, true],
])("a leaver that sends (%s) or keeps no tree (%s) relays the sentinel: %s", (isSending, hasFixedOverlay, relays) => {
  const { rig, node, hooks } = setUp({ hasFixedOverlay });
  rig.link(2, { isSending });
  node.leave();
  expect(hooks.relaysSentinel()).toBe(relays);
});

test("a node that succeeds the root stops naming it as its parent, once, ahead of its sentinel", () => {
  const { rig, parent, renews } = setUp();
  rig.link(2);
  rig.receiveRecord(2);
  rig.receive("sentinel", new Uint8Array(16));
  expect(parent()).toBe(2);
  rig.receive(memberKey(2), empty);
  rig.wait(0.1);
  expect(rig.replica.stored(memberKey(1))!.originStamp).toBeLessThan(rig.replica.stored("sentinel")!.originStamp);
  expect([parent(), renews(() => rig.wait(10))]).toEqual([0, false]);
});
