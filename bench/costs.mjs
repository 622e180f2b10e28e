// @ts-check
// npm run bench -- costs [CASE …] [--rounds 5] [--against CHECKOUT] [--node PROGRAM] [--write]
// What whole runs cost, beside the C++ model of a message (gossip/model.cpp). `--write` puts the table into README.md here.
// `--against` and `--node` run each case of CockroachDB with another checkout or another Node.js too, in turn, and print how that compares.
import { mkdtempSync, rmSync } from "node:fs";
import { availableParallelism, cpus, loadavg, tmpdir } from "node:os";
import { join } from "node:path";
import { parseArgs } from "node:util";
import { table } from "../scripts/docs/blocks.mjs";
import { publish } from "../scripts/docs/outputs.mjs";
import { buildModel } from "./gossip/against-model.mjs";
import { median } from "./gossip/run-case.mjs";
import { wholeNumber, words } from "./options.mjs";
import { modelCost, wholeRun } from "./whole-run.mjs";

/** @typedef {import("./whole-run.mjs").Usage} Usage */
/** @typedef {{ name: string, what: string, args: string, isDrawn?: boolean, command?: string }} Case */

/** @type {readonly Case[]} */
const cases = [
  { name: "quickstart", what: "10 nodes, with charts and page", args: "scenarios/quickstart.yaml", isDrawn: true },
  {
    name: "overlays-500",
    what: "4 overlays of 500 nodes, 10 seeds, with charts and page",
    command: "compare",
    args: "bench/waiting/overlays.yaml --seeds 10",
    isDrawn: true,
  },
  {
    name: "overlays-10000",
    what: "4 overlays of 10,000 nodes, with charts and page",
    command: "compare",
    args: "bench/waiting/overlays.yaml --vary cluster.overlay=ring,star,tree,random --set cluster.nodes=10000 --set cluster.descriptors=false",
    isDrawn: true,
  },
  {
    name: "thirteen-regions",
    what: "195 nodes of 25.4 in 13 regions, 60 s",
    args: "scenarios/thirteen-regions.yaml --set stop=",
  },
  {
    name: "settled",
    what: "200 nodes of 25.4 in one site, 60 s",
    args: "scenarios/releases/settled.yaml --set cluster.nodes=200 --set duration=60s",
  },
  { name: "hundreds", what: "300 nodes of 2.1, a cold start", args: "scenarios/hundreds.yaml" },
  { name: "ten-thousand", what: "10,000 nodes of 2.1, one key", args: "scenarios/ten-thousand.yaml" },
  { name: "push", what: "100,000 nodes of push gossip, 12 s", args: "bench/protocols/push.yaml --allow-code" },
  {
    name: "gossipsub",
    what: "1,000 nodes of gossipsub, 3 messages of 100 kB",
    args: "scenarios/gossipsub-delays.yaml --allow-code",
  },
  { name: "memberlist-256", what: "256 nodes of memberlist, 230 s", args: "bench/protocols/memberlist-256.yaml" },
  { name: "memberlist-2000", what: "2,000 nodes of memberlist, 61 s", args: "bench/protocols/memberlist-2000.yaml" },
];

const { values: options, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    rounds: { type: "string", default: "5" },
    against: { type: "string" },
    node: { type: "string" },
    write: { type: "boolean", default: false },
  },
});
const names = cases.map(({ name }) => name);
const chosen = positionals.length === 0 ? names : words("cases", positionals.join(), names);
const rounds = wholeNumber("rounds", options.rounds);
const hasOther = options.against !== undefined || options.node !== undefined;
const results = cases
  .filter(({ name }) => chosen.includes(name))
  .map((one) => ({ ...one, ours: /** @type {Usage[]} */ ([]), others: /** @type {Usage[]} */ ([]) }));

const folder = mkdtempSync(join(tmpdir(), "gossipsim-bench-"));
try {
  const program = buildModel(folder, 195);
  if (program === null) process.exitCode = 1;
  else report(measure(program));
} finally {
  rmSync(folder, { recursive: true });
}

/**
 * Fills `results`, and returns the model's microseconds for a message.
 *
 * @type {(program: string) => number}
 */
function measure(program) {
  const models = [];
  for (let round = 1; round <= rounds; round++) {
    for (const { name, args, isDrawn, command, ours, others } of results) {
      const all = [...args.split(" "), ...(isDrawn ? [] : ["--no-charts", "--no-html"])];
      models.push({ cost: modelCost(program) });
      ours.push(wholeRun(all, { command }));
      if (hasOther && args.startsWith("scenarios/") && !args.includes("--allow-code"))
        others.push(wholeRun(all, { checkout: options.against, node: options.node }));
      const times = [ours, others].flatMap((runs) => runs.at(-1)?.cpu.toFixed(1) ?? []);
      console.error(`round ${round} of ${rounds}, ${name}: ${times.join(" s against ")} s`);
    }
  }
  return median(models, "cost");
}

/** @type {(model: number) => void} */
function report(model) {
  const head = ["run", "cluster", "messages", "processor time", "wall time", "peak memory", "× model"];
  const processor = cpus()[0]
    ?.model.replaceAll(/\((?:R|TM)\)/g, "")
    .replaceAll(/\s+/g, " ")
    .trim();
  const machine = `${availableParallelism()} cores (${processor}) with Node.js ${process.versions.node.split(".")[0]}`;
  const rows = results.map((result) => rowOf(result, model));
  const runs = rounds === 1 ? "One run each" : `Medians of ${rounds} runs in turn`;
  const method = `${runs}, on ${machine}, at a load of ${loadavg()[2]?.toFixed(1)}. The C++ model (see below) took ${model.toFixed(2)} µs for a message.`;
  const text = `${table("llrrrrr", head, rows)}\n\n${method}`;
  console.log(text);
  if (options.write) publish({ block: "costs", text }, { check: false });
  const compared = results.filter(({ others }) => others.length > 0).map(comparisonOf);
  const other = ["other", "messages", "processor time", "wall time", "peak memory", "other / this, for a message"];
  if (compared.length > 0) console.log(`\n${table("lrrrrr", other, compared)}`);
}

/** @type {(result: Case & { ours: Usage[] }, model: number) => string[]} */
function rowOf({ name, what, isDrawn, ours }, model) {
  return [`\`${name}\``, what, ...cellsOf(ours), isDrawn ? "" : (costOf(ours) / model).toFixed(0)];
}

/** @type {(result: Case & { ours: Usage[], others: Usage[] }) => string[]} */
function comparisonOf({ name, ours, others }) {
  return [`\`${name}\``, ...cellsOf(others), (costOf(others) / costOf(ours)).toFixed(2)];
}

/** @type {(runs: Usage[]) => string[]} */
function cellsOf(runs) {
  const times = ["cpu", "wall"].map((key) => median(runs, key)).map((time) => `${time.toFixed(time < 10 ? 1 : 0)} s`);
  const messages = median(runs, "messages");
  return [messages === 0 ? "" : messages.toLocaleString("en"), ...times, `${median(runs, "mebibytes").toFixed(0)} MiB`];
}

/**
 * Microseconds for a message.
 *
 * @type {(runs: Usage[]) => number}
 */
function costOf(runs) {
  return (1e6 * median(runs, "cpu")) / median(runs, "messages");
}
