// Starts a node with the given options in each of three workers, and prints their ids once each knows all three.
import cluster from "node:cluster";
import { once } from "node:events";
import { Gossip } from "../../../dist/bundle/gossip.js";

if (cluster.isPrimary) {
  const workers = [1, 2, 3].map(() => cluster.fork());
  console.log(JSON.stringify(await Promise.all(workers.map(async (worker) => (await once(worker, "message"))[0]))));
  for (const worker of workers) worker.process.kill();
} else {
  const node = await Gossip.start(JSON.parse(process.argv[2]));
  await node.ready();
  node.addInfo(`worker:${cluster.worker.id}`, true);
  node.subscribe("worker:", () => node.getInfos("worker:").size === 3 && process.send(node.id));
}
