// @ts-check
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { repository } from "./outputs.mjs";

/**
 * The built library, with the types of its sources.
 *
 * @type {typeof import("../../src/index.ts")}
 */
export const library = await import(new URL("../../dist/bundle/index.js", import.meta.url).href);

/**
 * What a worker thread does for runs.mjs: the metrics of a run, and as `expected` the value of `expect`, which replaces the file's expectations.
 *
 * @param {{ file: string, set: string[], expect: string | null, seed: number }} task
 * @returns {Record<string, number | null>}
 */
export function metricsOfRun({ file, set, expect, seed }) {
  const path = join(repository, file);
  const removed = /^expect:/m.test(readFileSync(path, "utf8")) ? ["expect="] : [];
  const scenario = library.loadScenario(path, {
    set: [...set, ...removed, ...(expect === null ? [] : [`expect=${expect}`])],
  });
  const { metrics, measurements } = library.simulate(scenario, { seed });
  return { ...metrics, expected: measurements.expected[0]?.value ?? null };
}
