// @ts-check
// One process of the registry, which answers GET /SERVICE with that service's instances. service.yaml simulates this file.
// For real: node main.mjs --service api --url http://127.0.0.1:8001 [--listen HOST:PORT] [--join HOST:PORT] [--port PORT]
import { once } from "node:events";
import { createServer } from "node:http";
import { basename } from "node:path";
import { parseArgs } from "node:util";
import { Gossip } from "gossipsim/gossip";
import app, { lookup } from "./registry.mjs";

/** @param {{ service: string, url: string, listen: string, join: string[], port: string }} settings */
async function serve({ service, url, listen, join, port }) {
  const node = await Gossip.start({ cluster: "service-registry", listen, join });
  node.run(app, { service, url });
  const server = createServer((request, response) =>
    response.end(JSON.stringify(lookup(node, request.url?.slice(1) || undefined))),
  );
  await once(server.listen(Number(port), "127.0.0.1"), "listening");
  for (const signal of ["SIGINT", "SIGTERM"]) process.once(signal, () => node.stop().then(() => process.exit()));
  return node;
}

/** The simulator's entry point. @param {import("gossipsim").ProgramHost} host */
export default async function ({ address, seeds, options }) {
  const [listen, join] = [`${address}:7946`, seeds.map((seed) => `${seed}:7946`)];
  await serve({ service: String(options.service), url: `http://${address}:8001`, listen, join, port: "8500" });
  return { lookup: async (service = "") => (await fetch(`http://127.0.0.1:8500/${service}`)).json() };
}

if (basename(process.argv[1] ?? "") === "main.mjs") {
  const { values } = parseArgs({
    options: {
      service: { type: "string", default: "api" },
      url: { type: "string", default: "http://127.0.0.1:8001" },
      listen: { type: "string", default: "127.0.0.1:0" },
      join: { type: "string", multiple: true, default: [] },
      port: { type: "string", default: "0" },
    },
  });
  const node = await serve(values);
  console.log(`listening on ${node.address}`);

  let shown = "";
  node.subscribe("service:", () => {
    const instances = lookup(node).map((instance) => `${instance.service} at ${instance.url}`);
    const line = `knows ${instances.join(", ")}`;
    if (line !== shown) console.log(line);
    shown = line;
  });
}
