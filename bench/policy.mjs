// @ts-check
// npm run bench -- policy [CASE … --seeds N --set PATH=VALUE --keep FILE --only POLICY]
// The regional policy against the shipped one: the figures of docs/policies.md. All cases take about 15 minutes.
import { appendFileSync, existsSync, readFileSync } from "node:fs";
import { parseArgs } from "node:util";
import { cases, settingsOf } from "./policy/cases.mjs";

/** @typedef {Readonly<Record<string, number | null>>} Metrics */

/** @type {typeof import("../src/index.ts")} */
const { loadScenario, simulate } = await import(process.env.GOSSIPSIM_LIBRARY ?? "../dist/bundle/index.js");

const { values: flags, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    seeds: { type: "string" },
    // For the regional policy alone.
    set: { type: "string", multiple: true, default: [] },
    // A file that keeps finished runs, so that an interrupted benchmark can go on.
    keep: { type: "string" },
    only: { type: "string" },
  },
});

/** @type {Map<string, Metrics>} */
const kept = new Map(
  flags.keep !== undefined && existsSync(flags.keep)
    ? readFileSync(flags.keep, "utf8")
        .split("\n")
        .flatMap((line) => (line === "" ? [] : [JSON.parse(line)]))
    : [],
);

/** @type {(values: number[]) => number} */
const mean = (values) => values.reduce((sum, value) => sum + value, 0) / values.length;

/** @type {Record<string, (runs: Metrics[], seconds: number) => number>} */
const columns = {
  "t100 median, ms": (runs) => mean(valuesOf(runs, "dissemination.t100.p50")) / 1e6,
  "shortest path, ms": (runs) => mean(valuesOf(runs, "bound.time")) / 1e6,
  "slowest of any seed, ms": (runs) => Math.max(...valuesOf(runs, "dissemination.t100.max")) / 1e6,
  "wire, KiB/s": (runs, seconds) => mean(valuesOf(runs, "bytes.wire")) / 1024 / seconds,
  "across regions, KiB/s": (runs, seconds) => mean(valuesOf(runs, "bytes.crossSite")) / 1024 / seconds,
  "over the byte bound": (runs) => mean(valuesOf(runs, "bound.overhead")),
  "busiest node, KiB/s": (runs, seconds) => mean(valuesOf(runs, "bytes.perNode.max")) / 1024 / seconds,
  incomplete: (runs) => Math.max(...valuesOf(runs, "dissemination.incomplete")),
};

console.log(`| case | policy | seeds | ${Object.keys(columns).join(" | ")} |`);
console.log(`| --- | --- |${" --: |".repeat(1 + Object.keys(columns).length)}`);
for (const name of positionals.length > 0 ? positionals : Object.keys(cases)) {
  for (const policy of flags.only === undefined ? ["shipped", "regional"] : [flags.only]) printRow(name, policy);
}

/** @type {(name: string, policy: string) => void} */
function printRow(name, policy) {
  const wanted = cases[name];
  if (wanted === undefined) throw new Error(`unknown case ${name}; expected ${Object.keys(cases).join(", ")}`);
  const [from, to] = wanted.window;
  const set = [...settingsOf(wanted, policy), ...(policy === "shipped" ? [] : flags.set)];
  const runs = Array.from({ length: Number(flags.seeds ?? wanted.seeds) }, (_, index) => run(set, index + 1));
  const cells = Object.values(columns).map((of) => Number(of(runs, to - from).toPrecision(4)));
  console.log(`| ${name} | ${policy} | ${runs.length} | ${cells.join(" | ")} |`);
}

/** @type {(set: string[], seed: number) => Metrics} */
function run(set, seed) {
  const key = JSON.stringify([set, seed]);
  const known = kept.get(key);
  if (known !== undefined) return known;
  const { metrics } = simulate(loadScenario(new URL("policy/three-regions.yaml", import.meta.url), { set }), { seed });
  if (flags.keep !== undefined) appendFileSync(flags.keep, `${JSON.stringify([key, metrics])}\n`);
  return metrics;
}

/**
 * What never happened, such as the arrival of a version, counts as infinite.
 *
 * @type {(runs: Metrics[], metric: string) => number[]}
 */
function valuesOf(runs, metric) {
  return runs.map((metrics) => metrics[metric] ?? Number.POSITIVE_INFINITY);
}
