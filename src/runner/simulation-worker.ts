import { parentPort } from "node:worker_threads";
import type { ReplayedWindow, ReplayJob } from "../measure/event-window.ts";
import type { Answer, ExplainJob } from "./explain.ts";
import { fullArenaAsOutOfMemory } from "./out-of-memory.ts";
import { summarizeRun } from "./simulate.ts";
import { simulateJob } from "./simulate-job.ts";
import type { OnProgress, RunEstimate, RunSummary, SimulationJob, SimulationResult } from "./simulator.ts";
import { toThread } from "./thread-error.ts";

/** A task for a worker thread. */
export type WorkerTask =
  | { readonly kind: "simulate"; readonly id: number; readonly job: SimulationJob }
  | { readonly kind: "summarize"; readonly id: number; readonly job: SimulationJob }
  | { readonly kind: "estimate"; readonly id: number; readonly job: SimulationJob; readonly timeoutMs: number }
  | { readonly kind: "replay"; readonly id: number; readonly job: ReplayJob }
  | { readonly kind: "explain"; readonly id: number; readonly job: ExplainJob };

/** Progress of a task. */
export interface WorkerProgress {
  readonly id: number;
  readonly time: number;
  readonly membership: number;
}

/** Milliseconds between progress messages. */
const progressInterval = 100;

type WorkerResult = SimulationResult | RunSummary | RunEstimate | ReplayedWindow | Answer;

/** Entry point of a worker thread. */
export default async function (task: WorkerTask): Promise<WorkerResult> {
  try {
    return await perform(task);
  } catch (error) {
    throw toThread(fullArenaAsOutOfMemory(error, task.job.scenario));
  }
}

/** Loads what simulating a run does not need only for the tasks that do. */
async function perform(task: WorkerTask): Promise<WorkerResult> {
  switch (task.kind) {
    case "simulate":
      if (task.job.isReal) return (await import("./real/run-seed.ts")).runSeedForReal(task.job, progressOf(task.id));
      return simulateJob(task.job, progressOf(task.id));
    case "summarize":
      return summarizeRun(task.job, progressOf(task.id));
    case "estimate": {
      const { estimate } = await import("./cost-trial.ts");
      return estimate(task.job, task.timeoutMs);
    }
    case "explain": {
      const { explain } = await import("./explain.ts");
      return explain(task.job, progressOf(task.id));
    }
    case "replay": {
      const { replayWindow } = await import("./replay-window.ts");
      const { scenario, seed, wire, from, to } = task.job;
      return replayWindow(scenario, seed, wire, { from, to });
    }
  }
}

function progressOf(id: number): OnProgress {
  let reportedAt = performance.now();
  return (time, membership) => {
    if (performance.now() - reportedAt < progressInterval) return;
    reportedAt = performance.now();
    parentPort?.postMessage({ id, time, membership } satisfies WorkerProgress);
  };
}
