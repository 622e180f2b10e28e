import { beforeEach, expect, type Mock, test, vi } from "vitest";
import { stampOfLife } from "../../../../src/gossip/extension/life.ts";
import { memberKey, rollCallKey, suspectKey } from "../../../../src/node/app/keys.ts";
import { FailureDetector } from "../../../../src/node/app/membership/failure-detector.ts";
import { addressOf, info, second } from "../../../gossip/support.ts";
import { empty, type FakeLink, Rig, unixTimeAt } from "../rig.ts";

let rig: Rig;
let detector: FailureDetector;
let answer: Mock;
let links: Map<number, FakeLink>;

// Node 1 has the children 2 and 3, and node 3 has the child 4.
beforeEach(() => {
  [rig, answer] = [new Rig(), vi.fn()];
  detector = new FailureDetector(rig, answer);
  rig.onArrival = (arrived) => detector.arrived(arrived);
  rig.timers.every(second, () => detector.tick());
  links = new Map([2, 3, 4].map((id) => [id, rig.link(id)]));
  for (const id of [2, 3, 4]) rig.receiveRecord(id, { parent: id === 4 ? 3 : 1 });
});

function lose(id: number, code: "reset" | "keepaliveTimeout" = "reset"): void {
  links.get(id)!.hangUp("");
  detector.lost(links.get(id)!, code);
}

const goodbye = (id: number) => rig.receive(memberKey(id), empty, { nodeId: id });

test.each([
  ["keepaliveTimeout", 5],
  ["reset", 9.8],
] as const)("after a %s, a leaf fails in %d s, without a roll call", (code, seconds) => {
  lose(2, code);
  rig.wait(seconds - 0.1);
  expect(rig.leaves).toEqual([]);
  rig.wait(0.2);
  expect(rig.leaves).toEqual(["2 failed"]);
  rig.wait(20);
  expect(rig.published()).toEqual(["gossip-suspect:2"]);
});

test.each([
  [1, []],
  [-1, ["2 failed"]],
])("only a record later than the suspicion refutes it (%i s)", (lead, leaves) => {
  rig.receive(suspectKey(2), empty, { time: 500 * second });
  rig.receiveRecord(2, { parent: 1 }, { time: (500 + lead) * second });
  rig.wait(20);
  expect(rig.leaves).toEqual(leaves);
});

test.each([
  [suspectKey(1), 1],
  [rollCallKey, 1],
  [suspectKey(2), 0],
])("%s gets %i answers", (key, count) => {
  rig.receive(key, empty);
  expect(answer).toHaveBeenCalledTimes(count);
});

test("a suspect keeps its deadline when the last legacy member leaves", () => {
  rig.receiveRecord(5, { foundedAt: null });
  rig.receive(suspectKey(2), empty, { nodeId: 3 });
  goodbye(5);
  expect(rig.wait(5.1) ?? rig.leaves).toEqual(["5 left", "2 failed"]);
});

test("neither a spare link nor a child that has moved causes a suspicion", () => {
  lose(4);
  lose(2);
  rig.receiveRecord(2, { parent: 3 });
  rig.wait(20);
  expect(rig.published()).toEqual([]);
});

test("the last link to a part of the graph is watched, even if no record names it", () => {
  rig.receiveRecord(3, { parent: 0 });
  lose(4);
  rig.wait(5);
  expect(rig.published()).toEqual(["gossip-suspect:4"]);
});

test("a roll call finds the dead child of a member that has left", () => {
  goodbye(3);
  rig.wait(2);
  rig.receiveRecord(2, { parent: 1 });
  rig.wait(8);
  expect(rig.leaves).toEqual(["3 left", "4 failed"]);
});

test.each([
  [1, []],
  [undefined, [rollCallKey]],
])("when that child names the parent %s, the node publishes %j", (parent, keys) => {
  goodbye(3);
  rig.receiveRecord(4, { parent });
  rig.wait(5);
  expect(rig.published()).toEqual(keys);
});

test.each([
  [1, "gossip-suspect:5"],
  [9, rollCallKey],
])("a record whose parent %i does not watch it leads to %s", (parent, key) => {
  rig.receiveRecord(5, { parent });
  rig.wait(7);
  expect(rig.published()).toEqual([key]);
});

test("a roll call is later than every record, even one from a fast clock", () => {
  rig.receiveRecord(2, { parent: 1 }, { time: 9000 * second });
  detector.rollCall.request();
  rig.wait(2);
  expect(detector.isChallenged(2)).toBe(true);
});

test("another member's roll call makes this node's unnecessary", () => {
  detector.rollCall.request();
  rig.receive(rollCallKey, empty);
  rig.wait(5);
  expect(rig.published()).toEqual([]);
});

test.each([
  ["of a member counts for that process, and not for the next", 2, ["2 left", "2 failed"]],
  ["of a stranger does not count for a later member", 5, ["5 failed"]],
])("the announced goodbye %s", (_, id, leaves) => {
  detector.expectGoodbye(info({ key: memberKey(id) }));
  for (const start of [50, 60]) rig.receiveRecord(id, { startedAt: unixTimeAt(start) });
  expect(rig.leaves).toEqual(leaves);
});

test("a challenged record makes no member", () => {
  rig.receive(suspectKey(5), empty);
  rig.receiveRecord(5, {}, { time: second });
  expect(rig.roster.has(5)).toBe(false);
});

test.each([
  ["an older", 0, []],
  ["a newer", 102e9, ["gossip-suspect:2"]],
])("with %s link to a lost child, it is suspected or not", (_, since, keys) => {
  lose(2);
  rig.link(2, { since });
  expect(rig.wait(5) ?? rig.published()).toEqual(keys);
});

test.each([
  ["a brief visit", 0.5, 1, "reset", false],
  ["a brief visit that brought its record", 0.5, 0, "reset", true],
  ["a visit of a second", 1, 1, "reset", true],
  ["a forward", 5, 1, "forwarded", false],
  ["a timeout", 0.5, 1, "keepaliveTimeout", true],
] as const)("whether an unwatched member is suspected after %s", (_, seconds, hops, code, isSuspected) => {
  rig.receiveRecord(5, {}, { hops });
  const link = rig.link(5, { since: rig.now - seconds * second });
  link.hangUp("");
  detector.lost(link, code);
  expect(rig.wait(5) ?? detector.isChallenged(5)).toBe(isSuspected);
});

test.each<[string, (rig: Rig) => unknown]>([
  ["another node has done so", (rig) => rig.receive(suspectKey(2), empty)],
  ["it has restarted", (rig) => rig.receiveRecord(2, { startedAt: unixTimeAt(100) })],
])("a lost child is not suspected if %s", (_, happen) => {
  lose(2);
  happen(rig);
  expect(rig.wait(4.9) ?? rig.published("gossip-suspect")).toEqual([]);
});

test.each([
  [{ address: addressOf(2) }, false],
  [{ address: addressOf(2), isTransferring: true }, true],
  [{ address: "moved:1" }, true],
])("a lost child that reconnects with %j is suspected: %s", (link, isSuspected) => {
  lose(2);
  rig.wait(1);
  rig.link(2, { since: rig.now, ...link });
  expect(rig.wait(4) ?? detector.isChallenged(2)).toBe(isSuspected);
});

test("a record with the stamps of another life is another member, even with the same start", () => {
  rig.receiveRecord(2, {}, { originStamp: stampOfLife(rig.now + 1, 5) });
  expect([rig.leaves, rig.roster.lifeOf(2)]).toEqual([["2 failed"], 5]);
});

test("a record from another address is another member, and the oldest founding time counts", () => {
  rig.receiveRecord(2, { address: "moved:1", foundedAt: 7 });
  rig.receiveRecord(3, { foundedAt: 9 });
  expect([rig.leaves, rig.roster.get(2)?.address, rig.roster.foundedAt]).toEqual([["2 failed"], "moved:1", 7]);
});

test.each([
  [1, 8],
  [10, 10],
  [20, 20],
])("a renewed heartbeat with %i s left counts for %i s", (left, seconds) => {
  for (const _ of [1, 2]) rig.receiveRecord(5, { foundedAt: null }, { ttlStamp: rig.now + left * second });
  rig.receive(suspectKey(5), empty);
  expect([seconds - 0.1, 0.2].map((span) => rig.wait(span) ?? rig.roster.has(5))).toEqual([true, false]);
});

test("beside a legacy member, all must send heartbeats", () => {
  for (const _ of [1, 2]) rig.receiveRecord(5, { foundedAt: null }, { ttlStamp: rig.now + 60 * second });
  expect(answer).toHaveBeenCalledOnce();
  expect([11.9, 0.2].map((seconds) => rig.wait(seconds) ?? rig.roster.size)).toEqual([4, 1]);
});

test("when the last legacy member goes, a roll call replaces the heartbeats' deadlines", () => {
  rig.receiveRecord(5, { foundedAt: null });
  rig.wait(10);
  goodbye(5);
  rig.wait(5);
  expect([rig.leaves, rig.published()]).toEqual([["5 left"], [rollCallKey]]);
});

test("an expired record makes a member only where no heartbeats are needed", () => {
  rig.receiveRecord(5, { foundedAt: null }, { ttlStamp: 1 });
  rig.receiveRecord(6, {}, { ttlStamp: 1 });
  rig.receiveRecord(7, { foundedAt: null });
  rig.receiveRecord(8, {}, { ttlStamp: 1 });
  expect([5, 6, 7, 8].filter((id) => rig.roster.has(id))).toEqual([6, 7]);
});

test("a late member is dialled before it fails, and again if it answers and hangs up", () => {
  lose(2, "keepaliveTimeout");
  expect(rig.wait(2) ?? rig.dialled).toEqual([2]);
  const probe = Object.assign(rig.linkTo(2), { peerId: 2 });
  probe.hangUp("");
  detector.lost(probe, "reset");
  expect([rig.wait(1) ?? rig.dialled, rig.leaves]).toEqual([[2, 2], []]);
});

test("a roll call follows the failure of a member with a child", () => {
  lose(3, "keepaliveTimeout");
  expect(rig.wait(7) ?? rig.published(rollCallKey)).toEqual([rollCallKey]);
});

test("without heartbeats, a member outlives its record's ttl", () => {
  rig.receiveRecord(2, { parent: 1 }, { ttlStamp: rig.now + 12 * second });
  expect(rig.wait(30) ?? rig.leaves).toEqual([]);
});

test("when the last legacy member fails, a heartbeat that is due just after it is no longer expected", () => {
  rig.receiveRecord(5, { foundedAt: null }, { ttlStamp: rig.now + 11.999 * second });
  rig.wait(0.5);
  for (const id of [2, 3, 4]) rig.receiveRecord(id, { parent: 1 }, { ttlStamp: rig.now + 12 * second });
  expect(rig.wait(13) ?? rig.leaves).toEqual(["5 failed"]);
});

test("a record with the very time of a suspicion does not refute it", () => {
  rig.receive(suspectKey(2), empty, { time: 500 * second });
  rig.receiveRecord(2, { parent: 1 }, { time: 500 * second });
  expect(detector.isChallenged(2)).toBe(true);
});

test.each([
  ["the process itself", "left", { nodeId: 2, life: 5, started: 0 }],
  ["its successor", "failed", { nodeId: 2, life: 6, started: 0 }],
  ["another node", "failed", { nodeId: 3, life: 5, started: 0 }],
  ["an earlier process", "failed", { nodeId: 2, life: 5, started: -9 }],
])("a member that is back without a goodbye, and has a marker from %s, has %s", (_, reason, marker) => {
  const { nodeId, life, started } = marker;
  rig.receive(`gossip-lifespan:2:${unixTimeAt(started)}:5`, empty, { nodeId, originStamp: stampOfLife(rig.now, life) });
  rig.receiveRecord(2, { startedAt: unixTimeAt(100) });
  expect(rig.leaves).toEqual([`2 ${reason}`]);
});
