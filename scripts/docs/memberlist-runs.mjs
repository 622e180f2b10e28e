// @ts-check
// What the worker threads do for memberlist.mjs.
import { simulateCluster } from "../fidelity/memberlist/programme.mjs";

/** @type {(path: string) => Promise<never>} */
const built = (path) => /** @type {Promise<never>} */ (import(new URL(`../../dist/${path}.js`, import.meta.url).href));

/**
 * @param {{ setUp: import("../fidelity/memberlist/programme.mjs").SetUp, seed: number }} task
 * @returns {Promise<import("../fidelity/memberlist/programme.mjs").Cluster>}
 */
export async function cluster({ setUp, seed }) {
  const { run } = await built("simulation/run");
  const { Random } = await built("kernel/random");
  const { parseScenario } = await built("index");
  return simulateCluster({ run, Random, parse: parseScenario }, setUp, seed);
}
