// @ts-check
// One real process of the registry: node main.mjs --service api --url http://127.0.0.1:8001 [--listen HOST:PORT] [--join HOST:PORT]
import { parseArgs } from "node:util";
import { Gossip } from "gossipsim/gossip";
import app, { lookup, watch } from "./registry.mjs";

const { values } = parseArgs({
  options: {
    service: { type: "string", default: "api" },
    url: { type: "string", default: "http://127.0.0.1:8001" },
    listen: { type: "string", default: "127.0.0.1:0" },
    join: { type: "string", multiple: true, default: [] },
  },
});
const { service, url, listen, join } = values;

const node = await Gossip.start({ cluster: "service-registry", listen, join });
console.log(`listening on ${node.address}`);
node.run(app, { service, url });

let shown = "";
watch(node, () => {
  const instances = lookup(node).map((instance) => `${instance.service} at ${instance.url}`);
  const line = `knows ${instances.join(", ")}`;
  if (line !== shown) console.log(line);
  shown = line;
});

for (const signal of ["SIGINT", "SIGTERM"]) process.once(signal, () => node.stop());
