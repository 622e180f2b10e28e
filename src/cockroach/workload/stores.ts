import { exponential, lognormalFactor } from "../../kernel/distributions.ts";
import type { Random } from "../../kernel/random.ts";
import { type Duration, second, type Time } from "../../kernel/time.ts";
import { changesUntilPublished } from "../../scenario/cockroach/store-changes.ts";
import { type CockroachPublishers, repeat } from "./publishers.ts";

/** How often a node compares the load of its stores with what it published: the interval of its metrics. */
const loadInterval = 10 * second;
/** A change of the load counts if it exceeds this many queries a second, and half of what was published. */
const minLoadChange = 100;
/** The sum of more gaps between changes than this is close to its mean. */
const maxDrawnGaps = 100;

/** The state of one store of a node. */
interface Store {
  readonly id: number;
  /** Counts its publications, so that a timer knows whether it is out of date. */
  version: number;
  publishedAt: Time;
  /** Queries a second: now, and as published. */
  load: number;
  publishedLoad: number;
}

/**
 * The stores of one life of a node. All of them publish their descriptors together once in an interval, and each alone
 * ahead of its turn when enough of its ranges or leases have changed, or its load has.
 *
 * Rules: B.12.
 */
export class Stores {
  readonly #node: number;
  readonly #life: number | null;
  readonly #random: Random;
  readonly #publishers: CockroachPublishers;
  readonly #nextCount: () => number;
  readonly #stores: readonly Store[];

  /** `nextCount` makes successive descriptors differ. */
  constructor(node: number, options: { random: Random; publishers: CockroachPublishers; nextCount: () => number }) {
    const { random, publishers, nextCount } = options;
    const { storesPerNode } = publishers.background(node);
    this.#node = node;
    this.#life = publishers.life(node);
    this.#random = random;
    this.#publishers = publishers;
    this.#nextCount = nextCount;
    this.#stores = Array.from({ length: storesPerNode }, (_, index) => ({
      id: (node - 1) * storesPerNode + index + 1,
      version: 0,
      publishedAt: 0,
      load: 0,
      publishedLoad: 0,
    }));
  }

  start(): void {
    const { storeInterval, storeQueries } = this.#publishers.background(this.#node);
    const publish = () => this.#publish(this.#stores);
    publish();
    this.#repeat(this.#random, storeInterval, publish);
    if (storeQueries === 0) return;
    const loads = this.#random.fork("loads");
    this.#repeat(loads, loadInterval, () => this.#changeLoads(loads));
  }

  #publish(stores: readonly Store[]): void {
    const { scheduler } = this.#publishers;
    const { storeInterval, storeSize, storeChangeInterval } = this.#publishers.background(this.#node);
    this.#publishers.publish(
      this.#node,
      stores.map(({ id }) => ({
        key: `store:${id}`,
        data: this.#publishers.storeDescriptor(this.#node, {
          storeId: id,
          size: storeSize,
          changes: this.#nextCount(),
        }),
        ttl: 2 * storeInterval,
      })),
    );
    for (const store of stores) {
      store.version++;
      store.publishedAt = scheduler.now;
      store.publishedLoad = store.load;
      if (Number.isFinite(storeChangeInterval)) this.#awaitChanges(store);
    }
  }

  /** Publishes the descriptor once the release's number of ranges or leases have changed. */
  #awaitChanges(store: Store): void {
    const background = this.#publishers.background(this.#node);
    const { storeChangeInterval, storeSpacing, storeInterval } = background;
    const changes = changesUntilPublished(background, this.#random);
    const drawn = Math.min(changes, maxDrawnGaps);
    let wait = storeChangeInterval * (changes - drawn);
    for (let gap = 0; gap < drawn; gap++) wait += storeChangeInterval * exponential(this.#random);
    // Its regular turn comes first.
    if (wait > storeInterval) return;
    const { version } = store;
    const publish = () => {
      if (store.version === version && this.#publishers.life(this.#node) === this.#life) this.#publish([store]);
    };
    this.#publishers.scheduler.schedule(Math.max(1, storeSpacing, Math.round(wait)), publish, this.#node);
  }

  /** Draws new loads, and publishes the stores whose load is far from what the others know. */
  #changeLoads(random: Random): void {
    const { storeQueries, storeQueriesSpread, storeSpacing } = this.#publishers.background(this.#node);
    const { now } = this.#publishers.scheduler;
    for (const store of this.#stores) {
      store.load = storeQueries * lognormalFactor(random, storeQueriesSpread);
      const change = Math.abs(store.load - store.publishedLoad);
      const isLarge = change > minLoadChange && change > store.publishedLoad / 2;
      if (isLarge && now - store.publishedAt >= storeSpacing) this.#publish([store]);
    }
  }

  /** The first turn comes at a random moment of the interval. */
  #repeat(random: Random, every: Duration, action: () => void): void {
    repeat(this.#publishers, this.#node, { first: Math.floor(random.uniform() * every), every }, action);
  }
}
