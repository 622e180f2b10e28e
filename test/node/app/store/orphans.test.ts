import { beforeEach, expect, type Mock, test, vi } from "vitest";
import { lifeOf, stampOfLife } from "../../../../src/gossip/extension/life.ts";
import { Orphans, randomWait } from "../../../../src/node/app/store/orphans.ts";
import { info, madeAt, second } from "../../../gossip/support.ts";
import { empty, Rig, text, unixTimeAt } from "../rig.ts";

const stampAt = (seconds: number, life: number) => stampOfLife(seconds * second, life);

let rig: Rig;
let orphans: Orphans;
let ownWereHidden: Mock;

const write = (at: number, life = 1) => rig.receive(`k${at}`, text("v"), { originStamp: stampAt(at, life) });
const start = (at: number, life: number, more = {}) =>
  rig.receiveRecord(2, { startedAt: unixTimeAt(at), ...more }, { originStamp: stampAt(at, life) });
const adopted = () => rig.wait(5) ?? rig.published("k");

// The first process of node 2 has written at 10 and 20 s.
beforeEach(() => {
  [rig, ownWereHidden] = [new Rig(), vi.fn()];
  orphans = new Orphans(rig, ownWereHidden);
  rig.onArrival = (arrived) => orphans.arrived(arrived);
  start(1, 1);
  write(10);
  write(20);
});

test.each([
  ["everything", stampAt(20, 1), []],
  ["a part", stampAt(10, 1), ["k20"]],
  ["nothing", undefined, ["k10", "k20"]],
  ["from a process that this node missed", stampAt(25, 9), ["k10", "k20"]],
])("after a restart that inherited %s, the rest is adopted", (_, inherited, keys) => {
  start(30, 2, { inherited });
  write(40, 2);
  expect(adopted()).toEqual(keys);
});

test("a second restart does not cancel the adoption, and a late orphan follows", () => {
  start(30, 2, { inherited: stampAt(10, 1) });
  start(31, 3, { inherited: stampAt(30, 2) });
  expect(adopted()).toEqual(["k20"]);
  write(21);
  expect(adopted()).toEqual(["k20", "k21"]);
});

test("overlapping stamps of two processes make orphans of both", () => {
  orphans.heard(2, stampAt(15, 2));
  expect([adopted(), rig.published("gossip-resend")]).toEqual([["k10", "k20"], ["gossip-resend:2"]]);
});

test("a node that hears a higher stamp of its own id publishes its values above it", () => {
  rig.replica.write("own", text("v"), 0);
  orphans.heard(1, stampAt(900, 3));
  rig.wait(1);
  expect(rig.replica.stored("own")!.originStamp).toBeGreaterThan(stampAt(900, 3));
  expect(ownWereHidden).toHaveBeenCalledOnce();
});

test("a large adoption yields to the event loop", () => {
  for (let at = 21; at < 230; at++) write(at);
  const turns: number[] = [];
  rig.replica.republish = () => void turns.push(rig.now);
  start(300, 2);
  rig.wait(1);
  expect([turns.length, new Set(turns).size]).toEqual([211, 2]);
});

test("a node that has stopped still adopts what its successor's stamps hide", () => {
  rig.timers.stop();
  rig.replica.freeze();
  orphans.flushIfHidden();
  expect(rig.published("k")).toEqual([]);
  orphans.heard(2, stampAt(30, 2));
  orphans.flushIfHidden();
  expect(rig.published("k")).toEqual(["k10", "k20"]);
});

test.each([
  [0, 0.1],
  [4, 1.1],
  [30, 5.1],
])("with %i other members, the mean wait is %d s", (size, seconds) => {
  expect(randomWait({ ...new Rig(), roster: { size } } as never)).toBe(Math.round(seconds * second));
});

test("another node's resend marker makes orphans up to its time", () => {
  rig.receive("gossip-resend:2", empty, { nodeId: 3, time: Number(stampAt(10, 1)) });
  expect([adopted(), ownWereHidden.mock.calls]).toEqual([["k10"], []]);
  rig.receive("gossip-resend:1", empty, { nodeId: 3 });
  expect(ownWereHidden).toHaveBeenCalledOnce();
});

test("the stamps of a legacy member, or of a node without a record, never clash", () => {
  start(1, 1, { foundedAt: null });
  rig.receive("k", text("v"), { nodeId: 3 });
  for (const id of [2, 3]) orphans.heard(id, stampAt(15, 2));
  expect(rig.wait(5) ?? rig.published()).toEqual([]);
});

test.each([
  [0.5, false, 0],
  [0.9, false, 2],
  [0.9, true, 0],
])("during a transfer, a draw of %d (another adopts: %s) adopts %i values", (draw, isAdoption, count) => {
  const link = rig.link(3, { isTransferring: true });
  rig.platform.random = () => draw;
  if (isAdoption) rig.receive("gossip-origin:a", empty, { nodeId: 3 });
  start(30, 2);
  expect(adopted()).toHaveLength(count);
  link.isTransferring = false;
  expect(adopted()).toHaveLength(2);
});

test.each([
  [false, 50],
  [true, undefined],
])("a process (legacy: %s) inherits the stamp %s", (isLegacy, inherited) => {
  rig = new Rig(1, { isHolding: true });
  Object.assign(rig.platform, { isLegacy });
  orphans = new Orphans(rig, () => {});
  expect(orphans.inherit() ?? orphans.inherited).toBeUndefined();
  rig.receive("k", text("v"), { nodeId: 1, originStamp: 50 });
  expect(orphans.inherit() ?? orphans.inherited).toBe(inherited);
});

test("beyond 2,000 former writers, their values are adopted, and no member's", () => {
  rig = new Rig().withMembers({ 2: 1 });
  orphans = new Orphans(rig, () => {});
  const value = madeAt("k", "\x06", 1);
  const infos = Array.from({ length: 2002 }, (_, at) => info({ key: "k", nodeId: at + 2, value }));
  const { store } = rig.platform.gossip;
  vi.spyOn(store, "held").mockReturnValue(infos);
  vi.spyOn(store.highWater, "entries").mockReturnValue(infos.map(({ nodeId }) => [nodeId, 2]) as never);
  let adoptions = 0;
  rig.replica.republish = () => void adoptions++;
  for (const one of infos.slice(0, -1)) orphans.arrived(one);
  expect(rig.wait(601) ?? adoptions).toBe(0);
  orphans.arrived(infos.at(-1)!);
  expect(rig.wait(601) ?? adoptions).toBe(2001);
});

test("an info whose stamp overlaps another process's shows the clash by itself", () => {
  write(15, 2);
  expect(adopted()).toEqual(["k10", "k15", "k20"]);
});

test("after a higher stamp of its own id, a node restamps at once, and its next write is not hidden", () => {
  const isAbove = (key: string) => rig.replica.stored(key)!.originStamp > stampAt(900, 3);
  rig.replica.write("before", text("v"), 0);
  orphans.heard(1, stampAt(900, 3));
  rig.replica.write("after", text("v"), 0);
  expect([isAbove("after"), rig.wait(0) ?? isAbove("before")]).toEqual([true, true]);
});

test("a node that has stopped reads the successor's record, and adopts only what that did not inherit", () => {
  rig.timers.stop();
  rig.onArrival = () => {};
  orphans.heard(2, stampAt(30, 2));
  start(30, 2, { inherited: stampAt(10, 1) });
  // A writer without a record.
  rig.receive("other", text("v"), { nodeId: 3, originStamp: stampAt(10, 1) });
  orphans.heard(3, stampAt(30, 2));
  orphans.flushIfHidden();
  expect(rig.published("k")).toEqual(["k20"]);
});

test("neither an heir's renewed record nor an old sentinel leads to an adoption", () => {
  rig.receive("sentinel", new Uint8Array(16), { originStamp: stampAt(21, 1) });
  for (const _ of [1, 2]) start(30, 2, { inherited: stampAt(20, 1) });
  expect(rig.wait(5) ?? rig.published()).toEqual([]);
});

test("an adoption waits for a tick after a transfer", () => {
  start(30, 2);
  rig.extension.transferredAt = rig.now;
  expect([0.9, 0.3].map((seconds) => rig.wait(seconds) ?? rig.published("k").length)).toEqual([0, 2]);
});

test("an old resend marker does not narrow a pending adoption", () => {
  start(30, 2);
  rig.receive("gossip-resend:2", empty, { nodeId: 3, time: 15 * second });
  expect(adopted()).toEqual(["k10", "k20"]);
});

test("another origin's higher stamp does not make a node restamp its own values", () => {
  orphans.heard(2, stampAt(900, 1));
  expect(rig.wait(5) ?? ownWereHidden).not.toHaveBeenCalled();
});

test("a node that first hears of an origin from its heir adopts nothing that was inherited", () => {
  rig.receive("k", text("v"), { nodeId: 3, originStamp: stampAt(10, 1) });
  rig.receiveRecord(3, { startedAt: unixTimeAt(30), inherited: stampAt(10, 1) }, { originStamp: stampAt(30, 2) });
  expect(adopted()).toEqual([]);
});

test("a restarted node publishes again only those of its former values that come after it has entered", () => {
  rig = new Rig(1, { isHolding: true });
  orphans = new Orphans(rig, () => {});
  rig.onArrival = (arrived) => orphans.arrived(arrived);
  const receive = (at: number) => rig.receive(`k${at}`, text("v"), { nodeId: 1, originStamp: stampAt(at, 1) });
  const republish = vi.spyOn(rig.replica, "republish");
  orphans.heard(1, stampAt(20, 1));
  receive(10);
  orphans.inherit();
  rig.replica.release(() => {});
  receive(20);
  expect(rig.wait(5) ?? republish.mock.calls.map(([{ key }]) => key)).toEqual(["k20"]);
});

test("a resend marker that a node has already passed does not make it restamp again", () => {
  orphans.heard(1, stampAt(900, 3));
  rig.wait(1);
  for (const at of [800, 850]) rig.receive("gossip-resend:1", empty, { nodeId: 3, time: at * second });
  expect(ownWereHidden).toHaveBeenCalledOnce();
});

test("the periodic clean-up keeps the gaps of origins that still have infos", () => {
  start(30, 2);
  rig.wait(601);
  write(21);
  expect([adopted(), rig.published("gossip-resend")]).toEqual([["k10", "k20", "k21"], []]);
});

test("the first stamp of a new process is no orphan", () => {
  const life = lifeOf(30 * second);
  start(30, life);
  write(30, life);
  expect(adopted()).toEqual(["k10", "k20"]);
});

test("a narrower gap, however often it is repeated, does not displace a wider one", () => {
  start(30, 2);
  for (let step = 0; step < 40; step++) rig.receive("gossip-resend:2", empty, { nodeId: 3, time: 2 * second + step });
  expect(adopted()).toEqual(["k10", "k20"]);
});

test("a record that dates this node's start to the year 2286 does not make it adopt its values for ever", () => {
  rig.receiveRecord(rig.platform.id, { startedAt: 9_999_999_999_999 });
  start(30, 2);
  expect(adopted()).toEqual(["k10", "k20"]);
  const publish = vi.spyOn(rig.platform, "publish");
  expect(rig.wait(5) ?? publish).not.toHaveBeenCalled();
});
