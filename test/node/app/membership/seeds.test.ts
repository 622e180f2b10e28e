import { expect, test } from "vitest";
import { Seeds } from "../../../../src/node/app/membership/seeds.ts";
import { timingOf } from "../../../../src/node/app/platform.ts";
import { addressOf, second } from "../../../gossip/support.ts";
import { Rig, text } from "../rig.ts";

function setUp(platform = {}) {
  const rig = new Rig(1, { isHolding: true });
  Object.assign(rig.platform, { founds: true, join: [1, 2, 3].map(addressOf), ...platform });
  const seeds = new Seeds(rig);
  rig.timers.every(second / 10, () => seeds.isSettled());
  return { rig, isSettledAfter: (seconds: number) => rig.wait(seconds) ?? seeds.isSettled() };
}

test("a seed founds a cluster only after 6 s without an answer from every other", () => {
  const { rig, isSettledAfter } = setUp();
  expect([isSettledAfter(6), rig.dialled.toSorted(), isSettledAfter(1)]).toEqual([false, [2, 3], true]);
});

test.each([{ founds: false }, { doubt: () => "a lookup failed" }])("with %o it keeps waiting", (platform) => {
  expect(setUp(platform).isSettledAfter(30)).toBe(false);
});

test("a joiner waits for as many keys as its peer has announced", () => {
  const { rig, isSettledAfter } = setUp();
  rig.extension.phase = "complete";
  rig.link(2, { keyCount: 1 });
  expect(isSettledAfter(5)).toBe(false);
  rig.receive("k", text("v"));
  expect(isSettledAfter(0)).toBe(true);
});

test("join addresses go before remembered ones, 0.3 s apart, or at once after a refusal", () => {
  const { rig } = setUp({ join: [addressOf(2)], remembered: [3, 4, 5].map(addressOf) });
  expect(rig.wait(0.3) ?? rig.dialled).toEqual([2]);
  expect(rig.wait(0.1) ?? rig.dialled).toHaveLength(2);
  rig.extension.links.clear();
  expect(rig.wait(0.1) ?? rig.dialled).toHaveLength(3);
});

test("an address that the core has dialled is not dialled again, and an answer ends the wait", () => {
  const { rig, isSettledAfter } = setUp({ join: [addressOf(2)] });
  const link = rig.link(0, { dialled: addressOf(2) });
  rig.link(0);
  expect(isSettledAfter(1)).toBe(false);
  link.peerId = 2;
  expect([isSettledAfter(0), rig.dialled]).toEqual([true, []]);
});

test.each([
  [7, false],
  [8, true],
])("with %i starting peers, the search is over: %s", (peers, isOver) => {
  const { rig, isSettledAfter } = setUp();
  // The first two are a caller without an id, and the node itself.
  for (let id = 0; id < peers + 2; id++) rig.link(id);
  expect(isSettledAfter(0)).toBe(isOver);
});

test("a long list is tried for 6 s, and a changed one anew", () => {
  const { rig } = setUp({ join: Array.from({ length: 100 }, (_, at) => addressOf(at + 2)) });
  expect(rig.wait(8) ?? rig.dialled.splice(0)).toHaveLength(61);
  Object.assign(rig.platform, { join: [addressOf(200)] });
  expect(rig.wait(1) ?? rig.dialled).toEqual([200]);
});

test.each([null, "a refusal"])("joiners that wait for each other start after 2 s, unless in doubt (%s)", (doubt) => {
  const { rig, isSettledAfter } = setUp({ founds: false, join: [], doubt: () => doubt });
  rig.link(2);
  expect([0, 2, 0.1].map(isSettledAfter)).toEqual([false, false, doubt === null]);
});

test("an interrupted transfer holds up founding for a failure timeout", () => {
  const { rig, isSettledAfter } = setUp({ join: [] });
  rig.extension.transferredAt = rig.now;
  expect([12, 0.1].map(isSettledAfter)).toEqual([false, true]);
});

test.each([
  [false, 12],
  [true, 120],
])("missing keys (in transfer: %s) are awaited %i s beyond the last new one", (isTransferring, seconds) => {
  const { rig, isSettledAfter } = setUp();
  rig.extension.phase = "complete";
  rig.link(2, { keyCount: 2, isTransferring });
  rig.link(3, { keyCount: 0 });
  rig.wait(5);
  rig.receive("k", text("v"));
  expect([0, seconds - 0.1, 0.1].map(isSettledAfter)).toEqual([false, false, true]);
});

test.each([true, false])("among CockroachDB's nodes, only a founder (%s) starts at once", (founds) => {
  expect(setUp({ founds, isGuest: () => true }).isSettledAfter(0)).toBe(founds);
});

test.each([0, 0.5, 0.99])("the join address is dialled first whatever is drawn (%d)", (draw) => {
  const { rig } = setUp({ join: [addressOf(2)], remembered: [3, 4, 5].map(addressOf), random: () => draw });
  expect(rig.wait(0.1) ?? rig.dialled).toEqual([2]);
});

test.each([
  [4, 2],
  [60, 6],
])("with a failure timeout of %i s, a silent seed gets %i s", (timeout, seconds) => {
  const { isSettledAfter } = setUp({ join: [addressOf(2)], timing: timingOf(timeout * second) });
  expect([0, seconds - 0.1, 0.1].map(isSettledAfter)).toEqual([false, false, true]);
});

test("a dial of the core delays the next one by 0.3 s, too", () => {
  const { rig, isSettledAfter } = setUp();
  rig.link(0, { dialled: addressOf(2) });
  expect([isSettledAfter(0), isSettledAfter(0.2), rig.dialled]).toEqual([false, false, []]);
  expect(rig.wait(0.1) ?? rig.dialled).toEqual([3]);
});

test("missing keys are awaited for a failure timeout after a transfer has paused", () => {
  const { rig, isSettledAfter } = setUp();
  rig.extension.phase = "complete";
  rig.link(2, { keyCount: 1 });
  rig.wait(10);
  rig.extension.transferredAt = rig.now;
  expect([12, 0.1].map(isSettledAfter)).toEqual([false, true]);
});

test.each([
  ["ends a caller's transfer", {}, {}, "catching up", false],
  ["keeps a caller that has no values", {}, { keyCount: 0 }, "catching up", true],
  ["keeps a link that it dialled", {}, { dialled: addressOf(3) }, "catching up", true],
  ["keeps a caller if its own transfer has stopped", { isTransferring: false }, {}, "catching up", true],
  ["keeps a caller if its server has no values", { keyCount: 0 }, {}, "catching up", true],
  ["keeps a caller once it has all values", {}, {}, "complete", true],
] as const)("a starting node %s", (_, server, caller, phase, isKept) => {
  const { rig } = setUp();
  rig.extension.phase = phase;
  rig.link(2, { dialled: addressOf(2), keyCount: 9, isTransferring: true, ...server });
  new Seeds(rig).answered(rig.link(3, { dialled: null, keyCount: 9, isTransferring: true, ...caller }));
  expect(rig.extension.isLinked(3)).toBe(isKept);
});
