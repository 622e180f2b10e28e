// @ts-check
// What the worker threads do for fidelity.mjs.
import { scenarioOf } from "../fidelity/latency/cases.mjs";
import { faultRun } from "../fidelity/latency/fault-run.mjs";
import { load } from "../fidelity/latency/load.mjs";
import { joinOnly, wholeRun } from "../fidelity/latency/whole-run.mjs";

/** @type {Map<string, object>} */
const scenarios = new Map();

/**
 * A run of a recorded set-up: to the end for the first `whole` seeds, and until the cluster has formed for the others.
 *
 * @param {{ id: string, whole: number, seed: number }} task
 * @returns {object}
 */
export function setUp({ id, whole, seed }) {
  const { file, set } = scenarioOf(id);
  if (!scenarios.has(id)) scenarios.set(id, load(file, set));
  const scenario = scenarios.get(id);
  return seed <= whole ? wholeRun(scenario, seed) : joinOnly(scenario, seed, { endsWhenJoined: true });
}

/**
 * @param {{ file: string, kind: string, at: number, downFor: number | null, seed: number }} task
 * @returns {object}
 */
export function fault({ file, seed, ...what }) {
  return faultRun((/** @type {string[]} */ set) => load(file, set), what, seed);
}
