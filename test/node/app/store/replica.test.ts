import { beforeEach, expect, onTestFinished, test, vi } from "vitest";
import { never } from "../../../../src/gossip/stamp.ts";
import { valueData } from "../../../../src/gossip/wire/checksum.ts";
import { rollCallKey } from "../../../../src/node/app/keys.ts";
import { limits } from "../../../../src/node/app/limits.ts";
import { expiryOf } from "../../../../src/node/app/store/expiries.ts";
import { provenanceKey } from "../../../../src/node/app/store/provenance.ts";
import { isRetained, isShared } from "../../../../src/node/app/store/retention.ts";
import { info, madeAt, second } from "../../../gossip/support.ts";
import { empty, Rig, text } from "../rig.ts";

let rig: Rig;

beforeEach(() => {
  rig = new Rig();
});

test("a write beats the version that it replaces, even one from a fast clock", () => {
  rig.receive("k", text("old"), { time: 9000 * second });
  rig.replica.write("k", text("new"), 0);
  expect(rig.published()).toEqual(["k"]);
});

test("early writes are readable, and are published on release unless a later one has come", () => {
  rig = new Rig(1, { isHolding: true });
  for (const key of ["a", "b"]) rig.replica.write(key, text("own"), 0);
  rig.receive("b", text("later"), { time: rig.now + second });
  expect([rig.replica.live("a") !== undefined, rig.published()]).toEqual([true, []]);
  rig.replica.release(() => {});
  expect(rig.published()).toEqual(["a"]);
});

test("a republished version keeps its expiry and its first origin", () => {
  rig.replica.republish(rig.receive("k", text("v"), { time: 50, ttlStamp: 200 * second }));
  const copy = rig.replica.stored("k")!;
  expect([copy.nodeId, copy.value.time, copy.ttlStamp]).toEqual([1, 52, 200 * second]);
  expect(rig.replica.originalOf(copy)).toMatchObject({ nodeId: 2, originStamp: 51 });
});

test.each(["republish", "retract"] as const)("%s leaves a later version alone", (method) => {
  const old = rig.receive("k", text("old"));
  rig.receive("k", text("new"));
  rig.replica[method](old);
  expect(rig.published()).toEqual([]);
});

test("the digest depends only on the versions that are left", () => {
  const [one, other] = [new Rig(), new Rig()];
  for (const key of ["kept", "evicted", "removed"]) one.receive(key, text("old"), { time: 1 });
  for (const side of [one, other]) side.receive("kept", text("new"), { time: 500 });
  one.replica.remove("removed");
  one.wait(0);
  expect(one.replica.digest.sums).not.toEqual(other.replica.digest.sums);
  one.replica.evict([one.replica.stored("evicted")!]);
  expect([one.replica.digest.size, one.replica.digest.sums]).toEqual([2, other.replica.digest.sums]);
});

test.each([
  [5, true],
  [11, false],
])("a ttl of 10 s, hidden by a fast clock that is set back after %i s: live is %s", (seconds, isLive) => {
  rig.receive("k", text("v"), { ttlStamp: rig.now + 10 * second });
  rig.clockOffset = 60;
  expect(rig.replica.live("k")).toBeUndefined();
  rig.wait(seconds);
  rig.clockOffset = -60;
  rig.replica.expiries.clockStepped();
  expect(rig.replica.live("k") !== undefined).toBe(isLive);
  expect(rig.replica.expiries.takeOverdue()).toHaveLength(isLive ? 0 : 1);
});

test("a value that replaces one from a fast clock lives its ttl, and any other does not outlive it", () => {
  rig.receive("ahead", text("old"), { time: 9000 * second });
  for (const key of ["ahead", "plain"]) rig.replica.write(key, text("v"), 10 * second);
  rig.wait(9);
  expect(rig.replica.live("ahead")).toBeDefined();
  rig.clockOffset = -60;
  rig.wait(2);
  expect(rig.replica.live("plain")).toBeUndefined();
});

test("a key cannot grow beyond the cluster's capacity", () => {
  rig.replica.write("k", text("v"), 0);
  expect(() => rig.replica.checkRoom("k", { length: 48 * 2 ** 20 } as Uint8Array)).toThrow("no room");
});

test.each([
  [1, 12],
  [60, 60],
  [9000, 3600],
  [0, 3600],
])("the tombstone of a value with a ttl of %i s lasts %i s", (ttl, seconds) => {
  const { replica } = new Rig();
  replica.write("k", text("v"), ttl * second);
  replica.remove("k");
  expect(Number(replica.stored("k")!.ttlStamp) / second - 100).toBeCloseTo(seconds);
});

test("nodes that replace the same future version with the same value choose different times", () => {
  const times = [1, 3].map((id) => {
    const { platform, replica } = new Rig(id);
    Object.assign(platform, { tieBreaker: 0 });
    replica.write("k", text("v"), 0, 9000 * second);
    return Math.floor((Number(replica.stored("k")!.value.time) - 9000 * second) / 128);
  });
  expect(times).toEqual([2, 4]);
});

test("only a live value of the application gets a provenance, which a later write does not inherit", () => {
  const values = { k: text("v"), gone: empty, [rollCallKey]: text("v") };
  for (const [key, data] of Object.entries(values)) rig.replica.republish(rig.receive(key, data));
  expect(rig.published("gossip-origin")).toEqual([provenanceKey("k")]);
  expect(rig.replica.originalOf(rig.receive("k", text("new"), { nodeId: 3 })).nodeId).toBe(3);
});

function limitTo(lower: object): void {
  const before = { ...limits };
  Object.assign(limits, lower);
  onTestFinished(() => void Object.assign(limits, before));
}

test.each([true, false])("at the limit of keys, only existing ones can be written (holding: %s)", (isHolding) => {
  limitTo({ keys: 2 });
  rig = new Rig(1, { isHolding });
  const check = (key: string) => () => rig.replica.checkRoom(key, text("a longer value"));
  rig.receive("expired", text("v"), { ttlStamp: 2 });
  for (const key of ["a", "a", "removed", rollCallKey]) rig.replica.write(key, text("v"), 0);
  rig.replica.remove("removed");
  expect(check("b")).not.toThrow();
  rig.replica.write("b", text("v"), 0);
  expect(check("a")).not.toThrow();
  expect(check("c")).toThrow("at most 2 keys");
});

test("at the limit of bytes, a value can still be renewed", () => {
  limitTo({ totalBytes: 1000 });
  const { replica } = new Rig(1, { isHolding: true });
  const check = (key: string, size: number) => () => replica.checkRoom(key, new Uint8Array(size));
  // It counts with 3 bytes for each character of its key, a header of 5, and 80 more.
  replica.write("ab", new Uint8Array(809), 0);
  expect(check("c", 100)).not.toThrow();
  expect(check("c", 101)).toThrow("at most 1000 bytes");
  expect(check("ab", 809)).not.toThrow();
});

test("an expiry is odd exactly if the value's time lies over 50 ms ahead", () => {
  expect([10, 11].map((ttl) => expiryOf(0, 50e6, ttl))).toEqual([10, 10]);
  expect([10, 11].map((ttl) => expiryOf(0, 51e6, ttl))).toEqual([9, 11]);
  expect(expiryOf(0, 0, 0)).toBe(never);
});

test.each([
  [2, false],
  [128, true],
])("after a clock step back, a version %i ns later starts the ttl again: %s", (lead, isLive) => {
  const [time, ttlStamp] = [rig.now, rig.now + 10 * second];
  rig.receive("k", text("v"), { time, ttlStamp });
  rig.clockOffset = -60;
  rig.receive("k", text("v"), { time: time + lead, ttlStamp });
  const overdue = [9, 0.998, 0].map((seconds) => rig.wait(seconds) ?? rig.replica.expiries.takeOverdue().length);
  expect([rig.replica.live("k") !== undefined, overdue]).toEqual([isLive, [0, Number(!isLive), 0]]);
});

test("a value that expires by the wall clock needs no retraction", () => {
  rig.receive("k", text("v"), { ttlStamp: rig.now + second });
  rig.clockOffset = -0.04;
  rig.replica.expiries.clockStepped();
  expect(rig.wait(1) ?? rig.replica.expiries.takeOverdue()).toEqual([]);
});

test.each([
  ["k", "\x06text", never, true, true],
  ["k", "", 5, true, true],
  ["k", "", never, false, false],
  ["store:1", "\x08", 5, false, false],
  ["node:1", "\x06", 5, false, false],
  ["sentinel", "", 5, false, true],
  ["gossip-suspect:1", "", 5, true, true],
  ["gossip-member:1", "\x061 a:1 1", 5, false, true],
  ["gossip-member:1", "\x061 a:1", 5, false, false],
])("%s with %j until %d is shared: %s, and retained: %s", (key, data, ttlStamp, shared, retained) => {
  const { record } = info({ key, value: madeAt(key, data, 1), ttlStamp });
  expect([isShared(record), isRetained(record)]).toEqual([shared, retained]);
});

test.each([
  [10, 20],
  [30, 30],
])("of an advance copy from %i and a stored version from 20, that from %i is known", (time, known) => {
  rig.receive("k", text("v"), { time: 20 });
  rig.replica.ahead.set("k", info({ key: "k", value: madeAt("k", "v", time) }));
  expect(rig.replica.known("k")!.value.time).toBe(known);
});

test("a store with twice the limit of keys still adopts, without a provenance", () => {
  limitTo({ keys: 1 });
  rig.receive("other", text("v"));
  rig.replica.republish(rig.receive("k", text("v")));
  expect(rig.published()).toEqual(["k"]);
});

test("a value that arrives under a fast clock shows again when the clock is corrected", () => {
  rig.clockOffset = 60;
  rig.receive("k", text("v"), { ttlStamp: rig.now + 10 * second });
  rig.clockOffset = 0;
  expect(rig.wait(9) ?? rig.replica.live("k")).toBeDefined();
});

test("before it has entered, a node reads the later of its own write and a peer's", () => {
  rig = new Rig(1, { isHolding: true });
  for (const key of ["a", "b"]) rig.replica.write(key, text("own"), 0);
  rig.receive("a", text("earlier"), { time: 1 });
  rig.receive("b", text("later"), { time: rig.now + second });
  expect(["a", "b"].map((key) => valueData(rig.replica.live(key)!.value.bytes))).toEqual([text("own"), text("later")]);
});

test("an early write does not come back when its tombstone is discarded", () => {
  const { replica } = new Rig(1, { isHolding: true });
  replica.write("k", text("v"), 0);
  replica.release(() => {});
  replica.remove("k");
  replica.evict([replica.stored("k")!]);
  expect(replica.live("k")).toBeUndefined();
});

test("replaced versions use up no capacity", () => {
  limitTo({ totalBytes: 1000 });
  const { replica } = new Rig();
  for (const _ of [1, 2, 3]) replica.write("k", new Uint8Array(400), 0);
  expect(() => replica.checkRoom("other", new Uint8Array(500))).not.toThrow();
  expect(() => replica.checkRoom("other", new Uint8Array(600))).toThrow("at most 1000 bytes");
});

test("a simulation hears of the application's writes only", () => {
  const keys: string[] = [];
  rig.platform.wrote = (key) => keys.push(key);
  for (const key of ["k", rollCallKey]) rig.replica.write(key, text("v"), 0);
  expect(keys).toEqual(["k"]);
});

test("a value whose time does not show its ttl survives a reader's fast clock", () => {
  rig.clockOffset = 60;
  rig.receive("k", text("v"), { time: 9000 * second, ttlStamp: rig.now + 10 * second - 1 });
  rig.clockOffset = 0;
  expect(rig.wait(9) ?? rig.replica.live("k")).toBeDefined();
});

test("a step of the clock retracts no value that has expired or been removed", () => {
  for (const key of ["expired", "removed"]) rig.receive(key, text("v"), { ttlStamp: rig.now + second });
  rig.replica.remove("removed");
  rig.wait(2);
  rig.replica.expiries.clockStepped();
  expect(rig.replica.expiries.takeOverdue()).toEqual([]);
});

test("only the first read of a prefix scans the store, and later ones see every change at once", () => {
  rig = new Rig(1, { isHolding: true });
  const { replica } = rig;
  expect(replica.keys("k:")).toEqual([]);
  const scans = vi.spyOn(rig.platform.gossip.store, "held");
  for (const key of ["k:c", "k:b", "l"]) rig.receive(key, text("v"));
  for (const key of ["k:b", "k:a", "k"]) replica.write(key, text("v"), 0);
  expect(replica.keys("k:")).toEqual(["k:a", "k:b", "k:c"]);
  replica.release(() => {});
  replica.evict([replica.stored("k:b")!]);
  replica.write("k:d", text("v"), 0);
  expect([replica.keys("k:"), scans.mock.calls]).toEqual([["k:a", "k:c", "k:d"], []]);
  replica.freeze();
  expect(replica.keys("k:")).toEqual(["k:a", "k:c", "k:d"]);
});
