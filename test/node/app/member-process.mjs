// Runs nodes for its parent: one for each message with options. Each time that it is asked, it tells what they know.
import { Gossip } from "../../../dist/bundle/gossip.js";

const nodes = [];

process.on("message", async ({ start, write }) => {
  if (start !== undefined) nodes.push(await Gossip.start(start));
  if (write !== undefined) for (const node of nodes) node.addInfo(`${write}:${node.id}`, node.address);
  process.send(
    nodes.map((node) => ({
      address: node.address,
      members: node.members().map(({ address }) => address),
      infos: Object.fromEntries(node.getInfos("")),
      sentinel: node.status().connectivity.sentinelNodeId,
    })),
  );
});
process.on("disconnect", () => process.exit());
