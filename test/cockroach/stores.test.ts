import { expect, test } from "vitest";
import type { CockroachPublishers } from "../../src/cockroach/workload/publishers.ts";
import { Stores } from "../../src/cockroach/workload/stores.ts";
import { Random } from "../../src/kernel/random.ts";
import { Scheduler } from "../../src/kernel/scheduler.ts";
import { second } from "../../src/kernel/time.ts";
import type { BackgroundSettings } from "../../src/scenario/cockroach/settings.ts";
import type { Publication } from "../../src/simulation/workload/publishers.ts";

/** Without changes of ranges, this puts the first regular turn at 30 s, and the first look at the load at 5 s. */
class Halfway extends Random {
  #draws = 0;
  override uniform(): number {
    return this.#draws++ === 0 ? 0.5 : super.uniform();
  }
  override fork(label: string): Random {
    return new Halfway(label);
  }
}

function storesOfThirdNode(settings: Partial<BackgroundSettings>) {
  const scheduler = new Scheduler();
  const quiet = { storeChangeInterval: Infinity, storeQueries: 0, storeQueriesSpread: 0, storeSpacing: 0 };
  const background = { ...quiet, storesPerNode: 1, storeInterval: 60 * second, ...settings };
  const node = { life: 1 };
  const published: (Publication & { at: number })[] = [];
  const publishers = {
    scheduler,
    background: () => background,
    life: () => node.life,
    storeDescriptor: () => new Uint8Array(),
    publish: (_: number, all: Publication[]) => published.push(...all.map((one) => ({ ...one, at: scheduler.now }))),
  } as unknown as CockroachPublishers;
  new Stores(3, { random: new Halfway("stores"), publishers, nextCount: () => 0 }).start();
  const timesUntil = (seconds: number) => {
    scheduler.run(seconds * second);
    return published.splice(0).map(({ at }) => at / second);
  };
  return { background, node, published, timesUntil };
}

/** A single change is enough, and they come all the time. */
const busy = { storeChangeInterval: 1, rangesPerStore: 3, storeChangeShare: 0, minStoreChanges: 1, maxStoreChanges: 1 };

test("B.12: stores are numbered across nodes, publish together, and outlive one missed turn", () => {
  const { published, timesUntil } = storesOfThirdNode({ storesPerNode: 2 });
  expect(published).toMatchObject([5, 6].map((id) => ({ key: `store:${id}`, ttl: 120 * second })));
  expect(timesUntil(100)).toEqual([0, 0, 30, 30, 90, 90]);
});

test.each([
  [150, 250, []],
  [150, 251, [15]],
  [150, 49, [15]],
  [1000, 1500, []],
  [1000, 1501, [15]],
  [1000, 500, []],
  [1000, 499, [15]],
])("B.12: a load that goes from %i to %i queries a second is published early at %j", (storeQueries, next, times) => {
  const { background, timesUntil } = storesOfThirdNode({ storeQueries });
  expect(timesUntil(10)).toEqual([0, 5]);
  background.storeQueries = next;
  expect(timesUntil(29)).toEqual(times);
});

test("B.12: a change of load waits for the spacing since the last publication", () => {
  const { background, timesUntil } = storesOfThirdNode({ storeQueries: 1000, storeSpacing: 15 * second });
  expect(timesUntil(20)).toEqual([0, 15]);
  background.storeQueries = 5000;
  expect(timesUntil(29)).toEqual([]);
});

test("B.12: a regular turn restarts the wait for changes", () => {
  const times = storesOfThirdNode({ ...busy, storeSpacing: 7 * second }).timesUntil(600);
  const gaps = times.slice(1).map((time, index) => time - times[index]!);
  // Only the ten regular publications may ignore the spacing.
  expect(gaps.filter((gap) => gap < 6.999).length).toBeLessThanOrEqual(10);
  expect(Math.max(...gaps)).toBeCloseTo(7);
});

test("the stores of a node's earlier life publish nothing", () => {
  const { node, timesUntil } = storesOfThirdNode({ ...busy, storeSpacing: second, storeQueries: 1000 });
  node.life = 2;
  expect(timesUntil(200)).toEqual([0]);
});
