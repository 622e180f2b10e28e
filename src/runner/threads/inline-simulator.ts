import { finishNow } from "../../kernel/resumable.ts";
import type { Simulator } from "./simulator.ts";

/** Simulates in the calling thread, one run at a time: interrupts take effect only between runs. */
export function createInlineSimulator(): Simulator {
  return {
    async simulate(job, onProgress) {
      if (job.isReal) {
        const [{ runSeedForReal }, { inlineGrpcThreads }] = await Promise.all([
          import("../../tools/real/run-seed.ts"),
          import("../../tools/real/grpc-threads.ts"),
        ]);
        return runSeedForReal(job, onProgress, inlineGrpcThreads());
      }
      const { prepareJob } = await import("./simulate-job.ts");
      return finishNow((await prepareJob(job, onProgress))());
    },
    async summarize(job, onProgress) {
      const { summarizeRun } = await import("../output/run-summary.ts");
      return summarizeRun(job, onProgress);
    },
    async estimate(job, timeoutMs) {
      const { estimate } = await import("../cost/cost-trial.ts");
      return finishNow(estimate(job, timeoutMs));
    },
    async replay(job) {
      const { scenario, seed, wire, from, to } = job;
      const { replayWindow } = await import("../replay-window.ts");
      return replayWindow(scenario, seed, wire, { from, to });
    },
    async explain(job, onProgress) {
      const { explain } = await import("../../tools/explain/answer.ts");
      return finishNow(explain(job, onProgress));
    },
    async close() {},
  };
}
