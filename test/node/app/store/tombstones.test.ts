import { expect, test, vi } from "vitest";
import { memberKey, rollCallKey } from "../../../../src/node/app/keys.ts";
import { encodeCheckpoint, keyHash, parseCheckpoint } from "../../../../src/node/app/store/checkpoint.ts";
import { KeyStates } from "../../../../src/node/app/store/key-state.ts";
import { Lifespans } from "../../../../src/node/app/store/lifespans.ts";
import { provenanceKey } from "../../../../src/node/app/store/provenance.ts";
import { ReplacedValues, Tombstones } from "../../../../src/node/app/store/tombstones.ts";
import { dataOf } from "../../../../src/node/app/values.ts";
import { second } from "../../../gossip/support.ts";
import { withShortRetention } from "../older-records.ts";
import { empty, Rig, text, unixTimeAt } from "../rig.ts";

const hours = 3600;

/** Most rules are the same for any retention, and count in hours here. */
function setUp({ keepsDay = false, rig = new Rig().withMembers({ 2: 1, 3: 1 }) } = {}) {
  if (!keepsDay) withShortRetention();
  const tombstones = new Tombstones(rig, new Lifespans(rig));
  rig.onArrival = (arrived) => tombstones.arrived(arrived);
  return rig;
}

/** By default it covers nothing, and lists no key. */
const checkpointOf = (fields: object = {}) =>
  encodeCheckpoint({ from: 0, covered: new Map(), lifespans: [], keys: new Set(), ...fields });

/** The fields of a checkpoint that has seen an origin's stamps up to that one. */
const covering = (origin: number, to: number, life: number | null = null) => ({
  covered: new Map([[origin, to]]),
  lifespans: [{ origin, from: 0, to, life }],
});

test("removed and expired values make way for a checkpoint when the oldest has been dead for 50 hours", () => {
  const rig = setUp({ keepsDay: true });
  rig.receive("k:live", text("v"));
  rig.receive("k:expired", text("v"), { ttlStamp: rig.now + second });
  rig.replica.remove("k:removed");
  rig.wait(49.9 * hours);
  expect(rig.replica.keys("k:")).toHaveLength(3);
  rig.wait(0.5 * hours);
  expect([rig.replica.keys("k:"), rig.published("gossip-checkpoint").length]).toEqual([["k:live"], 1]);
});

test("a former member's record goes after two hours, and takes no removal of the last day with it", () => {
  const rig = setUp({ keepsDay: true });
  rig.replica.remove("k");
  rig.wait(22 * hours);
  rig.receive(memberKey(9), empty, { ttlStamp: rig.now });
  rig.wait(2.5 * hours);
  expect([rig.replica.keys("k"), rig.replica.keys("gossip-member")]).toEqual([["k"], []]);
});

// Each tombstone takes 1 % of the budget.
test.each([
  [3.75, 25],
  [8, 12],
  [30, 3],
  [90, 1],
])("at %d %% of the budget an hour, each tombstone stays for %i hours", (perHour, least) => {
  const rig = setUp({ keepsDay: true });
  const data = dataOf("", new Uint8Array(83_700));
  for (let index = 0; index < 300; index++) {
    rig.receive(`k${index}`, data, { nodeId: 2 + (index % 2), ttlStamp: 2 });
    rig.wait(hours / perHour);
    const keys = rig.replica.keys("k");
    expect(keys).toContain(`k${Math.max(0, index + 2 - Math.floor(least * perHour))}`);
    expect(keys.length).toBeLessThanOrEqual(100 + Math.ceil(perHour / 6));
  }
});

test.each([
  [[], ["k"]],
  [[2], ["k"]],
  [[2, 3], []],
])("a value that arrives expired goes early only if most others agree: %j", (agreeing, left) => {
  const rig = setUp();
  rig.clockOffset = 48 * hours;
  rig.receive("k", text("v"), { ttlStamp: rig.now + 24 * hours * second });
  for (const nodeId of agreeing) rig.receive(`at${nodeId}`, text("v"), { nodeId, time: 48 * hours * second });
  rig.wait(3 * hours);
  expect(rig.replica.keys("k")).toEqual(left);
});

test.each([
  ["covers it", {}, false],
  ["lists it", { keys: new Set([keyHash("k")]) }, true],
  ["is older", { covered: new Map([[2, 49]]) }, true],
  ["is of a younger cluster", { from: 51 }, true],
  ["saw less of its process", { lifespans: [{ origin: 2, from: 0, to: 49, life: 50 }] }, true],
  ["saw another process", { lifespans: [{ origin: 2, from: 0, to: 50, life: 9 }] }, true],
])("a value meets a checkpoint that %s, in either order", (_, change, survives) => {
  const data = checkpointOf({ ...covering(2, 50, 50), ...change });
  const steps = [
    (rig: Rig) => rig.receive("k", text("v"), { originStamp: 50 }),
    (rig: Rig) => rig.receive("gossip-checkpoint:3:1", data, { nodeId: 3 }),
  ];
  for (const order of [steps, steps.toReversed()]) {
    const rig = setUp();
    for (const step of order) step(rig);
    expect(rig.replica.live("k") !== undefined).toBe(survives);
  }
});

const ownCheckpoint = (rig: Rig) =>
  parseCheckpoint(rig.replica.stored(`gossip-checkpoint:1:${unixTimeAt(100)}`)!.value.bytes)!;

test("a checkpoint keeps tombstones under an hour old, and leaves the last half hour uncovered", () => {
  const rig = setUp();
  rig.replica.remove("k:old");
  rig.wait(7000);
  rig.receive("k:young", empty, { ttlStamp: rig.now });
  rig.receive("k:live", text("v"), { nodeId: 3, originStamp: 50 });
  rig.wait(801);
  const { covered } = ownCheckpoint(rig);
  expect(rig.replica.keys("k:")).toEqual(["k:live", "k:young"]);
  expect([covered.get(2), covered.get(3)]).toEqual([(100 + 7800 - 1800) * second, 50]);
});

test.each([
  ["the first member", 1, false, 50, []],
  ["another member", 4, false, 125, []],
  ["a node that has not entered", 1, true, 225, ["k"]],
])("how long %s keeps a tombstone", (_, id, isHolding, wait, left) => {
  const rig = setUp({ keepsDay: true, rig: new Rig(id, { isHolding }).withMembers({ 2: 1 }) });
  rig.receive("k", empty, { ttlStamp: rig.now + hours * second });
  expect([wait * hours, 600].map((seconds) => rig.wait(seconds) ?? rig.replica.keys("k"))).toEqual([["k"], left]);
});

test.each([
  [23, ["k"]],
  [25, []],
])("with a lifespan %i s before it, a review leaves %j", (seconds, left) => {
  const rig = setUp();
  rig.replica.remove("k");
  rig.wait(7800 - seconds);
  rig.receive("gossip-lifespan:2:1:1", empty);
  expect(rig.wait(60) ?? rig.replica.keys("k")).toEqual(left);
});

test("beyond 8 MiB, expired values go at once", () => {
  const rig = setUp();
  const data = dataOf("", new Uint8Array(2 ** 20));
  const counts = [1, 2, 3, 4, 5, 6, 7, 8].map((at) => {
    rig.receive(`k${at}`, data, { nodeId: 2 + (at % 2), ttlStamp: 2 });
    return rig.replica.keys("k").length;
  });
  expect(counts).toEqual([1, 2, 3, 4, 5, 6, 7, 0]);
});

test("expired records stay while they are in use", () => {
  const rig = setUp();
  const ttlStamp = rig.now + second;
  for (const id of [2, 9]) rig.receiveRecord(id, {}, { ttlStamp });
  for (const key of ["sentinel", rollCallKey]) rig.receive(key, empty, { ttlStamp });
  for (const key of ["kept", "replaced"]) rig.replica.republish(rig.receive(key, text("v")));
  rig.receive("replaced", text("new"));
  rig.wait(3 * hours);
  expect(
    ["gossip-member", "gossip-origin", "sentinel", rollCallKey].flatMap((prefix) => rig.replica.keys(prefix)),
  ).toEqual([memberKey(2), provenanceKey("kept"), "sentinel", rollCallKey]);
});

test("a checkpoint includes and retracts earlier ones, keeping the latest 5,000 former origins", () => {
  const rig = setUp();
  const covered = new Map(Array.from({ length: 5001 }, (_, at) => [10 + at, 10 + at]));
  const lifespans = [{ origin: 20, from: 0, to: 70, life: null }];
  rig.receive("gossip-checkpoint:2:1", checkpointOf({ covered, lifespans }));
  rig.replica.remove("k");
  rig.wait(7801);
  const own = ownCheckpoint(rig);
  expect([10, 11, 20, 5010].map((id) => own.covered.get(id))).toEqual([undefined, 11, 70, 5010]);
  expect([own.lifespans, rig.replica.live("gossip-checkpoint:2:1")]).toEqual([lifespans, undefined]);
});

test.each([
  [2, 50, false],
  [0, 50, false],
  [3, 50, true],
  [2, 51, true],
])("under a lifespan of origin %i from %i, node 2's stamp 50 survives: %s", (origin, from, survives) => {
  const rig = setUp();
  const lifespans = [
    { origin, from, to: 60, life: null },
    { origin: 9, from: 0, to: 60, life: 0 },
  ];
  const covered = new Map([[2, 60]]);
  rig.receive("gossip-checkpoint:3:1", checkpointOf({ from: 50, lifespans, covered }), { nodeId: 3 });
  rig.receive("gossip-checkpoint:3:2", checkpointOf({ from: 50, lifespans }), { nodeId: 3 });
  rig.receive("k", text("v"), { originStamp: 50 });
  rig.receive("foreign", Uint8Array.of(8), { originStamp: 55 });
  expect(["k", "foreign"].map((key) => rig.replica.live(key) !== undefined)).toEqual([survives, true]);
});

test("the store is reviewed early once for each 4 MiB of expiring values, not for each value", () => {
  const rig = setUp();
  const reviews = vi.spyOn(rig.replica, "evict");
  const large = dataOf("", new Uint8Array(2 ** 20));
  const counts = [large, large, large, large, text("v")].map((data) => {
    rig.receive("k", data, { ttlStamp: rig.now + second });
    return reviews.mock.calls.length;
  });
  expect(counts).toEqual([0, 0, 0, 1, 1]);
});

test("under a fast clock, a value is kept for its ttl from its arrival, however old the node is", () => {
  const rig = setUp();
  rig.wait(10 * hours);
  rig.clockOffset = 48 * hours;
  rig.receive("k", text("v"), { ttlStamp: rig.now + 4 * hours * second });
  expect([3.9, 0.4].map((span) => rig.wait(span * hours) ?? rig.replica.keys("k"))).toEqual([["k"], []]);
});

test.each([
  ["lifespans", "gossip-lifespan:2:1:1", 16],
  ["values", "other", 13],
])("with %s (%s) just before each review, a tombstone goes in review %i", (_, key, review) => {
  const rig = setUp();
  rig.replica.remove("k");
  const counts = Array.from({ length: 20 }, () => {
    rig.wait(599);
    rig.receive(key, text("v"));
    return rig.wait(1) ?? rig.replica.keys("k").length;
  });
  expect(counts.indexOf(0) + 1).toBe(review);
});

test("a checkpoint removes no member's record, and no value once it is retracted", () => {
  const rig = setUp();
  rig.receive("gossip-checkpoint:2:1", checkpointOf(covering(9, 60)));
  rig.receiveRecord(9, {}, { originStamp: 40 });
  rig.receive("gossip-checkpoint:2:1", empty);
  rig.receive("k", text("v"), { nodeId: 9, originStamp: 50 });
  expect(rig.published()).toEqual([]);
});

test("a checkpoint tells the life 0 from a lifespan of any life", () => {
  const lifespans = [0, null].map((life) => ({ origin: 2, from: 0, to: 60, life }));
  const { value } = new Rig().receive("k", checkpointOf({ lifespans }));
  expect(parseCheckpoint(value.bytes)!.lifespans).toEqual(lifespans);
});

test("a checkpoint spares each of the keys that it lists", () => {
  const rig = setUp();
  const keys = ["a", "b", "c", "d"];
  for (const key of keys) rig.receive(key, text("v"), { originStamp: 50 });
  const data = checkpointOf({ ...covering(2, 60), keys: new Set(keys.slice(1).map(keyHash)) });
  rig.receive("gossip-checkpoint:3:1", data, { nodeId: 3 });
  expect(keys.filter((key) => rig.replica.live(key))).toEqual(["b", "c", "d"]);
});

test("a checkpoint of an unknown version is ignored", () => {
  const data = checkpointOf();
  expect(parseCheckpoint(new Rig().receive("k", data.with(0, data[0]! + 1)).value.bytes)).toBeNull();
});

test("a node with a slow clock writes above what a checkpoint covers of its id", () => {
  const rig = setUp();
  rig.receive("gossip-checkpoint:2:1", checkpointOf(covering(1, 900 * second)));
  rig.replica.write("k", text("v"), 0);
  expect(rig.wait(1) ?? rig.replica.live("k")).toBeDefined();
});

test("the two hours count from a value's expiry, not from its arrival", () => {
  const rig = setUp();
  rig.receive("k", text("v"), { ttlStamp: rig.now + 3 * hours * second });
  expect([4.9, 0.4].map((span) => rig.wait(span * hours) ?? rig.replica.keys("k"))).toEqual([["k"], []]);
});

test("a node's second checkpoint replaces its first, and is not retracted with it", () => {
  const rig = setUp();
  for (const key of ["k1", "k2"]) {
    rig.replica.remove(key);
    rig.wait(7801);
  }
  expect(rig.replica.keys("k")).toEqual([]);
  expect(ownCheckpoint(rig).covered.get(1)).toBeGreaterThanOrEqual((100 + 7801) * second);
});

test.each([2, 3])("a fast clock that only node %i shares discards no value whose ttl is unknown", (nodeId) => {
  const rig = setUp();
  rig.clockOffset = 48 * hours;
  rig.receive("k", text("v"), { nodeId, time: 48 * hours * second, ttlStamp: 24 * hours * second });
  expect(rig.wait(3 * hours) ?? rig.replica.keys("k")).toEqual(["k"]);
});

test("a former member's record counts as a thousandth of the budget, and a member's as nothing", () => {
  const rig = setUp();
  const [tombstones, reviews] = [new Tombstones(rig, new Lifespans(rig)), vi.spyOn(rig.replica, "evict")];
  const reviewsAfter = (count: number, id: number) => {
    const goodbye = rig.receive(memberKey(id), empty, { ttlStamp: rig.now });
    for (let times = 0; times < count; times++) tombstones.arrived(goodbye);
    return rig.wait(0) ?? reviews.mock.calls.length;
  };
  expect([reviewsAfter(501, 2), reviewsAfter(499, 9), reviewsAfter(2, 9)]).toEqual([0, 0, 1]);
});

/** Each write is an origin, a stamp, and whether it is a tombstone. */
function after(...writes) {
  const values = new ReplacedValues(new KeyStates());
  for (const [nodeId, originStamp, isEmpty = false] of writes) values.arrived("k", { nodeId, originStamp }, isEmpty);
  return values;
}

test("only a value that another origin replaces is remembered", () => {
  expect(after([1, 10], [2, 20, true]).has("k")).toBe(true);
  expect(after([1, 10], [1, 20, true]).has("k")).toBe(false);
  expect(after([1, 10], [1, 15, true], [2, 20]).has("k")).toBe(false);
});

test("a key is remembered until the last value of each origin is covered", () => {
  const values = after([1, 10], [2, 20], [1, 30], [3, 40, true]);
  const isKeptAfter = (origin: number, stamp: number) => {
    values.prune(({ key, nodeId, originStamp }) => key === "k" && nodeId === origin && originStamp <= stamp);
    return values.has("k");
  };
  expect([isKeptAfter(3, 40), isKeptAfter(1, 29), isKeptAfter(2, 20)]).toEqual([true, true, true]);
  expect(isKeptAfter(1, 30)).toBe(false);
});

test("a forgotten key has no value left to replace", () => {
  const values = after([1, 10], [2, 20]);
  values.forget("k");
  values.arrived("k", { nodeId: 3, originStamp: 30 }, false);
  expect(values.has("k")).toBe(false);
});
