import { Simulation } from "../../../src/index.ts";
import type { App, AppHost, GossipNode } from "../../../src/node/app/interface.ts";
import fc from "../../property.ts";
import { Model } from "./model.ts";

/** The default, in milliseconds. */
const failureTimeout = 12_000;

/** Each leaves a path between all running nodes, or interrupts it for less than the tolerated 6 s. */
const outages = {
  twoZones: (c, n) => c.cut(c.zoneOf(c.root), c.zoneOf(c.root + 1 + (n % 2))),
  oneBridge(c, n) {
    const rest = c.ids.filter((id) => id !== c.pick(n));
    const side = rest.filter((id) => (n >> (id % 8)) & 1);
    return c.cut(
      side,
      rest.filter((id) => !side.includes(id)),
    );
  },
  onePeer: (c, n) =>
    c.cut(
      [c.root],
      c.ids.filter((id) => id !== c.root && id !== c.pick(n)),
    ),
  oneLink: (c, n) => c.cut([c.root], c.childrenOf(c.root).slice(n % 2, 1 + (n % 2))),
  pause: (c, n) => c.interrupt({ pause: n % 2 ? c.root : c.pick(n) }, n),
  linkDown: (c, n) => c.interrupt({ linkDown: { nodes: n % 2 ? c.root : c.pick(n) } }, n),
  rootLost: (c, n) => c.end([c.root], n),
  rootRestarts: (c, n) => c.end([c.root], n, { restart: "1 s" }),
  nodeLost: (c, n) => c.end([c.pick(n >> 2)], n),
  zoneLost: (c, n) => c.end(c.zoneOf(c.root), n),
  /** Nobody is left who had a link to the child. */
  async parentAndChildLost(c, n) {
    const parent = c.ids.findLast((id) => c.childrenOf(id).length > 0)!;
    await c.end(c.childrenOf(parent).slice(0, 1), 0);
    await c.end([parent], n);
  },
} satisfies Record<string, (cluster: Cluster, choice: number) => Promise<void>>;

export const outageHistories = fc.record({
  nodes: fc.integer({ min: 8, max: 26 }),
  seed: fc.integer({ min: 1, max: 1000 }),
  policy: fc.constantFrom("shipped", "shipped", "shipped", "regional"),
  latency: fc.constantFrom("1 ms", "20 ms", "60 ms"),
  hasLocality: fc.boolean(),
  incomingSlack: fc.constantFrom(16, 4, 2),
  steps: fc.array(
    fc.record({
      outage: fc.constantFrom(...(Object.keys(outages) as (keyof typeof outages)[])),
      choice: fc.nat(4999),
      /** Seconds until the next step. */
      rest: fc.constantFrom(1, 6, 15),
    }),
    { minLength: 1, maxLength: 4 },
  ),
});

export type OutageHistory = typeof outageHistories extends fc.Arbitrary<infer Value> ? Value : never;

/** Aims faults at the tree as it stands, and checks membership, values and the tree's shape. */
export async function problemsInOutages(history: OutageHistory) {
  const { nodes, seed, latency, steps, hasLocality = true, ...protocol } = history;
  const locality = (hasLocality || protocol.policy === "regional") && { locality: "region={site}" };
  const cluster = new Cluster();
  const scenario = {
    cluster: { nodes, placement: "round-robin", ...locality, join: { first: nodes } },
    network: { sites: { names: ["a", "b", "c"], latency, within: "0.25 ms" } },
    protocol,
  };
  cluster.sim = await Simulation.start(scenario as never, { seed, app: cluster.app });
  await cluster.writeFor(20);
  for (const { outage, choice, rest } of steps) {
    await outages[outage](cluster, choice);
    await cluster.writeFor(rest + 1);
  }
  await cluster.sim.advance("50 s");
  const problems = cluster.problems(protocol.policy === "shipped");
  if (hasLocality && protocol.policy === "shipped") problems.push(...cluster.spareGateways());
  await cluster.sim.stop();
  return problems;
}

class Cluster {
  sim!: Simulation;
  readonly #model = new Model();
  readonly #running = new Map<number, { node: GossipNode; host: AppHost; startedAt: number }>();
  #lastEndedAt = 0;
  /** A paused node drops nobody until it has had time to reconnect, which is a failure timeout at most. */
  readonly #waitsUntil = new Map<number, number>();
  readonly #problems: string[] = [];
  #writes = 0;

  readonly app: App = (node, host) => {
    this.#running.set(node.id, { node, host, startedAt: node.members().find(({ id }) => id === node.id)!.startedAt });
    this.#model.watch(node);
    node.on("leave", ({ id, startedAt }) => {
      // `sim.now` stands still during a step, which can last 50 s.
      const now = host.now();
      const delay = now - this.#lastEndedAt;
      const what = `node ${node.id} dropped ${id} during the step from ${this.sim.now / 1e9} s`;
      if (this.#running.get(id)?.startedAt === startedAt) this.#problems.push(`${what}, although it was running`);
      else if (delay > 2 * failureTimeout && now > (this.#waitsUntil.get(node.id) ?? 0))
        this.#problems.push(`${what}, ${delay} ms after the last failure`);
    });
  };

  get ids(): number[] {
    return [...this.#running.keys()].sort((a, b) => a - b);
  }

  get root(): number {
    return this.ids.find((id) => this.#sentinelAt(id)?.hops === 0) ?? this.pick(0);
  }

  pick(choice: number): number {
    return this.ids[choice % this.ids.length]!;
  }

  zoneOf(member: number): number[] {
    return this.ids.filter((id) => id % 3 === member % 3);
  }

  childrenOf(parent: number): number[] {
    return this.ids.filter((id) => id !== parent && this.#sentinelAt(id)?.peerId === parent);
  }

  async cut(one: number[], other: number[]): Promise<void> {
    if (one.length === 0 || other.length === 0 || one.length + other.length === this.ids.length) return;
    await this.sim.fault({ partition: [one, other], for: "25 s" });
    await this.writeFor(25);
  }

  async interrupt(fault: { pause?: number; linkDown?: object }, choice: number): Promise<void> {
    const length = 5900 - choice;
    // A node measures its pause from its last tick, so up to a second too long.
    const wait = Math.min(2 * (length + 1000), failureTimeout);
    if (fault.pause !== undefined) this.#waitsUntil.set(fault.pause, this.#now() + length + wait);
    await this.sim.fault({ ...fault, for: `${length} ms` } as never);
    await this.sim.advance("10 s");
  }

  async end(ids: number[], choice: number, more = {}): Promise<void> {
    if (this.ids.length - ids.length < 4 || !ids.every((id) => this.#running.has(id))) return;
    for (const id of ids) {
      this.#running.delete(id);
      this.#lastEndedAt = this.#now();
      const fault = [{ powerOff: id }, { crash: id }, { stop: id, drain: "500 ms" }][choice % 3];
      await this.sim.fault({ ...fault, ...more } as never);
    }
  }

  async writeFor(seconds: number): Promise<void> {
    for (let left = seconds; left > 0; left--) {
      await this.sim.advance("1 s");
      const { node, host } = this.#running.get(this.pick(7 * ++this.#writes))!;
      this.#model.write(node, host.now(), { key: `k${this.#writes % 20}`, ttl: this.#writes % 7 ? null : 0 });
    }
  }

  problems(isTree: boolean): string[] {
    const running = this.ids.map((id) => this.#running.get(id)!);
    const nodes = running.map(({ node }) => node);
    const problems = [...this.#problems.slice(0, 3), ...this.#model.problems(nodes, running[0]!.host.now())];
    const links = nodes.flatMap((node) => node.status().client.connStatus).length;
    const depths = this.ids.map((id) => this.#sentinelAt(id)!.hops);
    if (depths.filter((depth) => depth === 0).length !== 1) problems.push(`not one root: depths ${depths}`);
    if (links > (isTree ? nodes.length - 1 : 3 * nodes.length)) problems.push(`${links} links, ${nodes.length} nodes`);
    if (isTree && Math.max(...depths) > 4) problems.push(`too deep: ${depths}`);
    return problems;
  }

  spareGateways(): string[] {
    const gateways = this.ids.filter((id) => id === this.root || this.#sentinelAt(id)!.peerId % 3 !== id % 3);
    return gateways.length > new Set(gateways.map((id) => id % 3)).size ? [`too many gateways: ${gateways}`] : [];
  }

  #now(): number {
    return this.#running.get(this.pick(0))!.host.now();
  }

  #sentinelAt(id: number) {
    return this.#running.get(id)!.node.status().infos.sentinel;
  }
}
