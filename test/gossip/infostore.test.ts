import { describe, expect, test, vi } from "vitest";
import type { Info } from "../../src/gossip/info.ts";
import { Key, nodeIdOfKey, storeIdOfKey } from "../../src/gossip/keys.ts";
import { NodeSet } from "../../src/gossip/peers/node-set.ts";
import { never, type Stamp, unset } from "../../src/gossip/stamp.ts";
import { MonotonicClock } from "../../src/gossip/store/clock.ts";
import type { KeyPattern } from "../../src/gossip/store/key-matcher.ts";
import { KeyTable } from "../../src/gossip/store/key-table.ts";
import { InfoTable } from "../../src/gossip/store/records/info-table.ts";
import { IntList } from "../../src/gossip/store/records/int-list.ts";
import type { StampMapId } from "../../src/gossip/store/records/stamp-maps.ts";
import type { StampEntries } from "../../src/gossip/wire/message-stamps.ts";
import { Random } from "../../src/kernel/random.ts";
import fc, { cases } from "../property.ts";
import { info, infosOf, madeAt, makeStore, promptCallbacks, second } from "./support.ts";

const knownInFull = (origins: number[]): StampEntries => origins.map((id) => [id, Number.MAX_SAFE_INTEGER]);
const nothing = new Uint8Array();
const keys = (infos: readonly Info[]) => infos.map(({ key }) => key);

/** The store of node 1, to which these infos were added in turn. */
function storeWith(...infos: Parameters<typeof info>[0][]) {
  const made = makeStore();
  for (const fields of infos) made.store.add(info(fields));
  return made;
}

describe("clock", () => {
  test("C1: each call returns a greater value, the wall clock's time if possible", () => {
    let wall = 10;
    const clock = new MonotonicClock({ wallTime: () => wall });
    expect([clock.now(), clock.now()]).toEqual([10, 11]);
    wall = 5;
    expect(clock.now()).toBe(12);
    wall = 13;
    expect(clock.now()).toBe(13);
  });

  test("C2: it continues from the time it was set to, and never goes back", () => {
    const clock = new MonotonicClock({ wallTime: () => 10 });
    clock.ratchet(100);
    expect([clock.last, clock.now()]).toEqual([100, 101]);
    clock.ratchet(50);
    expect(clock.now()).toBe(102);
  });

  test("C3: creating, stamping, finding and iterating take one tick each", () => {
    const { store, clock, deltaFor } = makeStore();
    const ticks = (action: () => void) => {
      const before = clock.last;
      action();
      return Number(clock.last) - Number(before);
    };
    clock.now();
    expect(ticks(() => store.newInfo("a", nothing, 0))).toBe(1);
    const made = store.newInfo("a", nothing, 0);
    expect(ticks(() => store.add(made))).toBe(1);
    expect(ticks(() => store.get("a"))).toBe(1);
    expect(ticks(() => store.get("b"))).toBe(0);
    expect(ticks(() => deltaFor([]))).toBe(1);
    expect(ticks(() => deltaFor([], true))).toBe(2);
    expect(ticks(() => store.combineList([info({ key: "c", nodeId: 2 })], 2))).toBe(0);
  });
});

describe("S1, S2: new infos", () => {
  test("a node without an id cannot create any", () => {
    expect(() => makeStore({ nodeId: 0 }).store.newInfo("a", nothing, 0)).toThrow("S1");
  });

  test("D.1 1: a ttl of 0 means no expiry", () => {
    expect(makeStore().store.newInfo("a", nothing, 0).ttlStamp).toBe(never);
  });

  test("stamps and origin", () => {
    const { store } = makeStore({ nodeId: 7 });
    const { ttlStamp, value, nodeId, hops, peerId, originStamp } = store.newInfo("a", nothing, 50);
    expect([value.time, ttlStamp, nodeId, hops, peerId, originStamp]).toEqual([1000, 1050, 7, 0, 0, unset]);
  });

  test("D.1 2: origin stamps strictly increase, and each is later than the time of its value", () => {
    const { store } = makeStore();
    const [a, b] = [store.newInfo("a", nothing, second), store.newInfo("b", nothing, second)];
    store.add(a);
    store.add(b);
    const [storedA, storedB] = [store.get("a")!, store.get("b")!];
    expect(storedB.originStamp).toBeGreaterThan(storedA.originStamp);
    expect(storedA.originStamp).toBeGreaterThan(storedA.value.time);
  });

  test("D.1 14: an info has expired exactly at its ttl stamp", () => {
    const made = info({ key: "a", ttlStamp: 1001 });
    expect([made.isExpired(1000), made.isExpired(1001), made.isExpired(1002)]).toEqual([false, true, true]);
  });

  test("D.1 14: an info is fresh for any earlier stamp, and without a stamp", () => {
    const { deltaFor } = storeWith({ key: "a", nodeId: 2, originStamp: 100 });
    const freshFor = (stamp: number) => deltaFor([[2, stamp]]).length === 1;
    expect([freshFor(99), freshFor(100), freshFor(101)]).toEqual([true, false, false]);
    expect(deltaFor([])).toHaveLength(1);
  });
});

describe("S3: look-up", () => {
  test("D.1 3: an added info is found, and its stamp is the high-water stamp", () => {
    const { store } = makeStore();
    expect(store.add(store.newInfo("a", nothing, second))).toBe(true);
    expect(store.size).toBe(1);
    expect(store.highWater.get(1)).toBe(store.get("a")!.originStamp);
    expect(store.get("b")).toBeUndefined();
  });

  test.each([
    ["2.1", 1],
    ["2.0", 0],
  ] as const)("D.1 4, S3: what has expired is not found; v%s leaves %i behind", (version, left) => {
    const made = makeStore({ version });
    made.store.add(made.store.newInfo("a", nothing, 5));
    made.time += 5;
    expect(made.store.get("a")).toBeUndefined();
    expect(made.store.size).toBe(left);
  });
});

describe("S4: adding", () => {
  test("D.1 5: an equal or earlier value time is rejected", () => {
    const { store } = makeStore();
    const first = info({ key: "a", value: madeAt("a", "1", 10) });
    expect(store.add(first)).toBe(true);
    expect(store.add(info({ key: "a", value: madeAt("a", "2", 10) }))).toBe(false);
    expect(store.add(info({ key: "a", value: madeAt("a", "2", 9) }))).toBe(false);
    expect(store.get("a")).toEqual(first);
  });

  test("D.1 6: a later one is accepted, even with an older origin stamp", () => {
    const { store } = storeWith({ key: "a", value: madeAt("a", "1", 10), originStamp: 500 });
    expect(store.add(info({ key: "a", value: madeAt("a", "2", 11), originStamp: 400 }))).toBe(true);
    expect(store.highWater.get(1)).toBe(500);
  });

  test("D.1 7: at equal times, fewer hops win", () => {
    const { store } = makeStore();
    const first = info({ key: "a", hops: 1, value: madeAt("a", "", 10) });
    expect(store.add(first)).toBe(true);
    expect(store.add(info({ key: "a", hops: 2, value: madeAt("a", "", 10) }))).toBe(false);
    expect(store.add(info({ key: "a", hops: 1, value: madeAt("a", "", 10) }))).toBe(false);
    expect(store.get("a")).toEqual(first);
    const closer = info({ key: "a", hops: 0, value: madeAt("a", "", 10) });
    expect(store.add(closer)).toBe(true);
    expect(store.get("a")).toEqual(closer);
    expect(store.add(info({ key: "a", hops: 3, value: madeAt("a", "", 11) }))).toBe(true);
  });

  test("S4.2: this also holds if the old info has expired", () => {
    const made = storeWith({ key: "a", value: madeAt("a", "", 10), ttlStamp: 20 });
    made.time = 2000;
    expect(made.store.add(info({ key: "a", value: madeAt("a", "", 9) }))).toBe(false);
  });

  test("S4.1, S5: an info without an origin or an origin stamp is rejected", () => {
    const { store } = makeStore();
    expect(() => store.add(info({ key: "a", nodeId: 0 }))).toThrow("S4");
    expect(() => store.combineList([info({ key: "a", originStamp: unset })], 2)).toThrow("S5");
  });

  test("S4.3: an own stamp that is not above the high-water stamp is fatal", () => {
    const { store } = storeWith({ key: "a", originStamp: 10_000 });
    expect(() => store.add(store.newInfo("b", nothing, 0))).toThrow("S4");
  });

  test("S4.6: an info that has already expired is still stored", () => {
    const { store } = makeStore();
    expect(store.add(info({ key: "a", ttlStamp: 1 }))).toBe(true);
    expect(store.size).toBe(1);
  });

  test("S4.4: an accepted info is stored and raises the high-water stamp of its origin; a rejected one does neither", () => {
    const { store } = makeStore();
    const first = info({ key: "a", nodeId: 2, value: madeAt("a", "1", 10), originStamp: 100 });
    store.add(first);
    store.add(info({ key: "a", nodeId: 2, value: madeAt("a", "2", 9), originStamp: 900 }));
    expect([store.get("a"), store.highWater.get(2)]).toEqual([first, 100]);
    store.add(info({ key: "b", nodeId: 2, value: madeAt("b", "1", 10), originStamp: 50 }));
    expect(store.highWater.get(2)).toBe(100);
    store.add(info({ key: "b", nodeId: 2, value: madeAt("b", "2", 11), originStamp: 150 }));
    expect(store.highWater.get(2)).toBe(150);
  });

  test("S4.5: an info counts as changed when it is new or when its raw bytes differ", () => {
    const { store } = makeStore();
    const heard: string[] = [];
    store.register(/a/, (_, bytes) => heard.push(Buffer.from(bytes.subarray(5)).toString()));
    for (const [index, text] of ["x", "x", "y", "x"].entries())
      store.combineList([info({ key: "a", nodeId: 2, value: madeAt("a", text, index + 1) })], 2);
    expect(heard).toEqual(["x", "y", "x"]);
  });

  test("S11: expiry causes no callback, and the info stays until the store is next iterated", () => {
    const made = storeWith({ key: "a", ttlStamp: 1500 });
    const heard: string[] = [];
    made.store.register(".*", (key) => heard.push(key), { redundant: true });
    heard.length = 0;
    made.time = 2000;
    expect([made.store.get("a"), made.store.size]).toEqual([undefined, 1]);
    made.store.infos();
    expect([made.store.size, heard]).toEqual([0, []]);
  });
});

describe("S5: combining", () => {
  test("counts fresh infos; each copy has one more hop and the peer's id", () => {
    const { store } = makeStore();
    const sent = [info({ key: "a", nodeId: 2, hops: 3, peerId: 9 }), info({ key: "b", nodeId: 2 })];
    store.add(info({ key: "b", nodeId: 2, value: madeAt("b", "newer", 99) }));
    expect(store.combineList(sent, 4)).toBe(1);
    expect(store.get("a")).toMatchObject({ hops: 4, peerId: 4, nodeId: 2 });
    expect(sent[0]).toMatchObject({ hops: 3, peerId: 9 });
  });

  test.each([
    [1, 3_600_000_000_000],
    [3, unset],
  ])("D.1 8: an info from the future, from node %i, sets the clock of node 1 to %d", (nodeId, last) => {
    const { store, clock } = makeStore();
    const future = info({ key: "a", nodeId, value: madeAt("a", "", 1), originStamp: 3_600_000_000_000 });
    expect(store.combineList([future], 2)).toBe(1);
    expect(clock.last).toBe(last);
    const next = store.newInfo("b", nothing, 0);
    expect(next.value.time).toBe(nodeId === 1 ? Number(last) + 1 : 1000);
    expect(store.add(next)).toBe(true);
  });

  test("v2.0 does not adjust its clock to received infos", () => {
    const { store, clock } = makeStore({ version: "2.0" });
    store.combineList([info({ key: "a", originStamp: 5000 })], 2);
    expect(clock.last).toBe(unset);
  });

  test("draws as many random numbers for duplicates as for fresh infos", () => {
    const made = makeStore();
    let draws = 0;
    made.uniform = () => 0 * draws++;
    const delta = ["a", "b", "c"].map((key) => info({ key, nodeId: 2 }));
    expect([made.store.combineList(delta, 2), draws]).toEqual([3, 2]);
    expect([made.store.combineList(delta, 2), draws]).toEqual([0, 4]);
  });

  test("is idempotent: a second time, nothing is fresh and nothing changes", async () => {
    await fc.assert(
      fc.property(fc.array(arbitraryInfo, { maxLength: 20 }), (infos) => {
        const { store } = makeStore({ nodeId: 99 });
        store.combineList(infos, 2);
        const before = store.infos();
        expect(store.combineList(infos, 2)).toBe(0);
        expect(store.infos()).toEqual(before);
      }),
    );
  });

  test("is monotonic: value times and high-water stamps never decrease, in any order of deltas", async () => {
    await fc.assert(
      fc.property(fc.array(fc.array(arbitraryInfo, { maxLength: 8 }), { maxLength: 8 }), (deltas) => {
        const { store } = makeStore({ nodeId: 99 });
        for (const delta of deltas) {
          const times = new Map(store.infos().map(({ key, value }) => [key, value.time]));
          const stamps = new Map(store.highWater.entries());
          store.combineList(delta, 2);
          for (const { key, value } of store.infos())
            expect(value.time).toBeGreaterThanOrEqual(times.get(key) ?? unset);
          for (const [id, stamp] of stamps) expect(store.highWater.get(id)).toBeGreaterThanOrEqual(stamp);
        }
        for (const { nodeId, originStamp } of store.infos())
          expect(store.highWater.get(nodeId)).toBeGreaterThanOrEqual(originStamp);
      }),
    );
  });

  test("ends with the same values in any order, apart from hop counts", async () => {
    await fc.assert(
      fc.property(
        fc.uniqueArray(arbitraryInfo, { selector: ({ key, value }) => `${key} ${value.time}` }),
        fc.func(fc.nat()),
        (infos, order) => {
          const values = (delta: readonly Info[]) => {
            const { store } = makeStore({ nodeId: 99 });
            store.combineList(delta, 2);
            return new Map(store.infos().map(({ key, value }) => [key, value.time]));
          };
          expect(values([...infos].sort((a, b) => order(a) - order(b)))).toEqual(values(infos));
        },
      ),
    );
  });
});

describe("S6, S7: deltas", () => {
  test("D.1 9: contain exactly the infos above the stamps", () => {
    const made = makeStore();
    const stamps: StampEntries[] = [];
    const infos: Info[][] = [];
    for (let i = 0; i < 10; i++) {
      stamps.push(made.store.highWater.entries());
      const round = ["a", "b", "c"].map((name, n) =>
        info({ key: `${name}.${i}`, nodeId: n + 1, hops: 1, originStamp: 100 * i + n + 1 }),
      );
      infos.push(round);
      for (const one of round) made.store.add(one);
    }
    for (const [i, remote] of stamps.entries()) {
      expect(keys(made.deltaFor(remote))).toEqual(keys(infos.slice(i).flat()).sort());
    }
    expect(made.deltaFor(knownInFull([1, 2, 3]))).toEqual([]);
  });

  test("S6, S11: omit expired infos, which are dropped", () => {
    const made = storeWith({ key: "a", ttlStamp: 1500 }, { key: "b" });
    made.time = 1499;
    expect(keys(made.deltaFor([]))).toEqual(["a", "b"]);
    made.time = 1501;
    expect(made.store.size).toBe(2);
    expect(keys(made.deltaFor([]))).toEqual(["b"]);
    expect(made.store.size).toBe(1);
  });

  test("S11: what is left is held once", () => {
    const made = storeWith({ key: "a", ttlStamp: 1500 });
    for (const key of ["b", "c", "d", "e", "f"]) made.store.add(info({ key }));
    made.time = 1501;
    expect(made.deltaFor([])).toHaveLength(5);
    expect(keys(made.store.held())).toEqual(["b", "c", "d", "e", "f"]);
  });

  test("S7, C3: news that expires with the look at the markers is still sent, a marker is not", () => {
    const made = storeWith({ key: "a", nodeId: 2, ttlStamp: 1501 }, { key: "node:3", nodeId: 3, ttlStamp: 1501 });
    made.time = 1500;
    expect(keys(made.deltaFor(knownInFull([3]), true))).toEqual(["a"]);
    expect(made.store.size).toBe(0);
    made.store.infos();
    expect(made.records.sizes.facts).toBe(0);
  });

  test("are in the order of their keys, however many there are and however new", () => {
    const made = makeStore();
    const names = Array.from({ length: 200 }, (_, at) => `sorted ${(at * 77) % 200}`);
    for (const [at, key] of names.entries()) {
      made.store.add(info({ key }));
      expect(keys(made.deltaFor([]))).toEqual(names.slice(0, at + 1).sort());
    }
  });

  test("S7: with markers, contain all unexpired node infos, whatever the stamps", () => {
    const made = makeStore();
    for (const key of ["node:1", "node:12", "store:1", "node:x", "xnode:1", "node:2"]) {
      made.store.add(info({ key, ttlStamp: key === "node:2" ? 1500 : never }));
    }
    const all = knownInFull([1]);
    expect(keys(made.deltaFor(all, true))).toEqual(["node:1", "node:12", "node:2"]);
    made.time = 1500;
    expect(keys(made.deltaFor(all, true))).toEqual(["node:1", "node:12"]);
  });
});

describe("S9: the most distant node", () => {
  const all = () => false;

  test.each([
    ["2.1", [0, 0]],
    ["2.0", [1, 1]],
  ] as const)("D.1 10: node infos only; v%s answers %j for the node itself", (version, own) => {
    const { store } = makeStore({ version });
    store.add(info({ key: "system-db", hops: 100 }));
    const answer = (skip: (id: number) => boolean = all) => Object.values(store.mostDistant(skip));
    expect(answer()).toEqual([0, 0]);
    store.add(info({ key: "node:1", nodeId: 1, hops: 1 }));
    expect(answer()).toEqual(own);
    store.add(info({ key: "node:2", nodeId: 2, hops: 2 }));
    expect(answer()).toEqual([2, 2]);
    store.add(info({ key: "node:3", nodeId: 3, hops: 3 }));
    expect(answer()).toEqual([3, 3]);
    expect(answer((id) => id === 3)).toEqual([2, 2]);
    expect(store.mostHops).toBe(3);
  });

  test("ignores infos that have expired, and nodes that have come closer", () => {
    const made = makeStore();
    made.store.add(info({ key: "node:2", nodeId: 2, hops: 7, ttlStamp: 1500 }));
    made.store.add(info({ key: "node:3", nodeId: 3, hops: 6 }));
    made.store.add(info({ key: "node:3", nodeId: 3, hops: 4, value: madeAt("node:3", "", 2) }));
    expect(made.store.mostDistant(all)).toEqual({ nodeId: 2, hops: 7 });
    made.time = 1500;
    expect(made.store.mostDistant(all)).toEqual({ nodeId: 3, hops: 4 });
    expect(made.store.mostHops).toBe(4);
  });

  test("is drawn at random among equals", () => {
    const made = makeStore();
    for (const id of [2, 3, 4]) made.store.add(info({ key: `node:${id}`, nodeId: id, hops: 5 }));
    const draws = [0, 0.34, 0.6, 0.99].map((number) => {
      made.uniform = () => number;
      return made.store.mostDistant(all).nodeId;
    });
    expect(new Set(draws)).toEqual(new Set([2, 3, 4]));
  });

  test("the upper bound on hops is exact if no node is skipped or expired", async () => {
    await fc.assert(
      fc.property(fc.array(arbitraryInfo, { maxLength: 30 }), (infos) => {
        const { store } = makeStore({ nodeId: 99 });
        for (const one of infos) store.add(one);
        expect(Math.max(0, store.mostHops)).toBe(store.mostDistant(all).hops);
      }),
    );
  });
});

describe("S10: the least useful peer", () => {
  const peers = (...ids: number[]) => {
    const set = new NodeSet(ids.length);
    for (const id of ids) set.add(id);
    return set;
  };

  test("D.1 11", () => {
    const { store } = makeStore();
    const set = new NodeSet(3);
    expect(store.leastUseful(set)).toBe(0);
    store.add(info({ key: "a1", nodeId: 1, peerId: 1 }));
    expect(store.leastUseful(set)).toBe(0);
    set.add(1);
    expect(store.leastUseful(set)).toBe(1);
    store.add(info({ key: "a2", nodeId: 2, peerId: 1 }));
    expect(store.leastUseful(set)).toBe(1);
    set.add(2);
    expect(store.leastUseful(set)).toBe(2);
    store.add(info({ key: "b2", nodeId: 2, peerId: 2 }));
    expect(store.leastUseful(set)).toBe(2);
  });

  test("counts origins, not infos, over all keys", () => {
    const { store } = makeStore();
    const set = peers(2, 3);
    for (const key of ["a", "b", "c"]) store.add(info({ key, nodeId: 5, peerId: 2 }));
    for (const nodeId of [6, 7]) store.add(info({ key: `d${nodeId}`, nodeId, peerId: 3 }));
    expect(store.leastUseful(set)).toBe(2);
  });

  test("of several that are equally useful each is as likely", () => {
    const random = new Random("ties");
    const made = makeStore();
    const { store } = made;
    made.uniform = () => random.uniform();
    const set = peers(2, 3, 4, 5);
    for (const nodeId of [6, 7]) store.add(info({ key: `more ${nodeId}`, nodeId, peerId: 3 }));
    const count = 3000;
    const chosen = Array.from({ length: count }, () => store.leastUseful(set));
    const shares = [2, 3, 4, 5].map((peerId) => chosen.filter((one) => one === peerId).length / count);
    expect(shares[1]).toBe(0);
    // Five standard errors.
    for (const place of [0, 2, 3]) expect(Math.abs(shares[place]! - 1 / 3)).toBeLessThan(0.043);
  });

  test("counts only unexpired infos", () => {
    const made = makeStore();
    const set = peers(2, 3);
    for (const nodeId of [5, 6]) made.store.add(info({ key: `a${nodeId}`, nodeId, peerId: 2, ttlStamp: 1500 }));
    made.store.add(info({ key: "b", nodeId: 5, peerId: 3 }));
    expect(made.store.leastUseful(set)).toBe(3);
    made.time = 1500;
    expect(made.store.leastUseful(set)).toBe(2);
  });
});

describe("keys", () => {
  const ids = { "node:0": 0, "node:1": 1, "node:123": 123 };
  const malformed = ["node:123foo", "foonode:123", "node", "node:", "node:foo", "node:foo1", "123", "node:.*"];
  const others = [...malformed, "liveness:1", "store:1", "replica-dead:1"];

  test("each has an index of its own, mostly next to that of the last key with its prefix", () => {
    const table = new KeyTable({ isPermanent: true });
    const indexOf = (text: string) => table.retain(new Key(text)).index;
    const pairs = Array.from({ length: 200 }, (_, id) => [indexOf(`left:${id}`), indexOf(`right:${id}`)] as const);
    const all = pairs.flat();
    expect(new Set(all).size).toBe(400);
    expect(Math.max(...all) - Math.min(...all)).toBeLessThan(400 + 2 * 16);
    expect(pairs.filter(([left], id) => left - 1 === pairs[id - 1]?.[0]).length).toBeGreaterThan(180);
  });

  test("D.1 16: node ids", () => {
    for (const [key, id] of Object.entries(ids)) expect(nodeIdOfKey(key)).toBe(id);
    for (const key of others) expect(nodeIdOfKey(key)).toBeNull();
  });

  test("D.1 16: store ids", () => {
    const mirrored = (key: string) =>
      key.includes("store") ? key.replace("store", "node") : key.replace("node", "store");
    for (const [key, id] of Object.entries(ids)) expect(storeIdOfKey(mirrored(key))).toBe(id);
    for (const key of others) expect(storeIdOfKey(mirrored(key))).toBeNull();
  });
});

// The store beside a twin that keeps a list and scans it

const arbitraryInfo: fc.Arbitrary<Info> = fc
  .record({
    key: fc.constantFrom("a", "b", "c", "node:1", "node:2", "node:3", "node:4", "z"),
    time: fc.nat(8),
    lag: fc.nat(4),
    ttl: fc.constantFrom(10, 40, 200, never),
    nodeId: fc.integer({ min: 1, max: 4 }),
    hops: fc.nat(7),
    peerId: fc.nat(3),
  })
  .map(({ key, time, lag, ttl, ...rest }) =>
    info({
      key,
      value: madeAt(key, `${time}`, 2000 + time),
      originStamp: 2001 + time + lag,
      ttlStamp: 2000 + ttl,
      ...rest,
    }),
  );

/** The rules of B.2 as plainly as they can be put. */
class Twin {
  infos: Info[] = [];

  add(info: Info): boolean {
    const old = this.infos.find(({ key }) => key === info.key);
    if (
      old !== undefined &&
      (info.value.time < old.value.time || (info.value.time === old.value.time && info.hops >= old.hops))
    )
      return false;
    if (old === undefined) this.infos.push(info);
    else this.infos[this.infos.indexOf(old)] = info;
    return true;
  }

  visit(now: number): this {
    this.infos = this.infos.filter(({ ttlStamp }) => ttlStamp > now);
    return this;
  }

  nodes(): Info[] {
    return this.infos.filter(({ key }) => key.startsWith("node:"));
  }

  delta(stampOf: (nodeId: number) => Stamp): Info[] {
    return this.infos
      .filter(({ nodeId, originStamp }) => originStamp > stampOf(nodeId))
      .sort((a, b) => (a.key < b.key ? -1 : 1));
  }
}

const step = fc.oneof(
  { weight: 6, arbitrary: fc.record({ add: arbitraryInfo }) },
  { weight: 1, arbitrary: fc.record({ wait: fc.integer({ min: 1, max: 60 }) }) },
  {
    weight: 2,
    arbitrary: fc.record({ learn: fc.tuple(fc.integer({ min: 1, max: 4 }), fc.integer({ min: 2000, max: 2012 })) }),
  },
  { weight: 2, arbitrary: fc.record({ lists: fc.boolean() }) },
);

describe("the store compared with a simple model", () => {
  test("full and incremental deltas, markers, distances and expiry agree after every step", async () => {
    await fc.assert(
      fc.property(fc.array(step, { maxLength: 60 }), (steps) => {
        const made = makeStore({ nodeId: 99 });
        const { store } = made;
        made.time = 1000;
        const twin = new Twin();
        const { stampMaps } = made.records;
        const stampsIn = (map: StampMapId) => (nodeId: number) => stampMaps.get(map, nodeId);
        const remote = stampMaps.create();
        let position = 0;
        // What a stream sends again until it is confirmed (V6): remote stamps that only the peer raises.
        const confirmed = stampMaps.create();
        const unconfirmed = new IntList();
        for (const what of steps) {
          if ("add" in what) {
            expect(store.add(what.add)).toBe(twin.add(what.add));
          } else if ("wait" in what) {
            made.time += what.wait * 10;
          } else if ("learn" in what) {
            stampMaps.ratchet(remote, ...what.learn);
            stampMaps.ratchet(confirmed, ...what.learn);
          } else {
            // Each look at the store is a tick of its clock (C3), at which something may expire: the twin looks anew after each.
            const present = () => twin.visit(Number(made.clock.last));
            // A stream that has told all it found so far goes on from where it stood.
            for (let stream = 0; stream < 2; stream++) {
              const incremental = infosOf(store.deltaSince(position, remote, undefined), made.records);
              expect(incremental).toEqual(present().delta(stampsIn(remote)));
            }
            const whole = infosOf(store.delta(remote), made.records);
            expect(whole).toEqual(present().delta(stampsIn(remote)));
            const resent = infosOf(store.deltaSince(position, confirmed, unconfirmed), made.records);
            expect(resent).toEqual(present().delta(stampsIn(confirmed)));
            unconfirmed.length = 0;
            for (const { keyIndex } of resent) unconfirmed.push(keyIndex);
            position = store.arrivals.end;
            const all = knownInFull([1, 2, 3, 4]);
            expect(keys(made.deltaFor(all, true))).toEqual(keys(present().nodes()).sort());
            const { hops: most } = store.mostDistant(() => false);
            const nodes = present().nodes();
            expect(most).toBe(Math.max(0, ...nodes.map(({ hops }) => hops)));
            expect(store.size).toBe(twin.infos.length);
            // Reading the keys tidies their list, so only some steps do.
            if (what.lists) expect(keys(store.held())).toEqual(keys(twin.infos));
            for (const { nodeId, originStamp } of whole) stampMaps.ratchet(remote, nodeId, originStamp);
          }
        }
      }),
      { numRuns: cases(1000) },
    );
  });
});

describe("callbacks", () => {
  const register = (store: ReturnType<typeof makeStore>["store"], pattern: ".*" | RegExp, redundant = false) => {
    const called: string[] = [];
    const unregister = store.register(pattern, (key) => called.push(key), { redundant });
    return { called, unregister, take: () => called.splice(0).sort() };
  };
  const publish = (store: ReturnType<typeof makeStore>["store"], key: string, text = "") => {
    const added = store.add(store.newInfo(key, Buffer.from(text), second));
    // Own infos wait in the queue until somebody runs it, as Gossip.addInfos does.
    store.combineList([], 0);
    return added;
  };

  test("D.1 12, K3, K5: run on changes, or for each accepted info if registered as redundant", () => {
    const { store } = makeStore();
    const cb1 = register(store, /key1/);
    const cb2 = register(store, /key2/);
    const all = register(store, /key.*/, true);
    for (const key of ["key1", "key2", "key3"]) publish(store, key);
    expect([cb1.take(), cb2.take(), all.take()]).toEqual([["key1"], ["key2"], ["key1", "key2", "key3"]]);
    for (const key of ["key1", "key2", "key3"]) expect(store.add(store.get(key)!)).toBe(false);
    expect([cb1.take(), cb2.take(), all.take()]).toEqual([[], [], []]);
    publish(store, "key1", "a");
    expect([cb1.take(), all.take()]).toEqual([["key1"], ["key1"]]);
    publish(store, "key1", "a");
    expect([cb1.take(), cb2.take(), all.take()]).toEqual([[], [], ["key1"]]);
    const again = register(store, /key.*/, true);
    expect(again.take()).toEqual(["key1", "key2", "key3"]);
    cb1.unregister();
    publish(store, "key1", "b");
    expect([cb1.take(), cb2.take(), all.take(), again.take()]).toEqual([[], [], ["key1"], ["key1"]]);
  });

  test("K3: run for each accepted info in v2.0, changed or not", () => {
    const { store } = makeStore({ callbacks: "all" });
    const cb = register(store, /key1/);
    publish(store, "key1", "a");
    publish(store, "key1", "a");
    expect(cb.take()).toEqual(["key1", "key1"]);
  });

  test("D.1 13, K2: run on registration for each unexpired info, redundant or not", () => {
    const made = storeWith({ key: "key1" }, { key: "key2" }, { key: "key3", ttlStamp: 1500 });
    made.time = 1500;
    expect(register(made.store, /key.*/).take()).toEqual(["key1", "key2"]);
    expect(register(made.store, ".*", true).take()).toEqual(["key1", "key2"]);
    expect(register(made.store, /key2/).take()).toEqual(["key2"]);
  });

  /** Callbacks outside a store, which log their calls. */
  function logging() {
    const log: string[] = [];
    const callbacks = promptCallbacks();
    const registered = (name: string, pattern: KeyPattern = ".*") =>
      callbacks.register(pattern, (key) => log.push(`${name} ${key}`), {}, []);
    const queue = (...keys: string[]) => {
      for (const key of keys) callbacks.queue(info({ key }), true);
    };
    return { log, callbacks, registered, queue };
  }

  test("K1: a regular expression is not anchored; a prefix also matches in the middle and is taken literally", () => {
    const { log, callbacks, registered, queue } = logging();
    registered("regex", /b+/);
    registered("prefix", { prefix: "a.b" });
    queue("abc", "xa.b:1", "a.b:", "axb:1", "a.b");
    callbacks.wake();
    expect(log).toEqual([
      "regex abc",
      "regex xa.b:1",
      "prefix xa.b:1",
      "regex a.b:",
      "prefix a.b:",
      "regex axb:1",
      "regex a.b",
    ]);
  });

  // Defect: callbacks.ts calls test() on the caller's RegExp, which with the flags g or y goes on from where it matched last.
  test("K1: the flags of a regular expression do not affect later matches", () => {
    const { log, callbacks, registered, queue } = logging();
    registered("g", /key/g);
    queue("key1", "key2", "key3");
    callbacks.wake();
    expect(log).toEqual(["g key1", "g key2", "g key3"]);
  });

  test("K3, K4: run in the order of registration, first in, first out; infos added by a callback come afterwards", () => {
    const { log, callbacks, registered, queue } = logging();
    const first = (key: string) => {
      log.push(`first ${key}`);
      if (key === "a") queue("c");
      callbacks.wake();
    };
    callbacks.register(".*", first, {}, []);
    registered("second");
    queue("a", "b");
    callbacks.wake();
    expect(log).toEqual(["first a", "second a", "first b", "second b", "first c", "second c"]);
  });

  test("K5: when one is removed, the last one takes its place; calls already queued still run", () => {
    const { log, callbacks, registered, queue } = logging();
    const [first] = ["1", "2", "3", "4"].map((name) => registered(name));
    queue("a");
    first!();
    queue("b");
    first!();
    callbacks.wake();
    expect(log).toEqual(["1 a", "2 a", "3 a", "4 a", "4 b", "2 b", "3 b"]);
  });
});

test("looking for expired infos reads none while none has expired", () => {
  const { store } = makeStore();
  for (const key of "abc") store.add(store.newInfo(key, nothing, 0));
  // The first scan indexes the expiry times.
  store.infos();
  const readsOf = (action: () => void) => {
    const read = vi.spyOn(InfoTable.prototype, "infoAt");
    action();
    const { length } = read.mock.calls;
    read.mockRestore();
    return length;
  };
  expect(readsOf(() => store.infos())).toBe(readsOf(() => store.held()));
});
