import type { GossipNode, Member } from "../../../src/node/app/interface.ts";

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
  /** The process that wrote an ephemeral value. */
  readonly owner: GossipNode | null;
}

type WriteRequest = { key: string; ttl: number | null; size?: number; lead?: number; ephemeral?: boolean };

const registry = "service:";
const nameOf = ({ id, startedAt }: Member) => `${id} since ${startedAt}`;
const selfOf = (node: GossipNode) => nameOf(node.members().find(({ id }) => id === node.id)!);
const lists = (node: GossipNode, name: string) => node.members().map(nameOf).includes(name);

/**
 * The contract as a reference model: a last-write-wins register for each key. It knows only what applications see, and
 * throws at the first thing that the contract rules out.
 */
export class Model {
  readonly #writes: Write[] = [];
  readonly #seen = new Map<GossipNode, Set<number>>();
  readonly #told = new Map<GossipNode, Map<string, number>>();
  readonly #registries = new Map<GossipNode, Map<string, string>>();
  /** By key of the registry: the latest process with that id. */
  readonly #processes = new Map<string, GossipNode>();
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
      if (key.startsWith(registry)) return;
      if (text === undefined) return void told.delete(key);
      const value = Number.parseInt(text, 10);
      const { owner } = this.#writes[value]!;
      if (owner !== null && !lists(node, selfOf(owner)))
        this.#problems.push(`node ${node.id} has write ${value} without its writer`);
      // A clock that is corrected takes back an expiry, and a writer may have been only cut off.
      const returns = reported.has(value) && !this.#allows.clockSteps && owner === null;
      if (returns || [...seen].some((other) => this.#beats(other, value)))
        this.#problems.push(`write ${value} to ${key} returned at node ${node.id}`);
      for (const set of [seen, reported]) set.add(value);
      told.set(key, value);
    });
  }

  /** Has the process announce itself under its id, and holds its view of that registry to its member list. */
  register(node: GossipNode): void {
    const told = new Map<string, string>();
    this.#registries.set(node, told);
    this.#processes.set(registry + node.id, node);
    node.addInfo(registry + node.id, selfOf(node), { ephemeral: true });
    const checkReads = () => {
      for (const name of node.getInfos<string>(registry).values())
        if (!lists(node, name)) this.#problems.push(`node ${node.id} reads the entry of ${name}, which is no member`);
    };
    node.on("leave", checkReads);
    node.subscribe<string>(registry, (key, name) => {
      checkReads();
      if (name !== undefined) return void told.set(key, name);
      const [lost, writer] = [told.get(key)!, this.#processes.get(key)!];
      told.delete(key);
      // If the clock went back in a restart, the old entry can replace the new one until the writer hears of it.
      if (this.#allows.clockSteps || Reflect.get(writer, "hasStopped") || lost !== selfOf(writer)) return;
      if (lists(node, lost)) this.#problems.push(`node ${node.id} lost the entry of its member ${lost}`);
    });
  }

  /** What is left of a value once every process has been replaced. */
  lasting(value: number | undefined): number | undefined {
    return value !== undefined && this.#writes[value]!.owner === null ? value : undefined;
  }

  /** `ttl` 0 removes the key, and null is for ever. `lead` is how far the clock is ahead. */
  write(node: GossipNode, clock: number, { key, ttl, size = 0, lead = 0, ephemeral = false }: WriteRequest) {
    const seen = this.#seen.get(node)!;
    const value = this.#writes.length;
    const highestClock = Math.max(clock, ...this.#writes.filter((w) => w.key === key).map((w) => w.clock));
    const expiry = ttl === 0 ? 0 : clock + (ttl ?? Number.POSITIVE_INFINITY);
    const [owner, trueExpiry] = [ephemeral && ttl !== 0 ? node : null, expiry - lead];
    // An ephemeral write before ready() is dated when it is published.
    const isDatedLater = owner !== null && node.status().problem !== undefined;
    this.#writes.push({
      key,
      clock,
      highestClock: isDatedLater ? Number.POSITIVE_INFINITY : highestClock,
      expiry: owner === null ? expiry : trueExpiry,
      trueExpiry,
      follows: new Set(seen),
      owner,
    });
    seen.add(value);
    if (ttl === 0) node.removeInfo(key);
    else node.addInfo(key, String(value).padEnd(size), { ephemeral, ...(ttl !== null && { ttl }) });
  }

  #beats(winner: number, loser: number): boolean {
    const [a, b] = [this.#writes[winner]!, this.#writes[loser]!];
    if (a.key !== b.key) return false;
    // Once the tombstone is discarded, an owner that was cut off cannot tell a removal from the loss of its membership.
    // The tombstone may be that of a later write, which has replaced the winner.
    const mayEnd = this.#writes
      .slice(winner)
      .some(({ key, owner, expiry }) => key === a.key && (owner !== null || Number.isFinite(expiry)));
    if (this.#allows.longOutages && mayEnd && b.owner !== null && !this.#seen.get(b.owner)!.has(winner)) return false;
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
      const told = this.#registries.get(node);
      for (const view of told === undefined ? [] : [told, node.getInfos<string>(registry)]) {
        const names = `${[...view.values()].sort()}`;
        if (names !== `${nodes.map(selfOf).sort()}`) problems.push(`node ${node.id} has the registry ${names}`);
      }
    }
    const durable = nodes.flatMap((node) => [...this.#seen.get(node)!]);
    for (const key of new Set(this.#writes.map((write) => write.key))) {
      const values = nodes.map((node) => read(node, key));
      const told = nodes.map((node) => this.#told.get(node)!.get(key));
      const allowed = this.#writes.flatMap((write, value) => {
        if (write.key !== key || durable.some((other) => this.#beats(other, value))) return [];
        if (write.expiry <= now || (write.owner !== null && !nodes.includes(write.owner))) return [undefined];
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
