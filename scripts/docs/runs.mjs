// @ts-check
import { library } from "./library.mjs";
import { forSeeds } from "./pool.mjs";

/**
 * @typedef {object} Experiment
 * @property {string} file
 * @property {string[]} set As for `--set`.
 * @property {number} seeds
 */

/**
 * An idle cluster in one data centre.
 *
 * @param {string} release
 * @param {number} nodes
 * @param {{ set?: string[], seeds?: number, seconds?: number }} [options]
 * @returns {Experiment}
 */
export function idle(release, nodes, { set = [], seeds = 3, seconds = 15 } = {}) {
  const base = [`protocol.preset=${release}`, `cluster.nodes=${nodes}`, `duration=${seconds}s`];
  return { file: "scenarios/releases/settled.yaml", set: [...base, ...set], seeds };
}

/**
 * A scenario whose workload begins with `use`, run by another release.
 *
 * @param {string} file
 * @param {string} release
 * @param {{ set?: string[], seeds: number }} options
 * @returns {Experiment}
 */
export function asRelease(file, release, { set = [], seeds }) {
  return { file: `scenarios/${file}`, set: [`protocol.preset=${release}`, `workload.0.use=${release}`, ...set], seeds };
}

/** @type {(release: string, options: string) => string} */
export const use = (release, options) => `workload=[{ use: { version: "${release}", ${options} } }]`;

/** @type {Map<string, Promise<Record<string, number | null>[]>>} */
const started = new Map();

/**
 * The value of a metric for each seed. `filter` narrows it as in an expectation, and needs a bound of the metric's unit: `keys: beat, max: 0 s`.
 * Rejects if a run has no value, so that no table shows a mean of the lucky runs.
 *
 * @param {Experiment} experiment
 * @param {string} metric
 * @param {string} [filter]
 * @returns {Promise<number[]>}
 */
export async function valuesOf(experiment, metric, filter) {
  const { file, set, seeds } = experiment;
  const task = { file, set, expect: filter === undefined ? null : `{ ${metric}: { ${filter} } }` };
  const key = JSON.stringify([task, seeds]);
  const runs = started.get(key) ?? forSeeds("library.mjs", "metricsOfRun", task, seeds);
  started.set(key, runs);
  return (await runs).map((run) => {
    const value = run[filter === undefined ? metric : "expected"];
    if (value === null || value === undefined) throw new Error(`no ${metric} in ${commandOf(experiment)}`);
    return value;
  });
}

/** @type {(...args: Parameters<typeof valuesOf>) => Promise<number>} */
export async function meanOf(...args) {
  const values = await valuesOf(...args);
  return values.reduce((sum, value) => sum + value, 0) / values.length;
}

/** @type {(experiment: Experiment) => Promise<number>} */
export const bytesPerNode = (experiment) => meanOf(experiment, "steady.bytesPerSecondPerNode");

/** @type {(values: readonly number[]) => number} */
export function median(values) {
  const sorted = values.toSorted((a, b) => a - b);
  const [low, high] = [sorted[(sorted.length - 1) >> 1], sorted[sorted.length >> 1]];
  if (low === undefined || high === undefined) throw new RangeError("no median without values");
  return (low + high) / 2;
}

/** @type {(experiment: Experiment) => string} */
export function commandOf({ file, set, seeds }) {
  const options = set.map((one) => `--set ${/[^\w.=:-]/.test(one) ? `'${one}'` : one}`);
  // An installed project reaches built-in scenarios by name.
  const name = file.replace(/^scenarios\/(.*)\.yaml$/, "$1");
  return ["npx gossipsim run", name, ...options, ...(seeds > 1 ? [`--seeds ${seeds}`] : [])].join(" ");
}

/** @type {(bytesPerSecond: number) => string} */
export const rate = (bytesPerSecond) => library.formatMetric(bytesPerSecond, "B/s");
/** @type {(nanoseconds: number) => string} */
export const time = (nanoseconds) => library.formatMetric(nanoseconds, "ns");
/** @type {(share: number) => string} */
export const percent = (share) => `${Math.round(100 * share)} %`;
