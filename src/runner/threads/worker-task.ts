import { finishNow, type Resumable } from "../../kernel/resumable.ts";
import type { ReplayJob } from "../../measure/events/event-window.ts";
import { withinEventLimit } from "../event-limit.ts";
import { withinHeapLimit } from "../memory/out-of-memory.ts";
import { resumableSeed } from "../simulate.ts";
import { type OnProgress, type QuestionJob, type SimulationJob, writesFiles } from "./simulator.ts";

/** A task for a worker thread. */
export type WorkerTask =
  | { readonly kind: "simulate"; readonly id: number; readonly job: SimulationJob }
  | { readonly kind: "summarize"; readonly id: number; readonly job: SimulationJob }
  | { readonly kind: "estimate"; readonly id: number; readonly job: SimulationJob; readonly timeoutMs: number }
  | { readonly kind: "replay"; readonly id: number; readonly job: ReplayJob }
  | { readonly kind: "ask"; readonly id: number; readonly job: QuestionJob };

/** Performs the task in this thread. */
export async function performTask(task: WorkerTask, onProgress: OnProgress): Promise<unknown> {
  if (task.kind === "simulate" && task.job.isReal)
    return (await import("../../tools/real/run-real.ts")).runSeedForReal(task.job, onProgress);
  return finishNow((await prepareTask(task, onProgress))());
}

/** Loads only the code that the task needs, and returns a function that performs it. */
export async function prepareTask(task: WorkerTask, onProgress: OnProgress): Promise<() => Resumable<unknown>> {
  switch (task.kind) {
    case "simulate": {
      if (!writesFiles(task.job)) return () => resumableSeed(task.job, onProgress);
      const { simulateWriting } = await import("../../tools/exports/simulate-writing.ts");
      return () => simulateWriting(task.job, onProgress);
    }
    case "summarize": {
      const { resumableSummary } = await import("../output/run-summary.ts");
      return () => resumableSummary(task.job, onProgress);
    }
    case "estimate": {
      const { estimate } = await import("../cost/cost-trial.ts");
      return () => estimate(task.job, task.timeoutMs);
    }
    case "ask": {
      const { scenario, seed, question } = task.job;
      const answer = await answererOf(question.about);
      return () =>
        answer(task.job as QuestionJob<never>, {
          seed,
          onProgress: withinEventLimit(scenario, (time, membership) => onProgress(time, membership)),
          onGrowth: withinHeapLimit(scenario),
        });
    }
    case "replay": {
      const { resumableReplay } = await import("../replay-window.ts");
      const { scenario, seed, wire, from, to } = task.job;
      return () => resumableReplay(scenario, seed, wire, { from, to });
    }
  }
}

async function answererOf(about: string) {
  if (about === "trial") return (await import("../../tools/explore/trial.ts")).answerTrial;
  if (about === "events") return (await import("../../tools/verify/marked-run.ts")).markedRun;
  return (await import("../../tools/explain/answer.ts")).explain;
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
