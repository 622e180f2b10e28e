import { expect, test, vi } from "vitest";
import { valueData } from "../../../../src/gossip/wire/checksum.ts";
import { auditKey, rollCallKey } from "../../../../src/node/app/keys.ts";
import { AntiEntropy } from "../../../../src/node/app/store/anti-entropy.ts";
import { keyHash } from "../../../../src/node/app/store/checkpoint.ts";
import { bucketOf, decodeInventory } from "../../../../src/node/app/store/digest.ts";
import { dataOf, valueFrom } from "../../../../src/node/app/values.ts";
import { second } from "../../../gossip/support.ts";
import { Rig, text } from "../rig.ts";

/** Two neighbours that exchange nothing but audits. */
function setUp() {
  const sides = [1, 2].map((id) => {
    const rig = new Rig(id);
    const audits = new AntiEntropy(rig);
    rig.onArrival = (arrived) => audits.arrived(arrived);
    rig.timers.every(second, () => audits.tick());
    const write = (key: string, time: number, more = {}) => rig.receive(key, text("v"), { nodeId: 3, time, ...more });
    write("k:same", 10);
    return { rig, audits, write, link: rig.link(3 - id) };
  });
  const [one, other] = [sides[0]!, sides[1]!];
  one.link.sendInAdvance = vi.fn((sent) => other.audits.received(sent, other.link));
  other.link.sendInAdvance = (sent) => one.audits.received(sent, one.link);
  const wait = (seconds: number) => {
    for (let step = 0; step < 4 * seconds; step++) for (const { rig } of sides) rig.wait(0.25);
  };
  return { one, other, wait };
}

test("each side republishes what the other lacks or has in an older version, and nothing else", () => {
  const { one, other, wait } = setUp();
  one.write("k:stale", 2000);
  other.write("k:stale", 1000);
  other.write("k:missing", 1000);
  other.write("k:expired", 1000, { ttlStamp: 5000 });
  wait(8);
  expect([one.rig.published("k:"), other.rig.published("k:")]).toEqual([["k:stale"], ["k:missing"]]);
});

test("a write that is still under way is no gap", () => {
  const { one, other, wait } = setUp();
  one.write("k:late", 1000);
  wait(5);
  other.write("k:late", 1000);
  one.link.isTransferring = true;
  one.write("k:large", 2000);
  wait(30);
  expect(one.rig.published()).toEqual([]);
});

test.each([true, false])("a failure starts an audit only after recent writes (%s)", (hasWrites) => {
  const { one, wait } = setUp();
  wait(40);
  if (hasWrites) one.write("k:new", 1000);
  const { mock } = vi.mocked(one.link.sendInAdvance).mockClear();
  one.audits.memberFailed();
  wait(3);
  expect(mock.calls).toHaveLength(Number(hasWrites));
});

test("equal stores are compared after 2 s, then after 15 and 60 s, and from the start when reopened", () => {
  const { one, other, wait } = setUp();
  const times: number[] = [];
  one.link.sendInAdvance = (sent) => {
    if (sent.key === auditKey) times.push(one.rig.now / second - 100);
    other.audits.received(sent, other.link);
  };
  wait(80);
  one.audits.reopen();
  wait(20);
  expect(times).toEqual([2, 17, 77, 82, 97]);
});

test.each([
  ["without values", false, "gossip-roll-call", {}],
  ["before it has entered", true, "k", {}],
  ["of another program", false, "k", { isPaced: false }],
  ["during a transfer", false, "k", { isTransferring: true }],
])("a node asks for no inventory %s", (_, isHolding, key, fields) => {
  const rig = new Rig(1, { isHolding });
  const [audits, link] = [new AntiEntropy(rig), rig.link(2, fields)];
  rig.receive(key, text("v"));
  for (const _ of [1, 2, 3]) audits.tick();
  expect(link.sendInAdvance).not.toHaveBeenCalled();
});

function inventoryOf(rig: Rig, wanted: number) {
  const link = rig.link(2);
  new AntiEntropy(rig).received(rig.platform.gossip.store.newInfo(auditKey, dataOf("", wanted), 0), link);
  rig.wait(0);
  const [answer] = vi.mocked(link.sendInAdvance).mock.lastCall ?? [];
  return answer && decodeInventory(valueData(answer.value.bytes));
}

test("an inventory lists the application's keys in the wanted buckets, once the node has caught up", () => {
  const rig = new Rig();
  for (const key of ["k", rollCallKey]) rig.receive(key, text("v"), { time: 5 });
  expect(inventoryOf(rig, -1)!.times).toEqual(new Map([[keyHash("k"), 5]]));
  expect([0, 5].map((wanted) => inventoryOf(rig, wanted)!.listed)).toEqual([0, 5]);
  rig.extension.phase = "catching up";
  expect(inventoryOf(rig, -1)).toBeUndefined();
});

test("an inventory ends with the bucket that reaches 1,000 keys", () => {
  const rig = new Rig();
  for (let at = 0; at < 1150; at++) rig.replica.write(`k${at}`, text("v"), 0);
  expect(Math.floor(inventoryOf(rig, -1)!.times.size / 100)).toBe(10);
});

test("in a bucket that differs, equal versions and recent writes are left alone", () => {
  const { one, wait } = setUp();
  const keys = Array.from({ length: 300 }, (_, at) => `k:${at}`);
  const [missing, recent] = keys.filter((key) => bucketOf(key) === bucketOf("k:same"));
  one.write(missing!, 1000);
  wait(5);
  one.write(recent!, 2000);
  wait(3);
  expect(one.rig.published("k:")).toEqual([missing]);
});

test("a value that is lost while an audit is under way is repaired by that audit", () => {
  const { one, wait } = setUp();
  const [first, late] = Array.from({ length: 300 }, (_, at) => `k:${at}`).filter((key) => bucketOf(key) === 0);
  one.write(first!, 1000);
  wait(3);
  one.write(late!, 2000);
  wait(6);
  expect(one.rig.published("k:")).toEqual([first, late].sort());
});

test("an inventory that arrives during a transfer is ignored", () => {
  const { one, other, wait } = setUp();
  one.write("k:large", 1000);
  wait(5);
  other.link.sendInAdvance = (sent) => {
    one.link.isTransferring = true;
    one.audits.received(sent, one.link);
  };
  wait(3);
  expect(one.rig.published()).toEqual([]);
});

test("an inventory carries the time of each of its keys", () => {
  const [rig, times] = [new Rig(), [5, 6, 7]];
  for (const time of times) rig.receive(`k${time}`, text("v"), { time });
  expect(inventoryOf(rig, -1)!.times).toEqual(new Map(times.map((time) => [keyHash(`k${time}`), time])));
});

test("keys spread over all 32 buckets", () => {
  expect(new Set(Array.from({ length: 500 }, (_, at) => bucketOf(`k${at}`))).size).toBe(32);
});

test("a difference that cannot be repaired is listed once in an audit, which then pauses", () => {
  const { one, other, wait } = setUp();
  const requests: unknown[] = [];
  one.link.sendInAdvance = (sent) => {
    if (sent.key === auditKey)
      requests.push([one.rig.now / second - 100, valueFrom(auditKey, valueData(sent.value.bytes))]);
    other.audits.received(sent, other.link);
  };
  one.write("k:expired", 1000, { ttlStamp: 5000 });
  wait(22);
  expect(requests).toEqual([
    [2, 0],
    [4, 0],
    [6, 1 << bucketOf("k:expired")],
    [21, 0],
  ]);
});

test("the protocol's own infos are no recent writes", () => {
  const { one, wait } = setUp();
  wait(40);
  one.write(rollCallKey, 1000);
  vi.mocked(one.link.sendInAdvance).mockClear();
  one.audits.memberFailed();
  expect(wait(3) ?? one.link.sendInAdvance).not.toHaveBeenCalled();
});

test("a stripped value is not published to a neighbour that still has its data", () => {
  const { one, other, wait } = setUp();
  for (const side of [one, other]) side.write("k:expired", 100 * second, { ttlStamp: 101 * second });
  one.rig.timers.every(second, () => one.rig.replica.expire());
  wait(40);
  expect([one, other].map(({ rig }) => rig.replica.stored("k:expired")!.isEmpty)).toEqual([true, false]);
  expect([one.rig.published(), other.rig.published()]).toEqual([[], []]);
});
