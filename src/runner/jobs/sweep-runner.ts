import type { Scenario } from "../../scenario/scenario.ts";
import type { OnProgress, RunSummary, Simulator } from "../threads/simulator.ts";

/** Does the runs of a sweep, on the threads of this machine or on other machines. */
export interface SweepRunner {
  /** Runs to request at the same time to keep it busy. */
  readonly width: number;
  /** Rejects with the error of the run; the others continue. */
  run(job: SweepJob, onProgress: OnProgress): Promise<RunSummary>;
  /** Closes the runner. Runs in progress reject. */
  close(): Promise<void>;
}

export interface SweepJob {
  /** Identifies the run across all sweeps: equal keys, equal results. */
  readonly key: string;
  readonly scenario: Scenario;
  readonly seed: number;
  /** A stored result counts only if it was requested at this time or later, in milliseconds since the epoch. */
  readonly notBefore?: number;
}

/** Runs on the threads of this machine, `width` at a time. */
export function localRunner(simulator: Simulator, width: number): SweepRunner {
  return {
    width,
    run: ({ scenario, seed }, onProgress) => simulator.summarize({ scenario, seed, wire: "counted" }, onProgress),
    close: () => simulator.close(),
  };
}
