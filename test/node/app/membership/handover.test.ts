import { expect, test, vi } from "vitest";
import { memberKey } from "../../../../src/node/app/keys.ts";
import { handOver } from "../../../../src/node/app/membership/handover.ts";
import { timingOf } from "../../../../src/node/app/platform.ts";
import { addressOf, second } from "../../../gossip/support.ts";
import { empty, Rig } from "../rig.ts";

const twentyIds = Array.from({ length: 20 }, (_, at) => at + 2);
const withTwentyChildren = () => new Rig().withMembers(Object.fromEntries(twentyIds.map((id) => [id, 1])));

function setUp() {
  const [rig, done] = [new Rig().withMembers({ 2: 1, 3: 2 }), vi.fn()];
  rig.replica.write(memberKey(1), empty, second);
  const goodbye = rig.platform.gossip.store.highWater.get(1);
  const link = rig.link(2, { confirmed: 0 });
  handOver(rig, done);
  return { rig, done, link, goodbye };
}

test("a node leaves once its goodbye is confirmed and nothing is left to send", () => {
  const { rig, done, link, goodbye } = setUp();
  for (const change of [{}, { confirmed: goodbye, isSending: true }, { isSending: false }]) {
    expect(done).not.toHaveBeenCalled();
    Object.assign(link, change);
    rig.wait(1);
  }
  expect(done.mock.calls).toEqual([["confirmed"]]);
});

test("a neighbour that leaves too does not count: the node dials another, and gives up after 5 s", () => {
  const { rig, done, link, goodbye } = setUp();
  link.confirmed = goodbye;
  rig.receive(memberKey(2), empty);
  rig.wait(5.1);
  expect([rig.dialled, done.mock.calls]).toEqual([[3], [["timed out"]]]);
});

test("once one neighbour has confirmed, the others get another 200 ms", () => {
  const { rig, done, goodbye } = setUp();
  rig.link(3, { confirmed: goodbye });
  expect([0.15, 0.15].map((seconds) => rig.wait(seconds) ?? done.mock.calls.flat())).toEqual([[], ["confirmed"]]);
});

test.each([
  ["confirms", 0.1],
  ["is silent", 0.6],
])("a node that knows no other member tries its join list, and leaves when that %s", (what, wait) => {
  const [rig, done] = [new Rig(), vi.fn()];
  Object.assign(rig.platform, { join: [addressOf(1), addressOf(2)] });
  rig.receive(memberKey(2), empty);
  rig.replica.write(memberKey(1), empty, second);
  handOver(rig, done);
  rig.wait(0.5);
  expect([rig.dialled, done.mock.calls]).toEqual([[2], []]);
  if (what === "confirms")
    Object.assign(rig.linkTo(2), { peerId: 2, confirmed: rig.platform.gossip.store.highWater.get(1) });
  rig.wait(wait);
  expect(done).toHaveBeenCalledOnce();
});

test("what a node publishes during its handover has to be confirmed too", () => {
  const { rig, done, link, goodbye } = setUp();
  rig.replica.write("adopted", empty, second);
  link.confirmed = goodbye;
  rig.wait(1);
  expect(done).not.toHaveBeenCalled();
});

test("a transfer extends the wait to five minutes", () => {
  const { rig, done, link } = setUp();
  link.isTransferring = true;
  expect([299.9, 0.2].map((seconds) => rig.wait(seconds) ?? done.mock.calls.flat())).toEqual([[], ["timed out"]]);
});

test("a node that everybody refuses dials eight members and eight join addresses", () => {
  const [rig, done, dial] = [withTwentyChildren(), vi.fn(), vi.fn()];
  Object.assign(rig.platform, { dial, join: twentyIds.map(addressOf) });
  // Neither a caller without an id nor the node itself can take over.
  for (const id of [0, 1]) rig.link(id);
  handOver(rig, done);
  rig.wait(0.5);
  expect([dial.mock.calls.length, done.mock.calls]).toEqual([16, [["cut off"]]]);
});

test("members that have said goodbye use up none of the eight dials", () => {
  const rig = withTwentyChildren();
  handOver(rig, () => {});
  for (const id of twentyIds) if (id !== 7) rig.replica.remove(memberKey(id));
  expect(rig.wait(1) ?? rig.dialled).toEqual([7]);
});

test("after a transfer has stalled, the wait lasts two failure timeouts", () => {
  const { rig, done } = setUp();
  rig.extension.transferredAt = rig.now;
  expect([23.9, 0.2].map((seconds) => rig.wait(seconds) ?? done.mock.calls.flat())).toEqual([[], ["timed out"]]);
});

test("a link to a neighbour that leaves too does not end the wait for the join list, which is 1 s at most", () => {
  const [rig, done] = [new Rig(), vi.fn()];
  Object.assign(rig.platform, { join: [addressOf(3)], timing: timingOf(120 * second) });
  rig.link(2);
  rig.receive(memberKey(2), empty);
  handOver(rig, done);
  expect([1, 0.1].map((seconds) => rig.wait(seconds) ?? done.mock.calls.length)).toEqual([0, 1]);
});

test.each([false, true])("behind a silent parent, dials double each second (unsent: %s)", (isTransferring) => {
  const rig = withTwentyChildren();
  rig.link(2, { isTransferring });
  handOver(rig, () => {});
  expect([0.9, 1, 1, 1, 1].map((seconds) => rig.wait(seconds) ?? rig.dialled.length)).toEqual([0, 1, 3, 7, 8]);
  expect(rig.dialled).not.toContain(2);
});

test.each([[[addressOf(2)]], [[]]])("a node waits for a restarted caller with no record yet (join: %j)", (join) => {
  const [rig, done] = [new Rig(), vi.fn()];
  // A connected peer is not dialled again.
  Object.assign(rig.platform, { join, dial() {} });
  rig.receive(memberKey(2), empty);
  rig.replica.write(memberKey(1), empty, second);
  const link = rig.link(2, { confirmed: 0 });
  handOver(rig, done);
  expect(rig.wait(0.5) ?? done.mock.calls).toEqual([]);
  link.confirmed = rig.platform.gossip.store.highWater.get(1);
  expect(rig.wait(0.02) ?? done).toHaveBeenCalledOnce();
});
