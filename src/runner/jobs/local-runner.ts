import type { Simulator } from "../threads/simulator.ts";
import type { SweepRunner } from "./sweep-runner.ts";

/** Runs on the threads of this machine, `width` at a time. */
export function localRunner(simulator: Simulator, width: number): SweepRunner {
  return {
    width,
    run: ({ scenario, seed }, onProgress) => simulator.summarize({ scenario, seed, wire: "counted" }, onProgress),
    close: () => simulator.close(),
  };
}
