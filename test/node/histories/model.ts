import type { GossipNode } from "../../../src/node/app/interface.ts";

/** Times are milliseconds. Each write's value is its index. */
interface Write {
  readonly key: string;
  /** The writer's clock, and the highest clock of any write to the key so far. */
  readonly clock: number;
  readonly highestClock: number;
  /** A removal has expired from the start. */
  readonly expiry: number;
  /** The same by the true time. A value from a fast clock may go at any time between the two. */
  readonly trueExpiry: number;
  /** The writes that its process had seen. */
  readonly follows: ReadonlySet<number>;
}

/**
 * The contract as a reference model: a last-write-wins register for each key. It knows only what applications see, and
 * throws at the first thing that the contract rules out.
 */
export class Model {
  readonly #writes: Write[] = [];
  readonly #seen = new Map<GossipNode, Set<number>>();
  readonly #told = new Map<GossipNode, Map<string, number>>();
  readonly #problems: string[] = [];
  readonly #allows: { readonly clockSteps: boolean; readonly longOutages: boolean };

  constructor(allows = { clockSteps: false, longOutages: false }) {
    this.#allows = allows;
  }

  watch(node: GossipNode): void {
    const [seen, told, reported] = [new Set<number>(), new Map<string, number>(), new Set<number>()];
    this.#seen.set(node, seen);
    this.#told.set(node, told);
    node.on("error", ({ stack }) => this.#problems.push(`node ${node.id}: ${stack}`));
    node.subscribe<string>("", (key, text) => {
      if (text === undefined) return void told.delete(key);
      const value = Number.parseInt(text, 10);
      // A clock that is corrected takes back an expiry.
      const returns = reported.has(value) && !this.#allows.clockSteps;
      if (returns || [...seen].some((other) => this.#beats(other, value)))
        this.#problems.push(`write ${value} to ${key} returned at node ${node.id}`);
      for (const set of [seen, reported]) set.add(value);
      told.set(key, value);
    });
  }

  /** `ttl` 0 removes the key, and null is for ever. `lead` is how far the clock is ahead. */
  write(
    node: GossipNode,
    clock: number,
    { key, ttl, size = 0, lead = 0 }: { key: string; ttl: number | null; size?: number; lead?: number },
  ) {
    const seen = this.#seen.get(node)!;
    const value = this.#writes.length;
    const highestClock = Math.max(clock, ...this.#writes.filter((w) => w.key === key).map((w) => w.clock));
    const expiry = ttl === 0 ? 0 : clock + (ttl ?? Number.POSITIVE_INFINITY);
    this.#writes.push({ key, clock, highestClock, expiry, trueExpiry: expiry - lead, follows: new Set(seen) });
    seen.add(value);
    if (ttl === 0) node.removeInfo(key);
    else node.addInfo(key, String(value).padEnd(size), ttl === null ? {} : { ttl });
  }

  #beats(winner: number, loser: number): boolean {
    const [a, b] = [this.#writes[winner]!, this.#writes[loser]!];
    if (a.key !== b.key) return false;
    // A discarded tombstone rules out only what its side of the cluster had seen.
    return a.follows.has(loser) || (!this.#allows.longOutages && a.clock > b.highestClock + 10);
  }

  /** What is wrong with these nodes, which are all that live; empty if nothing is. */
  problems(nodes: readonly GossipNode[], now: number): string[] {
    const problems = [...this.#problems];
    const ids = nodes.map(({ id }) => id).sort((a, b) => a - b);
    for (const node of nodes) {
      const members = node.members().map(({ id }) => id);
      if (`${members}` !== `${ids}`) problems.push(`node ${node.id} has the members ${members}, not ${ids}`);
    }
    const durable = nodes.flatMap((node) => [...this.#seen.get(node)!]);
    for (const key of new Set(this.#writes.map((write) => write.key))) {
      const values = nodes.map((node) => read(node, key));
      const told = nodes.map((node) => this.#told.get(node)!.get(key));
      const allowed = this.#writes.flatMap((write, value) => {
        if (write.key !== key || durable.some((other) => this.#beats(other, value))) return [];
        if (write.expiry <= now) return [undefined];
        return write.trueExpiry > now ? [value] : [value, undefined];
      });
      if (!durable.some((value) => this.#writes[value]!.key === key)) allowed.push(undefined);
      if (new Set(values).size > 1) problems.push(`nodes ${ids} disagree on ${key}: ${values}`);
      else if (!allowed.includes(values[0])) problems.push(`${key} is ${values[0]}, not one of ${allowed.map(String)}`);
      if (`${told}` !== `${values}`) problems.push(`subscribers have ${told} for ${key}, nodes ${values}`);
    }
    return problems;
  }
}

export function read(node: GossipNode, key: string): number | undefined {
  const text = node.getInfo<string>(key);
  return text === undefined ? text : Number.parseInt(text, 10);
}
