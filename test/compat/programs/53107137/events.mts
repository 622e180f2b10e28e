import { on, once } from "node:events";
import { Gossip } from "gossipsim/gossip";

const node = await Gossip.start();
export const [member] = await once(node, "join", { signal: AbortSignal.timeout(1) });
for await (const [, reason] of on(node, "leave")) node.on("join", () => reason)();
const { metrics } = await Gossip.start();
metrics().gauges.members satisfies number;
