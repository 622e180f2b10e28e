/** Compiles against the declarations of 0.3.0. A change that needs an edit here breaks users' tests. */
export const releasedDoubles = `
  import { type SimulatedNode, Simulation, type SimulateOptions } from "./index.js";
  import { type App, type AppHost, Gossip, type GossipNode, type TimeSpan } from "./node/index.js";

  declare const stub: () => never;
  const methods = {
    id: 1, address: "a:1", addInfo: stub, removeInfo: stub, getInfo: stub, getInfos: stub, subscribe: stub,
    members: stub, on: stub, status: stub, stop: stub, async ready(_?: { readonly timeout?: TimeSpan }) {},
  };
  const host: AppHost = { options: {}, now: stub, random: stub, after: stub, every: stub };
  let node: GossipNode = methods;
  let real: Gossip = { ...methods, setTls: stub, run: (app: App<any>) => void app(node, host) };
  let simulated: SimulatedNode = methods;

  // Its own members may have the names of later methods.
  declare const Base: new () => typeof methods;
  class Recording extends Base implements GossipNode {
    metrics: string[] = [];
    once() { return this; }
  }

  const app: App = (own) => own.addInfo("k", 1);
  for (const double of [node, real, new Recording()]) app(double, host);

  const options: SimulateOptions = { app };
  const sim: Simulation = await Simulation.start<GossipNode>(stub(), options);
  simulated = sim.node(1);
  const first = <Node>(of: Simulation<Node>): SimulatedNode<Node> => of.node(1);
  node = real = await Gossip.start();
  (await Gossip.start()).run(app);

  const double: Gossip = real;
  Gossip.start = async () => double;
  const mocked: typeof Gossip = { start: async (options) => ({ ...double, id: options?.id ?? 1 }) };
  const resolved: Awaited<ReturnType<typeof Gossip.start>> = double;
`;

/** Uses the methods that 0.3.0 lacks, wherever the library hands out a node. */
export const addedMethods = `
  import { type PublishingNode, type Scenario, simulate, Simulation } from "./index.js";
  import { type FullApp, type FullGossipNode, Gossip, type Member } from "./node/index.js";

  declare const scenario: Scenario;
  const app: FullApp = (node) => node.once("join", () => node.metrics());
  await using real = await Gossip.start();
  real satisfies FullGossipNode;
  await new Promise<Member>((resolve) => real.once("join", resolve));
  real.run(app);
  real.run((node) => void node.metrics());
  real.run((node, host) => node.addInfo(host.options.key, node.metrics()), { key: "k" });
  simulate(scenario, { app });

  const sim: Simulation = await Simulation.start(scenario, { app: (node) => void node.metrics() });
  (await sim.node(1).metrics()).gauges.members satisfies number;
  await sim.node(1).once("leave", ({ id }, reason) => [id, reason]);
  await sim.node(1).removeListener("join", () => {});
  // @ts-expect-error: other protocols have no such method
  (await Simulation.start<PublishingNode>(scenario)).node(1).metrics();
`;

export const nodeEvents = `
  /// <reference types="node" />
  import { on, once } from "node:events";
  import { Gossip } from "./node/index.js";

  const node = await Gossip.start();
  const [member] = await once(node, "join", { signal: AbortSignal.timeout(1) });
  for await (const [, reason] of on(node, "leave")) node.on("join", () => {})();
  const { metrics } = await Gossip.start();
  metrics().gauges.members satisfies number;
`;
