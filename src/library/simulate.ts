import { availableParallelism } from "node:os";
import { givenScenario, type PublicReport, type PublicRun, publicReport, publicRun } from "../compat/results.ts";
import { present } from "../kernel/assert.ts";
import { maxSeed } from "../kernel/max-seed.ts";
import { buildReport, type Run } from "../report/run/report.ts";
import { createSimulator } from "../runner/create-simulator.ts";
import { simulateSeed } from "../runner/simulate.ts";
import type { Scenario } from "../scenario/scenario.ts";

export interface SimulateOptions {
  /** From 0 to 4294967295; by default the first of the scenario's. */
  readonly seed?: number;
}

export interface SimulateAllOptions {
  /** Parallel runs, by default one per core. Each has its own heap. Does not affect the report. */
  readonly jobs?: number;
  /** Aborting it ends the runs, for example when a test times out. */
  readonly signal?: AbortSignal;
}

/**
 * Runs one seed in the current thread and blocks it until the end: suited to small clusters. A pure function of scenario and seed.
 *
 * @throws RangeError when `seed` is not a whole number from 0 to 4294967295.
 */
export function simulate(given: Scenario, { seed = present(given.seeds[0]) }: SimulateOptions = {}): PublicRun {
  const scenario = givenScenario(given);
  if (!Number.isInteger(seed) || seed < 0 || seed > maxSeed) {
    throw new RangeError(`simulate: expected a whole number from 0 to ${maxSeed}, found ${seed}`);
  }
  const { run } = simulateSeed({ scenario, seed, wire: "counted" }, () => {});
  return publicRun(present(buildReport(scenario, [run]).runs[0]));
}

/**
 * Runs every seed of the scenario in worker threads and reports on all of them. Rejects with the error of the first run that fails (for
 * example, out of memory) or with the reason of `signal`, and ends the other runs.
 */
export async function simulateAll(
  given: Scenario,
  { jobs = availableParallelism(), signal }: SimulateAllOptions = {},
): Promise<PublicReport> {
  const scenario = givenScenario(given);
  if (!Number.isInteger(jobs) || jobs < 1) {
    throw new RangeError(`simulateAll: expected a number of parallel runs, at least 1, found ${jobs}`);
  }
  signal?.throwIfAborted();
  const threads = Math.min(jobs, scenario.seeds.length);
  const simulator = await createSimulator({ min: threads, max: threads });
  const stop = (): void => void simulator.close();
  signal?.addEventListener("abort", stop);
  try {
    signal?.throwIfAborted();
    const runs: Run[] = [];
    const seeds = scenario.seeds.entries();
    /** Several lanes work in parallel, each taking the next seed. */
    const lane = async (): Promise<void> => {
      for (const [position, seed] of seeds) {
        const result = await simulator.simulate({ scenario, seed, wire: "counted" }, () => {});
        runs[position] = result.run;
      }
    };
    await Promise.all(Array.from({ length: threads }, lane));
    return publicReport(buildReport(scenario, runs));
  } catch (error) {
    signal?.throwIfAborted();
    throw error;
  } finally {
    signal?.removeEventListener("abort", stop);
    await simulator.close();
  }
}
