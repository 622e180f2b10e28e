import { defineScenario, type ScenarioDefinition, simulate } from "../../../src/index.ts";
import type { App, GossipNode } from "../../../src/node/app/interface.ts";

/** Without compression, so that a value of zeros takes its full size on the wire. */
export function cluster(more: object = {}) {
  const { network = { sites: { latency: "1 ms" } } } = more as { network?: object };
  return defineScenario({
    name: "app",
    duration: "10 s",
    cluster: { nodes: 5 },
    workload: [],
    ...more,
    network: { transport: { compression: "none" }, ...network },
  } as ScenarioDefinition);
}

/** Runs an application, and gives the last process of each node with all departures that any has seen. */
export function watch(more: object, app: App = () => {}, seed = 1) {
  const nodes = new Map<number, GossipNode>();
  const leaves: { second: number; node: number; what: string; member: number }[] = [];
  let epoch = 0;
  const watched: App = (node, host) => {
    epoch ||= host.now();
    nodes.set(node.id, node);
    node.on("leave", ({ id }, what) => {
      leaves.push({ second: (host.now() - epoch) / 1000, node: node.id, what, member: id });
    });
    return app(node, host);
  };
  const run = simulate(cluster(more), { app: watched, seed });
  return { run, nodes, leaves, sizeAt: (id: number) => nodes.get(id)!.members().length };
}

export const upTo = (count: number) => Array.from({ length: count }, (_, index) => index + 1);
