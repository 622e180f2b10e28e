import type { OnProgress, Simulator } from "./simulator.ts";
import type { WorkerTask } from "./worker-task.ts";

/** Simulates in the calling thread, one run at a time: interrupts take effect only between runs. */
export function createInlineSimulator(): Simulator {
  const perform = async <Answer>(task: WorkerTask, onProgress: OnProgress = () => {}): Promise<Answer> =>
    (await import("./worker-task.ts")).performTask(task, onProgress) as Promise<Answer>;
  return {
    simulate: (job, onProgress) => perform({ kind: "simulate", id: 0, job }, onProgress),
    summarize: (job, onProgress) => perform({ kind: "summarize", id: 0, job }, onProgress),
    estimate: (job, timeoutMs) => perform({ kind: "estimate", id: 0, job, timeoutMs }),
    replay: (job) => perform({ kind: "replay", id: 0, job }),
    ask: (job, onProgress) => perform({ kind: "ask", id: 0, job }, onProgress),
    async close() {},
  };
}
