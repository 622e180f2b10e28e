import { expect, test, vi } from "vitest";
import { memberKey } from "../../../../src/node/app/keys.ts";
import { AdvanceCopies } from "../../../../src/node/app/membership/advance-copies.ts";
import { timingOf } from "../../../../src/node/app/platform.ts";
import { info, madeAt } from "../../../gossip/support.ts";
import { Rig } from "../rig.ts";

const copyAt = (time: number, key = memberKey(2)) => info({ key, value: madeAt(key, "", time) });

test("a copy is reported and passed on once, but not stored or sent back", () => {
  const [rig, arrived] = [new Rig(), vi.fn()];
  const [copies, from, other] = [new AdvanceCopies(rig, arrived), rig.link(2), rig.link(3)];
  for (const time of [5, 5, 4]) copies.received(copyAt(time), from);
  rig.wait(0);
  expect(arrived).toHaveBeenCalledOnce();
  expect(other.sendInAdvance).toHaveBeenCalledOnce();
  expect(from.sendInAdvance).not.toHaveBeenCalled();
  expect([rig.replica.known(memberKey(2))?.value.time, rig.replica.keys("")]).toEqual([5, []]);
  expect([4, 5, 6].map((time) => copies.settle(copyAt(time)))).toEqual(["outdated", "announced", "new"]);
  expect(rig.replica.ahead.size).toBe(0);
});

test("only membership is urgent", () => {
  const copies = new AdvanceCopies(new Rig(), () => {});
  const urgent = ["sentinel", "node:2", "gossip-member:2", "gossip-suspect:2", "gossip-roll-call"];
  const keys = [...urgent, "k", "gossip-checkpoint:1:1"];
  expect(keys.filter((key) => copies.isUrgent(copyAt(1, key).record))).toEqual(urgent);
});

test("the copies of former members are dropped", () => {
  const rig = new Rig().withMembers({ 2: 1 });
  const copies = new AdvanceCopies(rig, () => {});
  for (const nodeId of [2, 3]) copies.received(info({ key: memberKey(nodeId), nodeId }), rig.link(2));
  rig.wait(601);
  expect([...rig.replica.ahead.keys()]).toEqual([memberKey(2)]);
});

test("an oversized record cannot bypass the pacing", () => {
  const [copies, key] = [new AdvanceCopies(new Rig(), () => {}), memberKey(2)];
  const recordOf = (size: number) => info({ key, value: madeAt(key, "v".repeat(size), 1) }).record;
  expect([900, 1025].map((size) => copies.isUrgent(recordOf(size)))).toEqual([true, false]);
});

test("a copy that is replaced before its turn is not reported", () => {
  const [rig, times] = [new Rig(), [] as unknown[]];
  const copies = new AdvanceCopies(rig, ({ value }) => times.push(value.time));
  for (const time of [5, 6]) copies.received(copyAt(time), rig.link(2));
  expect(rig.wait(0) ?? times).toEqual([6]);
});

test.each([
  [12_000, 250],
  [600, 100],
])("with a failure timeout of %i ms, a transfer may delay a copy by %i ms", (timeout, delay) => {
  const rig = new Rig();
  Object.assign(rig.platform, { timing: timingOf(timeout * 1e6) });
  expect(new AdvanceCopies(rig, () => {}).targetDelay).toBe(delay * 1e6);
});
