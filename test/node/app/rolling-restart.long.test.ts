import { expect, test } from "vitest";
import { Simulation } from "../../../src/index.ts";
import type { App, GossipNode } from "../../../src/node/app/interface.ts";
import { driverOf } from "../../../src/runner/drivers.ts";
import { begin } from "../../../src/simulation/run.ts";
import fc from "../../property.ts";
import { isRelease } from "../../tier.ts";
import { cluster } from "./watch.ts";

const restarts = fc.record({
  seed: fc.integer({ min: 1, max: 1000 }),
  nodes: fc.integer({ min: 2, max: 5 }),
  policy: fc.constantFrom("shipped", "regional"),
  latency: fc.constantFrom("10 ms", "200 ms"),
  isGraceful: fc.boolean(),
  /** Seconds from one node's `ready()` to the next one's end. */
  gap: fc.integer({ min: 0, max: 10 }),
});

test("in a rolling restart over slow links, each node has every key when it is ready", async () => {
  const property = fc.property(restarts, ({ seed, nodes, policy, latency, isGraceful, gap }) => {
    const network = { sites: { latency }, host: { up: "1 Mbit/s" } };
    const scenario = cluster({
      duration: "1 h",
      cluster: { nodes, join: { first: nodes } },
      protocol: { policy },
      network,
      workload: [{ appKeys: ["*"] }],
    });
    const ready = new Map<number, { node: GossipNode; keys: number }>();
    const app: App = (node) => void node.ready().then(() => ready.set(node.id, { node, keys: node.getInfos("").size }));
    const { world, scheduler } = begin(driverOf(scenario, { app }), { seed, probes: [] });
    const wait = (seconds: number, isOver = () => false) => {
      for (let left = 10 * seconds; left > 0 && !isOver(); left--) scheduler.run(scheduler.now + 1e8);
    };
    wait(20);
    for (let index = 0; index < 12; index++)
      ready.get(1 + (index % 2))!.node.addInfo(`k${index}`, new Uint8Array(50_000));
    wait(60);
    for (let turn = 0; turn < 2 * nodes; turn++) {
      const id = 1 + (turn % nodes);
      let hasStopped = !isGraceful;
      if (isGraceful)
        ready
          .get(id)!
          .node.stop()
          .then(() => (hasStopped = true));
      else world.machine(id).hold("down");
      wait(120, () => hasStopped);
      ready.delete(id);
      wait(1);
      world.machine(id).release("down");
      wait(120, () => ready.has(id));
      expect(ready.get(id)?.keys, `turn ${turn}`).toBe(12);
      wait(gap);
    }
  });
  await fc.assert(property, { numRuns: Number(process.env.HISTORIES ?? (isRelease ? 100 : 10)) });
});

test("quick graceful restarts in any order split nothing, and fail nobody", async () => {
  const orders = fc.array(fc.noBias(fc.integer({ min: 1, max: 5 })), { minLength: 40, maxLength: 40 });
  const property = fc.property(orders, async (order) => {
    const [nodes, reasons] = [new Map<number, GossipNode>(), new Set<string>()];
    const app: App = (node) => {
      nodes.set(node.id, node);
      node.on("leave", (_, reason) => reasons.add(reason));
    };
    const scenario = { cluster: { nodes: 5, join: { nodes: [4, 5] } }, network: { sites: { latency: "2 ms" } } };
    const sim = await Simulation.start(scenario, { app });
    await sim.advance("5 s");
    for (const id of order) {
      await sim.fault({ stop: [id], drain: "50 ms", restart: "100 ms" });
      await sim.advance("600 ms");
      for (const node of nodes.values()) expect(node.members()).toEqual(nodes.get(id)!.members());
    }
    await sim.stop();
    expect([...reasons]).toEqual(["left"]);
  });
  await fc.assert(property, { numRuns: isRelease ? 50 : 5 });
});
