import type { Scenario } from "../scenario/scenario.ts";
import type { Simulator } from "./simulator.ts";

/** Simulates in the calling thread, one run at a time: interrupts take effect only between runs. */
export function createInlineSimulator(): Simulator {
  return {
    async simulate(given, onProgress) {
      const job = await loaded(given);
      if (job.isReal) {
        const [{ runSeedForReal }, { inlineGrpcThreads }] = await Promise.all([
          import("./real/run-seed.ts"),
          import("./real/grpc-threads.ts"),
        ]);
        return runSeedForReal(job, onProgress, inlineGrpcThreads());
      }
      const { simulateJob } = await import("./simulate-job.ts");
      return simulateJob(job, onProgress);
    },
    async summarize(job, onProgress) {
      const { summarizeRun } = await import("./simulate.ts");
      return summarizeRun(await loaded(job), onProgress);
    },
    async estimate(job, patience) {
      const { estimate } = await import("./cost-trial.ts");
      return estimate(await loaded(job), patience);
    },
    async replay(job) {
      const { scenario, seed, wire, from, to } = await loaded(job);
      const { replayWindow } = await import("./replay-window.ts");
      return replayWindow(scenario, seed, wire, { from, to });
    },
    async explain(job, onProgress) {
      const { explain } = await import("./explain.ts");
      return explain(await loaded(job), onProgress);
    },
    async close() {},
  };
}

async function loaded<Job extends { readonly scenario: Scenario }>(job: Job): Promise<Job> {
  return (await import("./code/app-code.ts")).runnableJob(job);
}
