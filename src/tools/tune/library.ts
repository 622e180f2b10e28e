import { availableParallelism } from "node:os";
import { fileURLToPath } from "node:url";
import { maxSeed } from "../../kernel/max-seed.ts";
import type { LoadOptions } from "../../library/scenarios.ts";
import { localRunner } from "../../runner/jobs/sweep-runner.ts";
import { createSimulator } from "../../runner/threads/create-simulator.ts";
import { closingOnAbort } from "../../runner/threads/with-simulator.ts";
import { metricNameOf } from "../../scenario/metrics/row-labels.ts";
import { planWithTimers } from "./plan/plan.ts";
import { tuneScenario } from "./plan/tune.ts";
import type { TuningResult } from "./report/result.ts";

/** The options of `gossipsim tune`. Omitted ones come from the scenario's `tune` section. */
export interface TuneOptions extends LoadOptions {
  /** The metrics to minimize. Two objectives, counting those of `maximize`, give a Pareto front. */
  readonly minimize?: string | readonly string[];
  readonly maximize?: string | readonly string[];
  /** The maximum number of runs. */
  readonly runs?: number;
  /** The number of new seeds on which the result is confirmed. */
  readonly confirm?: number;
  /** The seed of the search itself; by default 1. */
  readonly seed?: number;
  /** Parallel runs, by default one per core. Does not affect the result. */
  readonly jobs?: number;
  /** Runs the module that the scenario names, with all the rights of this process. */
  readonly allowCode?: boolean;
  /** Aborting it ends the search. */
  readonly signal?: AbortSignal;
}

/**
 * Searches in worker threads for the best settings of a scenario file that meet its `expect`, and writes no file. That
 * nothing does is an `outcome`, not an error.
 *
 * Rejects with `ScenarioError` as `loadScenario` throws it, with `RangeError` for a number out of range, with an
 * `Error` for an unknown metric or a failed run of the present settings, or with the reason of `signal`.
 *
 * @example
 * const { outcome } = await tune("my.yaml", { minimize: "bytes.wire" });
 */
export async function tune(file: string | URL, options: TuneOptions = {}): Promise<TuningResult> {
  const { minimize = [], maximize = [], set = [], signal = new AbortController().signal } = options;
  const jobs = wholeOption("jobs", options.jobs, 1) ?? availableParallelism();
  const request = {
    minimize: [minimize].flat().map(metricNameOf),
    maximize: [maximize].flat().map(metricNameOf),
    overrides: set,
    runs: wholeOption("runs", options.runs, 1),
    confirm: wholeOption("confirm", options.confirm, 2),
    seeds: null,
    seed: wholeOption("seed", options.seed, 0) ?? 1,
  };
  const source = { cwd: process.cwd(), code: options.allowCode === true ? "allowed" : "refused" } as const;
  const path = typeof file === "string" ? file : fileURLToPath(file);
  const simulator = await createSimulator({ min: 1, max: jobs });
  try {
    const plan = await closingOnAbort(signal, simulator, () => planWithTimers(path, request, source, simulator));
    signal.throwIfAborted();
    return await tuneScenario(plan, { runner: localRunner(simulator, jobs), interrupted: signal, skipsTooLarge: true });
  } finally {
    await simulator.close();
  }
}

function wholeOption(name: string, value: number | undefined, least: number): number | null {
  if (value === undefined) return null;
  if (Number.isInteger(value) && value >= least && value <= maxSeed) return value;
  throw new RangeError(`tune: ${name}: expected a whole number from ${least} to ${maxSeed}, found ${value}`);
}
