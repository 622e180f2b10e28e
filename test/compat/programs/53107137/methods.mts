import { type PublishingNode, type Scenario, Simulation, simulate } from "gossipsim";
import { type FullApp, type FullGossipNode, Gossip, type Member } from "gossipsim/gossip";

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
