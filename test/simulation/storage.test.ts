import { describe, expect, test } from "vitest";
import { AddressStorage, type Store } from "../../src/cockroach/storage.ts";
import type { BootstrapStorage } from "../../src/gossip/peers/bootstrap-addresses.ts";
import { Scheduler } from "../../src/kernel/scheduler.ts";
import { record, second } from "./support.ts";
import { addressOf, contented, TestWorld } from "./world.ts";

test("H4: every store gets the same record with its time, and the newest one is read", () => {
  const scheduler = new Scheduler();
  const stores: Store[] = [
    { record: { addresses: ["old:1"], time: 0 } },
    { record: null },
    { record: { addresses: ["older:1"], time: -5 } },
  ];
  const storage = new AddressStorage(stores, scheduler);
  expect(storage.read()).toEqual(["old:1"]);
  scheduler.schedule(7, () => storage.write(["new:1"]));
  scheduler.run(10);
  expect(stores.map(({ record }) => record)).toEqual(Array(3).fill({ addresses: ["new:1"], time: 7 }));
  expect(storage.read()).toEqual(["new:1"]);
});

test("H4: a node without stores remembers nothing", () => {
  const storage = new AddressStorage([], new Scheduler());
  storage.write(["a:1"]);
  expect(storage.read()).toEqual([]);
});

describe("H1: a node without a join list that returns to a cluster", () => {
  const foundAt = (persistAddresses: boolean) =>
    record({
      nodes: 3,
      join: "line",
      duration: "60 s",
      host: `{ persistAddresses: ${persistAddresses} }`,
      workload: ["{ key: sentinel, from: 2, every: 2 s, size: 16 B, ttl: 4 s }"],
      faults: ["{ crash: 1, at: 5 s, restart: 15 s }"],
    }).storedAt(1, "node:2", 20 * second);

  test("rejoins immediately if it has stored the nodes it knew", () => {
    expect(foundAt(true)).toBeLessThan(21.1 * second);
  });

  test("stays alone if it has not", () => {
    expect(foundAt(false)).toBe(Number.POSITIVE_INFINITY);
  });
});

const ms = 1_000_000;

/** Counts what is done to it. */
class CountingStorage implements BootstrapStorage {
  reads = 0;
  writes = 0;
  addresses: readonly string[];

  constructor(...addresses: string[]) {
    this.addresses = addresses;
  }

  read(): readonly string[] {
    this.reads++;
    return this.addresses;
  }

  write(addresses: Iterable<string>): void {
    this.writes++;
    this.addresses = [...addresses];
  }
}

const ids = [1, 2, 3];
const others = (id: number) => ids.filter((other) => other !== id).map(addressOf);
const knowsAll = (world: TestWorld, of: readonly number[]) =>
  of.every((id) => of.every((other) => world.gossip(id).store.get(`node:${other}`) !== undefined));

describe("D.3 45: storage of addresses", () => {
  function joined() {
    const world = new TestWorld({ latency: ms / 10 });
    const storages = ids.map(() => new CountingStorage());
    for (const id of ids)
      world.start(id, { join: [1], storage: storages[id - 1], before: id === 1 ? contented : undefined });
    world.runUntil(() => knowsAll(world, ids), 100 * ms);
    // The first status check that finds the node not stalled cleans up and writes (H3): the stall timer's at the latest.
    world.run(3000 * ms);
    return { world, storages };
  }

  test("each storage is read, written, and holds exactly the other nodes", () => {
    const { storages } = joined();
    for (const [index, storage] of storages.entries()) {
      expect([storage.reads, storage.writes > 0]).toEqual([1, true]);
      expect([...storage.addresses].sort()).toEqual(others(ids[index]!));
    }
  });

  test("a node that only knows itself stays alone, until it gets the storage of another one", () => {
    const { world, storages } = joined();
    const options = { bootstrapInterval: ms, stallInterval: ms };
    const alone = world.start(4, { join: [4], options });
    world.run(10 * ms);
    expect(ids.filter((id) => alone.store.get(`node:${id}`) !== undefined)).toEqual([]);
    const given = new CountingStorage(...storages[0]!.addresses);
    alone.setStorage(given);
    expect(world.runUntil(() => knowsAll(world, [1, 2, 3, 4]), 20 * ms)).toBeLessThan(20 * ms);
    world.run(10 * ms);
    expect([...given.addresses].sort()).toEqual(ids.map(addressOf));
  });
});

test("D.3 46: nodes without other addresses find each other through their storage, and clean it up", () => {
  const world = new TestWorld({ latency: ms / 10 });
  const wrong = ["localhost:0", "no address at all"];
  const storages = ids.map((id) => new CountingStorage(addressOf((id % 3) + 1), ...wrong));
  const options = { bootstrapInterval: ms, stallInterval: ms };
  for (const id of ids)
    world.start(id, { options, storage: storages[id - 1], before: id === 1 ? contented : undefined });
  const limit = 50 * ms;
  const clean = () =>
    storages.every(({ addresses }, index) => [...addresses].sort().join() === others(ids[index]!).join());
  expect(world.runUntil(() => knowsAll(world, ids) && clean(), limit)).toBeLessThan(limit);
});
