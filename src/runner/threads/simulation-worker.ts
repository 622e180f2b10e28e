import { parentPort, workerData } from "node:worker_threads";
import { isProgram } from "../../scenario/protocol/settings.ts";
import { fullArenaAsOutOfMemory } from "../memory/out-of-memory.ts";
import { errorConsole } from "../terminal/error-console.ts";
import type { OnProgress } from "./simulator.ts";
import { toThread } from "./thread-error.ts";
import { performTask, throttled, type WorkerTask } from "./worker-task.ts";

/** Progress of a task. */
export interface WorkerProgress {
  readonly id: number;
  readonly progress: Parameters<OnProgress>;
}

/** Entry point of a thread of the pool. */
export default async function (task: WorkerTask): Promise<unknown> {
  // For the packages that a user's module imports.
  globalThis.console = errorConsole;
  const { scenario } = task.job;
  const post: OnProgress = (...progress) => parentPort?.postMessage({ id: task.id, progress } satisfies WorkerProgress);
  try {
    if (isProgram(scenario.protocol))
      return await (await import("../../tools/programs/launch.ts")).performProgramTask(task, post);
    return await performTask(task, throttled(post));
  } catch (error) {
    throw toThread(fullArenaAsOutOfMemory(error, scenario));
  }
}

// A program's thread starts from this file too, so that the engine is bundled only once for threads.
const order = workerData?.programOrder;
if (order !== undefined) void import("../../tools/programs/thread.ts").then(({ serveProgram }) => serveProgram(order));
