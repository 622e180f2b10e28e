// @ts-check
import { availableParallelism } from "node:os";
import { Piscina } from "piscina";

/** One pool for all parts, so that they share the cores. */
const pool = new Piscina({
  minThreads: 0,
  maxThreads: availableParallelism(),
  idleTimeout: 1000,
  // Messages die young, but not within the default's few mebibytes.
  resourceLimits: { maxYoungGenerationSizeMb: 96 },
});

/**
 * Calls an export of a module in this folder in a worker thread, once for each seed from 1 to `seeds`.
 *
 * @template Result
 * @param {string} module
 * @param {string} name
 * @param {object} task
 * @param {number} seeds
 * @returns {Promise<Result[]>}
 */
export function forSeeds(module, name, task, seeds) {
  const filename = new URL(module, import.meta.url).href;
  return Promise.all(
    Array.from({ length: seeds }, (_, index) => pool.run({ ...task, seed: index + 1 }, { filename, name })),
  );
}
