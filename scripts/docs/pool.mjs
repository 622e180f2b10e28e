// @ts-check
import { setMaxListeners } from "node:events";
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

/** @type {Map<string, AbortController>} */
const failures = new Map();

/**
 * Calls an export of a module in this folder in a worker thread, once for each seed from 1 to `seeds`. A failure cancels all other calls into
 * that module, whose part is lost anyway.
 *
 * @template Result
 * @param {string} module
 * @param {string} name
 * @param {object} task
 * @param {number} seeds
 * @returns {Promise<Result[]>}
 */
export async function forSeeds(module, name, task, seeds) {
  const failure = failures.get(module) ?? new AbortController();
  failures.set(module, failure);
  setMaxListeners(0, failure.signal);
  const options = { filename: new URL(module, import.meta.url).href, name, signal: failure.signal };
  try {
    return await Promise.all(
      Array.from({ length: seeds }, (_, index) => pool.run({ ...task, seed: index + 1 }, options)),
    );
  } catch (error) {
    failure.abort(error);
    throw failure.signal.reason;
  }
}
