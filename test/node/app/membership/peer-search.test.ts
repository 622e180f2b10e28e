import { expect, test, vi } from "vitest";
import { PeerSearch } from "../../../../src/node/app/membership/peer-search.ts";
import { addressOf, second } from "../../../gossip/support.ts";
import { Rig } from "../rig.ts";

const member = { id: 2, address: addressOf(2), startedAt: 0 };

function setUp(holdsSentinel: boolean) {
  const rig = new Rig();
  const search = new PeerSearch(rig);
  rig.timers.every(second, () => search.tick(holdsSentinel));
  search.left(member, "failed");
  return { search, dialsIn: (seconds: number) => rig.wait(seconds) ?? rig.dialled.splice(0).length };
}

test("the holder redials a failed member, backing off to once a minute, until it is back", () => {
  const { search, dialsIn } = setUp(true);
  expect(dialsIn(10)).toBe(3);
  dialsIn(700);
  expect(dialsIn(180)).toBe(3);
  search.joined(member);
  expect(dialsIn(180)).toBe(0);
});

test("other members leave that to the holder", () => {
  expect(setUp(false).dialsIn(60)).toBe(0);
});

function searching(platform: object = {}) {
  const [rig, remember] = [new Rig(), vi.fn()];
  Object.assign(rig.platform, { remember, ...platform });
  const search = new PeerSearch(rig);
  const dialsAfter = (seconds: number, isHolder = true) =>
    rig.wait(seconds) ?? search.tick(isHolder) ?? rig.dialled.splice(0);
  return { rig, search, remember, dialsAfter };
}

test.each([
  ["left", 599, [2]],
  ["left", 600, []],
  ["failed", 86_399, [2]],
  ["failed", 86_400, []],
] as const)("for a member that %s %i s ago, the holder dials %j", (reason, seconds, dials) => {
  const { search, dialsAfter } = searching();
  search.left(member, reason);
  expect(dialsAfter(seconds)).toEqual(dials);
});

test("a join address is redialled for ever, and for ten minutes once its name has lost it", () => {
  const { rig, dialsAfter } = searching({ join: [addressOf(2)] });
  expect([0, 1, 100_000].map((seconds) => dialsAfter(seconds))).toEqual([[2], [], [2]]);
  rig.extension.links.clear();
  Object.assign(rig.platform, { join: [] });
  expect([0, 500, 100].map((seconds) => dialsAfter(seconds))).toEqual([[], [2], []]);
});

test("while a first node's host is down, the oldest dial stays, beside a fresh one every other tick", () => {
  const { rig, search, dialsAfter } = searching({ founders: () => [addressOf(2)] });
  search.left(member, "failed");
  rig.wait(5000);
  expect(dialsAfter(1)).toEqual([2]);
  const oldest = rig.linkTo(2);
  for (let round = 0; round < 5; round++) {
    for (const link of rig.extension.links) Object.assign(link, { since: -1, address: link.dialled });
    expect([dialsAfter(1), dialsAfter(1)]).toEqual([[], [2]]);
  }
  expect([rig.extension.links.size, rig.linkTo(2)]).toEqual([2, oldest]);
});

test("every node tries each first join address once, unless a member is there under any name", () => {
  const { rig, dialsAfter } = searching({ join: [1, 2, 3, 4, 5].map(addressOf) });
  rig.withMembers({ 2: 1, 9: 1 }).link(9, { dialled: addressOf(4) });
  expect([1, 1, 1, 1].map(() => dialsAfter(1, false))).toEqual([[3], [], [5], []]);
  Object.assign(rig.platform, { join: [6, 7].map(addressOf) });
  expect(dialsAfter(1, false)).toEqual([]);
});

test("every node redials, each tenth tick, a join address at which it has never known a member", () => {
  const { search, dialsAfter } = searching({ join: [addressOf(2)] });
  const dialsIn = (length: number) => Array.from({ length }, () => dialsAfter(1, false)).flat();
  expect([dialsIn(9), dialsIn(11)]).toEqual([[], [2, 2]]);
  search.joined(member);
  search.left(member, "failed");
  expect(dialsIn(30)).toEqual([]);
});

test("absent members take turns beside the latest, and hearing of one again does not postpone it", () => {
  const { search, dialsAfter } = searching({ remembered: [4, 3, 2, 1].map(addressOf) });
  expect([10, 10].flatMap((seconds) => dialsAfter(seconds))).toEqual([2, 4, 3, 4]);
  for (const id of [2, 5]) search.heardOf(addressOf(id));
  expect([0, 2].flatMap((seconds) => dialsAfter(seconds))).toEqual([2, 5]);
});

test("pods that leave before or after a failure neither delay its redial nor displace it", () => {
  const { search, dialsAfter } = searching();
  for (let id = 10; id < 300; id++) search.left({ ...member, address: addressOf(id) }, id === 99 ? "failed" : "left");
  expect(dialsAfter(2)).toContain(99);
});

test("an address at which a member has appeared is not dialled", () => {
  const { rig, dialsAfter } = searching({ remembered: [addressOf(2)] });
  rig.withMembers({ 2: 1, 3: 1 });
  expect(dialsAfter(5)).toEqual([]);
});

test("each member is stored at once until the file is full, and the list once more at the next tick", () => {
  const { rig, search, remember, dialsAfter } = searching();
  const ids = Array.from({ length: 101 }, (_, at) => at + 2);
  for (const id of ids) search.joined(rig.withMembers({ [id]: 1 }).roster.get(id)!);
  expect(remember.mock.calls).toEqual(Array.from({ length: 100 }, (_, at) => [ids.slice(0, at + 1).map(addressOf)]));
  for (const seconds of [1, 1]) dialsAfter(seconds);
  expect(remember.mock.calls.slice(100)).toEqual([[ids.slice(0, 100).map(addressOf)]]);
});

test("a guest stores no member", () => {
  const { rig, search, remember } = searching({ isGuest: () => true });
  for (const id of [2, 3]) search.joined(rig.withMembers({ [id]: 1 }).roster.get(id)!);
  expect(remember).not.toHaveBeenCalled();
});

test("the core gets the members, the last 100 former ones and the join list; the file gets 100 of them", () => {
  const { rig, search, remember } = searching({ join: [addressOf(3)] });
  const given = vi.spyOn(rig.withMembers({ 2: 1 }).platform.gossip, "setBootstrapAddresses");
  search.share();
  for (let id = 10; id <= 120; id++) search.left({ ...member, address: addressOf(id) }, "left");
  search.share();
  const expected = [2, ...Array.from({ length: 100 }, (_, at) => 120 - at), 3].map(addressOf);
  expect([given.mock.lastCall, remember.mock.lastCall]).toEqual([[expected], [expected.slice(0, 100)]]);
});

test("when 100 failed members fill the list, one that leaves displaces the oldest of them, and no join address", () => {
  const { rig, search } = searching({ join: [addressOf(3)] });
  const given = vi.spyOn(rig.platform.gossip, "setBootstrapAddresses");
  search.share();
  for (let id = 10; id <= 110; id++) search.left({ ...member, address: addressOf(id) }, id < 110 ? "failed" : "left");
  search.share();
  expect(given.mock.lastCall).toEqual([[...Array.from({ length: 100 }, (_, at) => 110 - at), 3].map(addressOf)]);
});

test("a guest leaves the search to the core", () => {
  const { search, remember, dialsAfter } = searching({ isGuest: () => true, join: [2, 3].map(addressOf) });
  search.share();
  expect([dialsAfter(5), remember.mock.calls]).toEqual([[], []]);
});

test("a node that redials an unmet join address leaves former members to the holder", () => {
  const { dialsAfter } = searching({ join: [addressOf(2)], remembered: [addressOf(3)] });
  expect(Array.from({ length: 20 }, () => dialsAfter(1, false)).flat()).toEqual([2, 2]);
});

test.each([
  [9, []],
  [8, [2]],
])("with only node 9 a member, a join address at which node %i answered is later redialled: %j", (peerId, dials) => {
  const { rig, search, dialsAfter } = searching({ join: [addressOf(2)] });
  search.share();
  search.identify(rig.withMembers({ 9: 1 }).link(peerId, { dialled: addressOf(2) }));
  rig.roster.remove(9, "failed");
  expect(Array.from({ length: 10 }, () => dialsAfter(1, false)).flat()).toEqual(dials);
});

test("a changed join list is passed on, and only the holder dials its old and new addresses", () => {
  const { rig, search, remember, dialsAfter } = searching({ join: [addressOf(2)] });
  search.share();
  Object.assign(rig.platform, { join: [addressOf(3)] });
  expect(Array.from({ length: 20 }, () => dialsAfter(1, false)).flat()).toEqual([]);
  expect(remember.mock.lastCall![0]).toContain(addressOf(3));
  expect([1, 1].flatMap((seconds) => dialsAfter(seconds)).sort()).toEqual([2, 3]);
});

test("an unanswered dial does not erase who is at a join address", () => {
  const { rig, dialsAfter } = searching({ join: [addressOf(2)] });
  for (const id of [9, 0]) rig.withMembers({ 9: 1 }).link(id, { dialled: addressOf(2) });
  // Once as an alias, and not again as an absent member.
  expect([0, 5].flatMap((seconds) => dialsAfter(seconds))).toEqual([2]);
});
