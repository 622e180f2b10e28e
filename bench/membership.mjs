// @ts-check
// Usage: membership [--nodes 10,50,200,500] [--parts idle,write,failures,real] [--seeds 1] [--checkout DIR]
// The library with its defaults and an empty application, simulated in three sites 20 ms apart: idle traffic in minutes
// 5 to 10, t99 of a write after 5 minutes, and failure detection. `real` compares eight real nodes with their simulation.
import { resolve } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { pathToFileURL } from "node:url";
import { parseArgs } from "node:util";
import { wholeNumber, words } from "./options.mjs";

const { values } = parseArgs({
  options: {
    nodes: { type: "string", default: "10,50,200,500" },
    parts: { type: "string", default: "idle,write,failures,real" },
    seeds: { type: "string", default: "1" },
    checkout: { type: "string", default: resolve(import.meta.dirname, "..") },
  },
});
/** @param {string} name */
const load = (name) => import(pathToFileURL(resolve(values.checkout, "dist/bundle", name)).href);
const { defineScenario, metricOf, simulate } = await load("index.js");

/** @typedef {import("#built/node/app/interface").App} App */
/** @typedef {{ nodes: number, seed: number }} Size */

/** @param {Size} size @param {number} seconds @param {App} app @param {{ loss?: string, [field: string]: unknown }} more */
function run({ nodes, seed }, seconds, app, { loss = "0 %", ...more } = {}) {
  const network = { sites: { names: ["a", "b", "c"], latency: "20 ms", within: "0.5 ms" }, loss };
  // These are the defaults, but a checkout of 0.2 has to be told.
  const protocol = { preset: "cockroach-25.4", dialBreaker: false };
  const fields = { name: "membership", duration: `${seconds} s`, cluster: { nodes }, network, protocol, workload: [] };
  return simulate(defineScenario({ ...fields, ...more }), { app, seed });
}

/** @param {Size} size */
function idle(size) {
  const result = run(size, 600, () => {}, { measure: { from: "5 min" } });
  return `${Math.round(metricOf(result, "bytes.wire") / 300 / size.nodes)} wire B/s per node`;
}

/** Ten nodes write once each. @param {Size} size */
function write(size) {
  /** @type {Map<string, number[]>} */
  const delays = new Map();
  run(size, 315, (node, host) => {
    const turn = node.id / Math.floor(size.nodes / 10);
    if (Number.isInteger(turn) && turn <= 10)
      host.after(`${300 + turn} s`, () => node.addInfo(`w:${turn}`, host.now()));
    node.subscribe("w:", (key, at) => delays.set(key, [...(delays.get(key) ?? []), host.now() - Number(at)]));
  });
  const t99 = [...delays.values()].map((all) => all[Math.ceil(0.99 * size.nodes) - 1] ?? Number.POSITIVE_INFINITY);
  return `mean t99 ${Math.round(t99.reduce((a, b) => a + b) / t99.length)} ms`;
}

/** The nodes `gone` are lost to the others at 20 s. @param {Size} size @param {number[]} gone @param {{}} more */
function detection(size, gone, more, seconds = 60) {
  let [start, last, noticed, wrong] = [0, 0, 0, 0];
  /** @type {App} */
  const app = (node, host) => {
    start ||= host.now();
    node.on("leave", ({ id }) => {
      if (gone.includes(id) === gone.includes(node.id)) wrong++;
      else last = host.now() - start - 20_000;
      if (gone.includes(id) && !gone.includes(node.id)) noticed++;
    });
  };
  run(size, seconds, app, { ...more, cluster: { nodes: size.nodes, start: { within: "10 ms" } } });
  const time = noticed === gone.length * (size.nodes - gone.length) ? `${(last / 1000).toFixed(1)} s` : "NOT NOTICED";
  return `${gone.length === 0 ? "" : `${time}, `}${wrong} false`;
}

/** @param {Size} size */
function failures(size) {
  const ids = Array.from({ length: size.nodes }, (_, index) => index + 1);
  const [third, rest] = [ids.filter((id) => id % 3 === 1), ids.filter((id) => id % 3 !== 1)];
  /** @param {number[]} gone */
  const powerOff = (gone) => detection(size, gone, { faults: [{ at: "20 s", powerOff: gone }] });
  return [
    `power-off of the last ${powerOff([size.nodes])}`,
    `of the first ${powerOff([1])}`,
    `of a third ${powerOff(third)}`,
    `partition ${detection(size, third, { faults: [{ at: "20 s", partition: [third, rest] }] })}`,
    `ten minutes of 5 % loss ${detection(size, [], { loss: "5 %" }, 600)}`,
  ].join("; ");
}

async function real() {
  const { Gossip } = await load("gossip.js");
  let bytes = 0;
  /** @type {App} */
  const app = (node, host) => {
    const sent = () => Number(node.status().server.metrics.bytesSent);
    host.after("15 s", () => (bytes -= sent()));
    host.after("75 s", () => (bytes += sent()));
  };
  run({ nodes: 8, seed: 1 }, 80, app);
  const simulated = bytes;
  bytes = 0;
  const nodes = [await Gossip.start()];
  while (nodes.length < 8) nodes.push(await Gossip.start({ join: [nodes[0].address] }));
  for (const node of nodes) node.run(app);
  await sleep(77_000);
  await Promise.all(nodes.map((node) => node.stop()));
  return `payload B/s per node: ${(bytes / 480).toFixed(1)} real, ${(simulated / 480).toFixed(1)} simulated`;
}

const parts = words("parts", values.parts, ["idle", "write", "failures", "real"]);
for (const nodes of values.nodes.split(",").map((text) => wholeNumber("nodes", text))) {
  for (let seed = 1; seed <= wholeNumber("seeds", values.seeds); seed++) {
    for (const [name, part] of Object.entries({ idle, write, failures }))
      if (parts.includes(name)) console.log(`${nodes} nodes, seed ${seed}: ${part({ nodes, seed })}`);
  }
}
if (parts.includes("real")) console.log(`8 nodes: ${await real()}`);
