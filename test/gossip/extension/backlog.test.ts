import { expect, test } from "vitest";
import { DeltaBacklog } from "../../../src/gossip/extension/backlog.ts";
import { info, infosOf, madeAt, makeStore } from "../support.ts";

function setUp(cost = 10) {
  const { store, records } = makeStore();
  const backlog = new DeltaBacklog(store, records.infos, () => cost);
  let time = 0;
  const write = (key: string, value = "v", nodeId = 2) => {
    store.combineList([info({ key, nodeId, value: madeAt(key, value, ++time), originStamp: time })], 2);
    backlog.add(store.deltaOf([store.keyTable.find(key)!.index]));
  };
  const take = (room = 10) =>
    infosOf(backlog.take(room, false), records)
      .map(({ key, originStamp }) => `${key}${originStamp}`)
      .join();
  return { store, records, backlog, write, take };
}

test("each origin's infos leave in stamp order, and origins take turns", () => {
  const { backlog, write, take } = setUp();
  for (const key of "cba") write(key);
  write("x", "v", 3);
  expect([take(9), take(), take(), take(), take(), backlog.isEmpty]).toEqual(["", "c1", "x4", "b2", "a3", true]);
});

test("a key that keeps changing has its turn, and skips the versions in between", () => {
  const { backlog, write, take } = setUp();
  for (const key of "ab") write(key);
  backlog.mark();
  take();
  for (const key of "bb") write(key);
  expect([backlog.hasMarked, take(), backlog.hasMarked, take()]).toEqual([true, "b2", false, "b4"]);
});

test("what the peer has got elsewhere, or what has been removed, is dropped", () => {
  const { backlog, write, take } = setUp();
  for (const key of "abcd") write(key);
  take();
  backlog.cover(2, 2);
  write("c", "");
  expect([take(), take()]).toEqual(["d4", "c5"]);
});

test("a delta, which is in key order, also leaves in stamp order", () => {
  const { store, backlog, write, take } = setUp();
  for (const key of "bca") write(key);
  backlog.clear();
  backlog.add(store.deltaOf(store.held().map(({ keyIndex }) => keyIndex)));
  expect([take(), take(), take()]).toEqual(["b1", "c2", "a3"]);
});

test("a part has each key once, in key order, and may overflow by one info if allowed", () => {
  const { backlog, write, take } = setUp();
  for (const key of "cb") write(key);
  take(0);
  for (const key of "badef") write(key);
  expect([take(40), backlog.take(11, true).length, take()]).toEqual(["a4,b3,c1", 2, "f7"]);
});

test("a marked key stays marked when it is replaced, and an evicted one is dropped", () => {
  const { store, backlog, write, take } = setUp();
  for (const key of "ab") write(key);
  backlog.mark();
  write("a");
  store.evict([store.get("b")!]);
  expect([take(0), backlog.hasMarked, take(), backlog.hasMarked]).toEqual(["", true, "a3", false]);
});

test("an origin with over 8 KiB waiting lets others go first", () => {
  const { write, take } = setUp(4096);
  for (const key of "abc") write(key);
  for (const key of "xy") write(key, "v", 3);
  expect([take(4096), take(4096), take(4096)]).toEqual(["x4", "y5", "a1"]);
  write("z", "v", 3);
  expect(take(4096)).toBe("b2");
});

test("only an info that does not fit is split, and it holds up only its own origin", () => {
  const { backlog, write, take } = setUp();
  const fragment = (room: number) => {
    const taken = backlog.takeFragment(room);
    return taken && [Buffer.from(taken.info.value.bytes.subarray(-2)).toString(), taken.isLast];
  };
  write("a", "123456");
  write("b");
  write("x", "v", 3);
  // The value has a header of 5 bytes.
  expect([fragment(10), fragment(7), take(30)]).toEqual([null, ["12", false], "x3"]);
  expect([fragment(2), fragment(2), take(30)]).toEqual([["34", false], ["56", true], "b2"]);
});

test("a write that joins a round under way is not lost with it, and sent versions are freed", () => {
  const { records, write, take } = setUp();
  for (const key of "abc") write(key);
  take();
  write("a");
  expect([take(), take(), take(), take()]).toEqual(["b2", "c3", "a4", ""]);
  expect(records.infos.size).toBe(3);
});

test("a value that is stripped while it waits leaves as a tombstone, in its turn", () => {
  const { store, records, backlog, write, take } = setUp();
  for (const key of "ab") write(key);
  store.strip(store.get("a")!);
  expect(infosOf(backlog.take(10, false), records).map(({ key, isEmpty }) => [key, isEmpty])).toEqual([["a", true]]);
  expect(take()).toBe("b2");
  backlog.clear();
  expect(records.infos.size).toBe(2);
});
