import { randomUUID } from "node:crypto";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { defineScenario } from "../../../src/index.ts";
import type { App, GossipNode } from "../../../src/node/app/interface.ts";
import { Gossip } from "../../../src/node/index.ts";
import type { RealNode } from "../../../src/node/process/real-node.ts";
import { driverOf } from "../../../src/runner/drivers.ts";
import { fanOut } from "../../../src/simulation/trace.ts";
import { World } from "../../../src/simulation/world.ts";
import { until } from "../grpc/support.ts";

/** Nodes with the ids 1 to 3, of which 1 founds the cluster. */
export interface Cluster {
  /** Starts a process of that node, also after a crash. */
  start(id: number, app?: App): Promise<GossipNode>;
  crash(id: number): Promise<void>;
  /** Lets time pass until the condition holds. */
  until(condition: () => boolean): Promise<void>;
  end(): Promise<void>;
}

export function realCluster(failureTimeout: string): Cluster {
  const folder = mkdtempSync(join(tmpdir(), "gossipsim-contract-"));
  const cluster = randomUUID();
  const nodes = new Map<number, Gossip>();
  return {
    async start(id, app = () => {}) {
      const peers = id === 1 ? [] : [nodes.get(1)!.address];
      const addressFile = join(folder, `${id}.json`);
      const node = await Gossip.start({ id, cluster, join: peers, addressFile, failureTimeout });
      nodes.set(id, node);
      node.run(app);
      return node;
    },
    crash: (id) => crash(nodes.get(id)!),
    until,
    async end() {
      await Promise.all([...nodes.values()].map((node) => (node as RealNode).hasStopped || node.stop()));
      rmSync(folder, { recursive: true });
    },
  };
}

/** Ends a real node without its goodbye. */
export function crash(node: Gossip): Promise<void> {
  (node as RealNode).crash();
  return new Promise((resolve) => (node as RealNode).platform.exit(resolve));
}

export function simulatedCluster(failureTimeout: string): Cluster {
  const scenario = defineScenario({
    name: "contract",
    duration: "10 min",
    cluster: { nodes: 3 },
    network: { sites: { latency: "1 ms" } },
    protocol: { preset: "cockroach-25.4" },
    workload: [{ appKeys: ["*"], failureTimeout }],
  });
  const apps = new Map<number, App>();
  const started = new Map<number, GossipNode>();
  const each: App = (node, host) => {
    started.set(node.id, node);
    return apps.get(node.id)?.(node, host);
  };
  const { code } = driverOf(scenario, { app: each });
  const world = new World(scenario, { seed: 1, trace: fanOut([]), encodes: true }, code);
  const { scheduler } = world;
  const wait = async (condition: () => boolean) => {
    while (!condition()) {
      if (scheduler.now > scenario.duration) throw new Error(`never: ${condition}`);
      scheduler.run(scheduler.now + 1e6);
    }
  };
  return {
    async start(id, app = () => {}) {
      apps.set(id, app);
      started.delete(id);
      world.machine(id).release("down");
      await wait(() => started.has(id));
      return started.get(id)!;
    },
    crash: async (id) => world.machine(id).hold("down"),
    until: wait,
    async end() {},
  };
}
