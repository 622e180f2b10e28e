// 0.3.0 inferred the types of `nodes` and `node`. Declaring them is the remedy of docs/compatibility.md.
import type { SimulatedNode, Simulation } from "gossipsim";
import { Gossip } from "gossipsim/gossip";

const joinTo = (seed: Gossip): Promise<Gossip> => Gossip.start({ join: [seed.address] });
export async function cluster(size: number) {
  const first = await Gossip.start();
  const nodes: Gossip[] = [first];
  while (nodes.length < size) nodes.push(await joinTo(first));
  return nodes;
}

const pick = (sim: Simulation, id: number): SimulatedNode => sim.node(id);
export function leader(sim: Simulation) {
  let node: SimulatedNode = sim.node(1);
  node = pick(sim, 2);
  return node;
}
