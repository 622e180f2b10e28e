import { test, vi } from "vitest";
import { CockroachNode } from "../../../src/cockroach/node.ts";
import { Simulation } from "../../../src/index.ts";
import type { App, AppHost, GossipNode } from "../../../src/node/app/interface.ts";
import fc from "../../property.ts";
import { isRelease } from "../../tier.ts";
import { Model } from "./model.ts";

/** Node 1 crashes at once, and lends its address to a load balancer. That is the only join address. */
const balancerId = 1;
/** Seconds. Until then, the balancer keeps even and odd nodes apart, so they found two clusters. */
const mixedAt = 12;
const churnAt = 75;

/** How many seconds healing may take. A dial through the balancer finds the other cluster only by chance. */
const bounds = { merge: 60, partition: 10, stop: 10 };

const episodes = {
  async partition(deployment, choice) {
    const zone = deployment.ids.filter((id) => id % 3 === deployment.pick(choice) % 3);
    await deployment.sim.partition(zone, "rest");
    await deployment.sim.advance(`${2 + (choice % 39)} s`);
    for (const id of deployment.ids) deployment.write(id);
    await deployment.sim.heal();
    await deployment.expectHealed("partition");
  },
  async stopBehindSilentParent(deployment, choice) {
    const { sim, ids } = deployment;
    const leaves = ids.filter((id) => deployment.parentOf(id) !== 0 && !ids.some((c) => deployment.parentOf(c) === id));
    const leaf = leaves[choice % leaves.length]!;
    const parent = deployment.parentOf(leaf);
    await sim.fault({ powerOff: parent });
    await sim.advance(`${1 + (choice % 3000)} ms`);
    const key = deployment.write(leaf);
    for (const id of [parent, leaf]) deployment.running.delete(id);
    await sim.node(leaf).stop();
    await sim.until(() => deployment.nodes.every((node) => node.getInfo(key)), { timeout: `${bounds.stop} s` });
    await sim.advance("24 s");
  },
} satisfies Record<string, (deployment: Deployment, choice: number) => Promise<void>>;

const names = Object.keys(episodes) as (keyof typeof episodes)[];

const deploymentHistories = fc.noBias(
  fc.record({
    nodes: fc.integer({ min: 9, max: 15 }),
    seed: fc.integer({ min: 1, max: 1000 }),
    hasLocality: fc.boolean(),
    latency: fc.constantFrom("1 ms", "30 ms"),
    /** Ten pods come and go in each. */
    waves: fc.constantFrom(0, 3, 11, 11),
    podsCrash: fc.boolean(),
    /** Otherwise the balancer would hide a slow search among former members. */
    losesBalancer: fc.boolean(),
    order: fc.shuffledSubarray([...names, ...names], { minLength: 3 }),
    choice: fc.nat(99_999),
  }),
);

type DeploymentHistory = typeof deploymentHistories extends fc.Arbitrary<infer Value> ? Value : never;

/** Throws if the cluster heals late, or loses a write. */
async function checkDeployment(history: DeploymentHistory): Promise<void> {
  const deployment = new Deployment(history.nodes);
  const { dial } = CockroachNode.prototype;
  const balancer = vi.spyOn(CockroachNode.prototype, "dial");
  balancer.mockImplementation(function (this: CockroachNode, address, handler) {
    return dial.call(this, deployment.route(this.id, address), handler);
  });
  try {
    const sim = await Simulation.start(scenarioOf(history) as never, { seed: history.seed, app: deployment.app });
    deployment.sim = sim;
    await sim.advance(`${mixedAt} s`);
    for (const id of deployment.ids) deployment.write(id);
    deployment.isMixed = true;
    await deployment.expectHealed("merge");
    await sim.advance(`${Math.round(churnAt + 3 * history.waves + 24 - sim.now / 1e9)} s`);
    deployment.hasBalancer = !history.losesBalancer;
    for (const [step, name] of history.order.entries()) {
      await episodes[name](deployment, history.choice >> step);
      await sim.advance("3 s");
    }
    await deployment.expectHealed("stop");
  } finally {
    balancer.mockRestore();
    await deployment.sim?.stop();
  }
}

function scenarioOf({ nodes, hasLocality, latency, waves, podsCrash }: DeploymentHistory) {
  const group = (name: string, nodes: number, at: number) => ({
    name,
    nodes,
    site: "round-robin",
    startDelay: `${at} s`,
  });
  const pods = Array.from({ length: waves }, (_, wave) => group(`wave${wave}`, 10, churnAt + 3 * wave));
  const ends = pods.map(({ name }, wave) => ({
    at: `${churnAt + 3 * wave + 2} s`,
    ...(podsCrash ? { crash: name } : { stop: name, drain: "500 ms" }),
  }));
  return {
    cluster: {
      groups: [group("balancer", 1, 0), group("main", nodes, 2), ...pods],
      join: { first: 1 },
      start: { within: "1 s", order: "ids" },
      ...(hasLocality && { locality: "region={site}" }),
    },
    network: { sites: { names: ["a", "b", "c"], latency, within: "0.25 ms" }, transport: { compression: "none" } },
    faults: [{ at: "1.5 s", crash: balancerId }, ...ends],
  };
}

class Deployment {
  sim!: Simulation;
  isMixed = false;
  hasBalancer = true;
  /** Without the pods that come and go. */
  readonly running = new Map<number, { node: GossipNode; host: AppHost }>();
  readonly #model = new Model();
  readonly #size: number;
  #balancer = "";
  #writes = 0;

  constructor(size: number) {
    this.#size = size;
  }

  readonly app: App = (node, host) => {
    if (node.id === balancerId) this.#balancer = node.address;
    if (node.id === balancerId || node.id > balancerId + this.#size) return;
    this.running.set(node.id, { node, host });
    this.#model.watch(node);
  };

  get ids(): number[] {
    return [...this.running.keys()];
  }

  get nodes(): GossipNode[] {
    return [...this.running.values()].map(({ node }) => node);
  }

  pick(choice: number): number {
    return this.ids[choice % this.ids.length]!;
  }

  parentOf(id: number): number {
    const { hops, peerId } = this.running.get(id)!.node.status().infos.sentinel!;
    return hops === 0 ? 0 : peerId;
  }

  route(caller: number, address: string): string {
    const backends = [...this.running.values()].filter(({ node }) => this.isMixed || node.id % 2 === caller % 2);
    if (address !== this.#balancer || !this.hasBalancer || backends.length === 0) return address;
    return backends[Math.floor(backends[0]!.host.random() * backends.length)]!.node.address;
  }

  /** Returns the key, which is new. */
  write(id: number): string {
    const { node, host } = this.running.get(id)!;
    const key = `k${this.#writes++}`;
    this.#model.write(node, host.now(), { key, ttl: null });
    return key;
  }

  async expectHealed(after: keyof typeof bounds): Promise<void> {
    const problems = () => this.#model.problems(this.nodes, this.running.get(this.pick(0))!.host.now());
    for (let left = bounds[after]; left > 0 && problems().length > 0; left--) await this.sim.advance("1 s");
    if (problems().length > 0) throw new Error(`${bounds[after]} s after a ${after}: ${problems()[0]}`);
  }
}

test("behind a balancer and after churn, clusters merge in time and keep the last writes", {
  timeout: 3_600_000,
}, async () => {
  const numRuns = Number(process.env.HISTORIES ?? (isRelease ? 150 : 8));
  await fc.assert(fc.property(deploymentHistories, checkDeployment), { numRuns, endOnFailure: true });
});

test.each([false, true])("a long partition heals in time after 110 pods have gone (crashed: %s)", (podsCrash) => {
  const cluster = { nodes: 9, seed: 1, hasLocality: false, latency: "1 ms" } as const;
  return checkDeployment({ ...cluster, waves: 11, podsCrash, losesBalancer: true, order: ["partition"], choice: 30 });
});
