import type { Resumable } from "../../kernel/resumable.ts";
import type { ReplayJob } from "../../measure/events/event-window.ts";
import type { ExplainJob } from "../../tools/explain/answer.ts";
import { prepareJob } from "./simulate-job.ts";
import type { OnProgress, SimulationJob } from "./simulator.ts";

/** A task for a worker thread. */
export type WorkerTask =
  | { readonly kind: "simulate"; readonly id: number; readonly job: SimulationJob }
  | { readonly kind: "summarize"; readonly id: number; readonly job: SimulationJob }
  | { readonly kind: "estimate"; readonly id: number; readonly job: SimulationJob; readonly timeoutMs: number }
  | { readonly kind: "replay"; readonly id: number; readonly job: ReplayJob }
  | { readonly kind: "explain"; readonly id: number; readonly job: ExplainJob };

/** Loads only the code that the task needs, and returns a function that performs it. */
export async function prepareTask(task: WorkerTask, onProgress: OnProgress): Promise<() => Resumable<unknown>> {
  switch (task.kind) {
    case "simulate":
      return prepareJob(task.job, onProgress);
    case "summarize": {
      const { resumableSummary } = await import("../output/run-summary.ts");
      return () => resumableSummary(task.job, onProgress);
    }
    case "estimate": {
      const { estimate } = await import("../cost/cost-trial.ts");
      return () => estimate(task.job, task.timeoutMs);
    }
    case "explain": {
      const { explain } = await import("../../tools/explain/answer.ts");
      return () => explain(task.job, onProgress);
    }
    case "replay": {
      const { resumableReplay } = await import("../replay-window.ts");
      const { scenario, seed, wire, from, to } = task.job;
      return () => resumableReplay(scenario, seed, wire, { from, to });
    }
  }
}

/** Milliseconds between progress messages. */
const progressInterval = 100;

export function throttled(onProgress: OnProgress): OnProgress {
  let reportedAt = performance.now();
  return (...progress) => {
    if (performance.now() - reportedAt < progressInterval) return;
    reportedAt = performance.now();
    onProgress(...progress);
  };
}
