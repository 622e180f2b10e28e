// @ts-check
// The rows of the benchmark of features, and their inputs.
import { join } from "node:path";
import seedrandom from "seedrandom";
import { repository } from "../whole-run.mjs";

/**
 * @typedef {object} Row
 * @property {string} name
 * @property {string} [command] What follows `gossipsim`, or `api` and a case of api.mjs. By default, `plainCommand`.
 * @property {Record<string, unknown>} [fields] They replace those of the plain scenario, which is in `s.yaml`.
 * @property {number} [runs] How many runs the command asks for; 1 by default.
 * @property {string} [after] A command that comes first, with the cache on, and is not timed.
 *
 * @typedef {{ nodes: number, keys: number, rounds: number, seed: number }} Size
 */

export const plainCommand = "run s.yaml --json --jobs 1 --allow-code";

const example = (/** @type {string} */ path) => join(repository, "examples", path);
const sites = ["eu", "us", "asia"];

/**
 * Each node publishes its keys for some rounds. The seed draws the latencies, the period and the size of the values.
 *
 * @type {(size: Size) => { version: 2, network: object, workload: Record<string, unknown>[] } & Record<string, unknown>}
 */
export function plainScenario({ nodes, keys, rounds, seed }) {
  const random = seedrandom(`features ${seed}`);
  const between = (/** @type {number} */ low, /** @type {number} */ high) => Math.round(low + random() * (high - low));
  const [period, latency, size] = [between(8, 12), between(10, 60), between(50, 200)];
  return {
    version: 2,
    seed,
    nodes,
    ...(rounds > 3 && { duration: `${(rounds + 1) * period} s` }),
    network: { sites: { names: sites, latency: `${latency} ms`, within: "0.5 ms" } },
    workload: Array.from({ length: keys }, (_, key) => ({
      key: `load${key}:{node}`,
      every: `${period} s`,
      size: `${size} B`,
    })),
  };
}

/**
 * The files that some rows read, by name.
 *
 * @type {(size: Size) => Record<string, string>}
 */
export function inputFiles({ nodes, seed }) {
  const random = seedrandom(`files ${seed}`);
  const draw = (/** @type {number} */ most) => 1 + Math.floor(random() * most);
  const ids = Array.from({ length: nodes }, (_, index) => index + 1);
  const lines = (/** @type {string} */ header, /** @type {string[]} */ rows) => `${[header, ...rows].join("\n")}\n`;
  return {
    "graph.csv": lines(
      "source,target",
      ids.slice(1).map((id) => `${id},${draw(id - 1)}`),
    ),
    "latencies.csv": lines(
      "from,to,latency_ms",
      ids.flatMap((from) => ids.slice(from).map((to) => `site${from},site${to},${draw(80)}`)),
    ),
    "outages.csv": lines(
      "node,start,duration",
      ids.filter((id) => id % 10 === 0).map((id) => `${id},${10 + draw(15)} s,${draw(8)} s`),
    ),
    "values.yaml": `ingester:\n  replicas: ${nodes}\n  zoneAwareReplication: { enabled: true }\nstore_gateway: { replicas: 3 }\n`,
  };
}

const presets = [
  ..."1.0 2.0 2.1 19.1 19.2 21.2 22.1 22.2 23.1 24.1 24.3".split(" ").map((release) => `cockroach-${release}`),
  ..."greatdb gossipsim memberlist-lan memberlist-wan memberlist-local".split(" "),
  ..."serf-lan serf-wan consul-lan consul-wan dskit".split(" "),
];

const during = { at: "15 s", for: "10 s" };
const outage = { at: "15 s", restart: "10 s" };
/** @type {Record<string, unknown>} */
const faults = {
  partition: { partition: ["eu", "rest"], ...during },
  crash: { crash: { random: "10 %" }, ...outage },
  powerOff: { powerOff: { random: "10 %" }, ...outage },
  stop: { stop: { random: "10 %" }, drain: "1 s", ...outage },
  upgrade: {
    upgrade: { nodes: [4, 5, 6], to: "cockroach-24.3" },
    at: "15 s",
    each: "3 s",
    drain: "1 s",
    restart: "1 s",
  },
  pause: { pause: { random: "10 %" }, ...during },
  slow: { slow: { nodes: "eu", factor: "x10" }, ...during },
  clock: { clock: { nodes: "eu", offset: "400 ms" }, ...during },
  churn: { churn: { rate: "20 %/min", down: "10 s" } },
  replay: { replay: "outages.csv" },
  degrade: { degrade: { between: ["eu", "us"], loss: "5 %", latency: "x3" }, ...during },
  linkDown: { linkDown: { between: ["eu", "us"] }, ...during },
};

const overlays = "cluster.overlay=self-organizing,random,two-level";
const gate = { baseline: { threshold: "5 %" }, seed: undefined, seeds: 5 };
const tuning = { tune: { minimize: "bytes.wire", runs: 14, confirm: 2, "protocol.batchDelay": ["5 ms", "50 ms"] } };

/**
 * `node`, `tap`, `worker` and `--real` take real time: the benchmark `node` measures their code.
 *
 * @type {(plain: ReturnType<typeof plainScenario>) => Row[]}
 */
export const rowsOf = ({ network, workload }) => [
  { name: "plain" },
  { name: "run, with charts and page", command: "run s.yaml --jobs 1" },
  { name: "run, from the cache", command: "run s.yaml --json", after: "run s.yaml --json" },
  { name: "run --wire encoded", command: "run s.yaml --json --wire encoded" },
  { name: "run --status", command: "run s.yaml --no-charts --no-html --status 10s" },
  { name: "compare", command: `compare s.yaml --jobs 1 --seeds 1 --vary ${overlays}`, runs: 3 },
  { name: "sweep", command: `sweep s.yaml --jobs 1 --seeds 1 --vary ${overlays}`, runs: 3 },
  { name: "check --update", command: "check s.yaml --jobs 1 --update", fields: gate, runs: 5 },
  { name: "check, from the cache", command: "check s.yaml", after: "check s.yaml --update", fields: gate, runs: 5 },
  { name: "tune", command: "tune s.yaml --jobs 1", fields: tuning, runs: 14 },
  { name: "explore", command: "explore s.yaml --jobs 1 --metric dissemination.t99.max --runs 4 --shrink 0", runs: 4 },
  { name: "explain --key", command: "explain s.yaml --key load0:2 --node 3" },
  { name: "explain --connection", command: "explain s.yaml --connection 1,2" },
  { name: "explain --metric", command: "explain s.yaml --metric dissemination.t99.max" },
  { name: "verify", command: "verify s.yaml", runs: 2 },
  { name: "view", command: "view reports/s", after: "run s.yaml" },
  { name: "validate", command: "validate s.yaml" },
  { name: "play", command: "play s.yaml" },
  { name: "import", command: "import values.yaml" },
  ...["init", "list", "schema", "completion"].map((command) => ({ name: command, command })),
  ...["jsonl", "parquet", "pcapng", "om", "perfetto-trace", "graphml", "dot"].map((extension) => ({
    name: `export ${extension}`,
    command: `run s.yaml --no-charts --no-html --export run.${extension}`,
  })),
  ...presets.map((protocol) => ({ name: `preset ${protocol}`, fields: { protocol } })),
  ...Object.entries(faults).map(([kind, fault]) => ({ name: `fault ${kind}`, fields: { faults: [fault] } })),
  { name: "invariants", fields: { expect: { invariants: "hold" } } },
  { name: "database traffic", fields: { workload: [...workload, { use: "cockroach-25.4" }] } },
  {
    name: "expiring keys",
    fields: { workload: workload.map((one) => ({ ...one, key: `${one.key}:{seq}`, ttl: "5 s" })) },
  },
  {
    name: "one key, many writers",
    fields: { workload: workload.map((one) => ({ ...one, key: "leader", from: "all" })) },
  },
  { name: "zones", fields: { network: { ...network, zones: 3 } } },
  { name: "regional policy", fields: { protocol: { policy: "regional" } } },
  { name: "overlay from a file", fields: { nodes: undefined, cluster: { overlay: { file: "graph.csv" } } } },
  { name: "latencies from a file", fields: { network: { sites: { rtt: "latencies.csv" } } } },
  { name: "code: application", fields: { workload: [{ module: join(import.meta.dirname, "application.mjs") }] } },
  { name: "code: module", fields: { protocol: { module: example("protocols/forward-once.mjs") } } },
  { name: "code: policy", fields: { protocol: { policy: { module: example("policies/stores-wait.mjs") } } } },
  {
    name: "code: program",
    fields: {
      cluster: { join: { random: 3 } },
      protocol: { program: example("protocols/node.mjs"), options: { retryMs: 500 } },
    },
  },
  ...["loadScenario", "simulate", "simulateAll", "assertScenario", "Simulation"].map((name) => ({
    name: `API: ${name}`,
    command: `api ${name}`,
  })),
  { name: "API: tune", command: "api tune", fields: tuning, runs: 14 },
  { name: "API: on reports", command: "api reports", after: "api simulateAll" },
];
