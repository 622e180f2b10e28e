// @ts-check
// npm run bench -- gossipsub [--meshes narrow,default] [--seeds 3] [--emulate none] [--keep FOLDER] [--check]
// The gossipsub module against js-libp2p (examples/gossipsub), on the same connections, network and workload.
// `--keep` stores the library and its runs, which take nearly all the time. `--check` fails beyond 15 %.
import { execFileSync } from "node:child_process";
import { cpSync, existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";
import { table } from "../scripts/docs/blocks.mjs";
import { wholeNumber, words } from "./options.mjs";

const { defineScenario, simulate, Simulation } = await import(new URL("../dist/bundle/index.js", import.meta.url).href);

/** @typedef {{ mesh: string, nodes: number, bytes: number, messages: number }} Case */
/** @typedef {Record<string, number>} Metrics */

/**
 * The same options under the library's names and the module's: the example's own mesh, and the specification's.
 *
 * @type {Record<string, { jsLibp2p: object, module: object }>}
 */
const meshes = {
  narrow: { jsLibp2p: { D: 4 }, module: { D: 4, D_low: 3, D_high: 5, D_lazy: 6, FloodPublish: false } },
  default: { jsLibp2p: { D: 6, Dlo: 4, Dhi: 12, Dscore: 4, Dout: 2, floodPublish: true }, module: {} },
};
const loads = [
  { bytes: 200, messages: 20 },
  { bytes: 100_000, messages: 5 },
];
/** @type {{ label: string, metric: string, unit: (one: Case) => number }[]} */
const columns = [
  { label: "mean arrival, ms", metric: "dissemination.arrival.mean", unit: () => 1e6 },
  { label: "last arrival, ms", metric: "dissemination.t100.mean", unit: () => 1e6 },
  { label: "copies per node", metric: "infos.received", unit: (one) => one.nodes * one.messages },
  { label: "wire kB per node", metric: "bytes.wire", unit: (one) => 1e3 * one.nodes * one.messages },
];
const tolerance = 0.15;
/** The module is cheap, so it draws several meshes on each graph. */
const moduleSeeds = [1, 2, 3, 4, 5];

const { values } = parseArgs({
  options: {
    meshes: { type: "string", default: Object.keys(meshes).join() },
    seeds: { type: "string", default: "3" },
    emulate: { type: "string", default: "js-libp2p" },
    keep: { type: "string" },
    check: { type: "boolean", default: false },
  },
});
const seeds = wholeNumber("seeds", values.seeds);
const cases = words("meshes", values.meshes, Object.keys(meshes)).flatMap((/** @type {string} */ mesh) =>
  [20, 30].flatMap((nodes) => loads.map((load) => ({ mesh, nodes, ...load }))),
);
const here = (/** @type {string} */ path) => fileURLToPath(new URL(path, import.meta.url));

const folder = resolve(values.keep ?? mkdtempSync(join(tmpdir(), "gossipsim-gossipsub-")));
if (values.keep === undefined) process.on("exit", () => rmSync(folder, { recursive: true }));
for (const source of ["../examples/gossipsub", "gossipsub"]) cpSync(here(source), folder, { recursive: true });
if (!existsSync(join(folder, "node_modules")))
  execFileSync("npm", ["ci", "--ignore-scripts", "--prefer-offline", "--no-audit", "--silent"], { cwd: folder });

const rows = [];
for (const one of cases) rows.push([one.mesh, String(one.nodes), `${one.bytes} B`, ...(await compare(one))]);
console.log("js-libp2p / the module, for one message\n");
console.log(table("lrrrrrr", ["mesh", "nodes", "size", ...columns.map(({ label }) => label)], rows));

/** @type {(one: Case) => Promise<string[]>} */
async function compare(one) {
  const [theirs, ours] = [/** @type {Metrics[]} */ ([]), /** @type {Metrics[]} */ ([])];
  for (let seed = 1; seed <= seeds; seed++) {
    const file = join(folder, `${Object.values(one).join("-")}-${seed}.json`);
    if (!existsSync(file)) writeFileSync(file, JSON.stringify(await runLibrary(one, seed)));
    const { metrics, edges } = JSON.parse(readFileSync(file, "utf8"));
    theirs.push(metrics);
    ours.push(...moduleSeeds.map((draw) => runModule(one, edges, 100 * seed + draw)));
  }
  return columns.map(({ metric, unit }) => {
    const mean = (/** @type {Metrics[]} */ runs) =>
      runs.reduce((sum, run) => sum + Number(run[metric]), 0) / runs.length / unit(one);
    const error = mean(ours) / mean(theirs) - 1;
    if (values.check && !(Math.abs(error) <= tolerance)) process.exitCode = 1;
    const percent = `${error < 0 ? "-" : "+"}${Math.abs(100 * error).toFixed(0)} %`;
    return `${mean(theirs).toPrecision(3)} / ${mean(ours).toPrecision(3)} (${percent})`;
  });
}

/** Publishers all over the cluster take turns for about 6 s, once the mesh has formed. @param {Case} one */
function scenarioOf({ nodes, bytes, messages }) {
  return {
    name: "gossipsub",
    duration: "17 s",
    cluster: { nodes },
    network: { sites: { latency: "25 ms" }, host: { up: "50 Mbit/s", down: "50 Mbit/s" } },
    workload: Array.from({ length: messages }, (_, index) => ({
      key: `message:${index}`,
      size: `${bytes} B`,
      from: 1 + Math.floor(((index + 0.5) * nodes) / messages),
      // Not in step with the heartbeats.
      at: `${8000 + (index * 5900) / messages} ms`,
    })),
    measure: { from: "8 s" },
  };
}

/** @type {(one: Case, seed: number) => Promise<{ metrics: Metrics, edges: number[][] }>} */
async function runLibrary(one, seed) {
  console.error(`js-libp2p, ${one.mesh} mesh, ${one.nodes} nodes, ${one.bytes} B, seed ${seed}`);
  const protocol = { program: join(folder, "observed.mjs"), options: meshes[one.mesh]?.jsLibp2p };
  const simulation = await Simulation.start({ ...scenarioOf(one), protocol }, { seed, allowCode: true });
  await simulation.advance("16.99 s");
  const edges = [];
  let received = 0;
  for (let id = 1; id <= one.nodes; id++) {
    const { copies, peers } = await simulation.node(id).observe();
    received += copies;
    for (const peer of peers) if (peer < id) edges.push([id, peer]);
  }
  return { metrics: { ...(await simulation.stop()).metrics, "infos.received": received }, edges };
}

/** @type {(one: Case, edges: number[][], seed: number) => Metrics} */
function runModule(one, edges, seed) {
  const options = { ...meshes[one.mesh]?.module, emulate: values.emulate };
  const protocol = { module: here("../examples/protocols/gossipsub.mjs"), options };
  const cluster = { nodes: one.nodes, overlay: { edges } };
  return simulate(defineScenario({ ...scenarioOf(one), cluster, protocol }), { seed, allowCode: true }).metrics;
}
