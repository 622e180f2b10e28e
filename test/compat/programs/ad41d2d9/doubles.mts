import { type SimulatedNode, type SimulateOptions, Simulation } from "gossipsim";
import { type App, type AppHost, Gossip, type GossipNode, type TimeSpan } from "gossipsim/gossip";

declare const stub: () => never;
const methods = {
  id: 1,
  address: "a:1",
  addInfo: stub,
  removeInfo: stub,
  getInfo: stub,
  getInfos: stub,
  subscribe: stub,
  members: stub,
  on: stub,
  status: stub,
  stop: stub,
  async ready(_?: { readonly timeout?: TimeSpan }) {},
};
const host: AppHost = { options: {}, now: stub, random: stub, after: stub, every: stub };
let node: GossipNode = methods;
// biome-ignore lint/suspicious/noExplicitAny: users write this.
let real: Gossip = { ...methods, setTls: stub, run: (app: App<any>) => void app(node, host) };
export let simulated: SimulatedNode = methods;

// Its own members may have the names of later methods.
declare const Base: new () => typeof methods;
class Recording extends Base implements GossipNode {
  metrics: string[] = [];
  once() {
    return this;
  }
}

const app: App = (own) => own.addInfo("k", 1);
for (const double of [node, real, new Recording()]) app(double, host);

const options: SimulateOptions = { app };
const sim: Simulation = await Simulation.start<GossipNode>(stub(), options);
simulated = sim.node(1);
export const first = <Node,>(of: Simulation<Node>): SimulatedNode<Node> => of.node(1);
node = real = await Gossip.start();
(await Gossip.start()).run(app);

const double: Gossip = real;
Gossip.start = async () => double;
export const mocked: typeof Gossip = { start: async (options) => ({ ...double, id: options?.id ?? 1 }) };
export const resolved: Awaited<ReturnType<typeof Gossip.start>> = double;
