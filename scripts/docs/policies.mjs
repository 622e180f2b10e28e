// @ts-check
import { cases, settingsOf } from "../../bench/policy/cases.mjs";
import { table } from "./blocks.mjs";
import { meanOf, valuesOf } from "./runs.mjs";

/** @typedef {(experiment: import("./runs.mjs").Experiment, seconds: number) => Promise<number>} Figure */

/** @type {(metric: string) => Figure} */
const kibPerSecond = (metric) => async (runs, seconds) => (await meanOf(runs, metric)) / 1024 / seconds;

/** @type {Readonly<Record<string, Figure>>} */
const steadyFigures = {
  "median time to all nodes, ms": async (runs) => (await meanOf(runs, "dissemination.t100.p50")) / 1e6,
  "wire bytes, KiB/s": kibPerSecond("bytes.wire"),
  "payload between regions, KiB/s": kibPerSecond("bytes.crossSite"),
  "busiest node's payload, KiB/s": kibPerSecond("bytes.perNode.max"),
};

/** @type {Readonly<Record<string, Figure>>} */
const faultFigures = {
  "slowest update of any seed, s": async (runs) => Math.max(...(await valuesOf(runs, "dissemination.t100.max"))) / 1e9,
  "wire bytes in the 20 to 25 s from its start, KiB/s": kibPerSecond("bytes.wire"),
};

const clusters = {
  "three-regions": "60 nodes, 3 regions",
  "thirteen-regions": "195 nodes, 13 regions",
  "one-site": "100 nodes, one site",
};

const faults = {
  killed: "10 % killed",
  "powered-off": "10 % powered off",
  "roots-off": "two roots and four children of roots powered off, which costs the first range its majority",
  "leaseholder-off": "the leaseholder powered off",
  "region-cut-off": "a region cut off for 10 s",
  "two-regions-apart": "two regions cut off from each other only",
  loss: "1 % loss",
};

/**
 * The regional policy against the shipped one.
 *
 * @returns {Promise<import("./outputs.mjs").Output[]>}
 */
export async function policies() {
  return [
    { block: "policy-savings", text: await tableOf("cluster", clusters, steadyFigures) },
    { block: "policy-faults", text: await tableOf("fault among the 60 nodes", faults, faultFigures) },
  ];
}

/** @type {(heading: string, labels: Record<string, string>, figures: Record<string, Figure>) => Promise<string>} */
async function tableOf(heading, labels, figures) {
  const rows = [];
  for (const [name, label] of Object.entries(labels))
    rows.push([label, ...(await Promise.all(Object.values(figures).map((figure) => cellOf(name, figure))))]);
  const columns = Object.keys(figures);
  return table(`l${"r".repeat(columns.length)}`, [heading, ...columns], rows);
}

/** @type {(name: string, figure: Figure) => Promise<string>} */
async function cellOf(name, figure) {
  const wanted = cases[name];
  if (wanted === undefined) throw new Error(`unknown case ${name}`);
  const [from, to] = wanted.window;
  const file = "bench/policy/three-regions.yaml";
  const sides = ["shipped", "regional"].map((policy) => ({
    file,
    set: settingsOf(wanted, policy),
    seeds: wanted.seeds,
  }));
  const values = await Promise.all(sides.map((side) => figure(side, to - from)));
  return values.map((value) => value.toLocaleString("en-US", { maximumSignificantDigits: 3 })).join(" → ");
}
