// In the command's bundle, a thread of the pool starts here, and loads `simulation-worker.ts` through the code cache.

import { fileURLToPath } from "node:url";
import { getEnvironmentData } from "node:worker_threads";
import { CodeCache, codeCacheKey } from "./code-cache.ts";
import type * as SimulationWorker from "./simulation-worker.ts";
import type { WorkerTask } from "./worker-task.ts";

/** The digest of the sources, which scripts/bundle.mjs puts into the bundle. */
declare const bundledSources: string;

const cache = new CodeCache(getEnvironmentData(codeCacheKey) as string | undefined);
const path = fileURLToPath(new URL(`./simulation-worker.${bundledSources}.cjs`, import.meta.url));
const worker = cache.load(path) as typeof SimulationWorker;

export default async function (task: WorkerTask): Promise<unknown> {
  const result = await worker.default(task);
  const { protocol } = task.job.scenario;
  // Once it has answered, the thread may be terminated.
  cache.save(`${task.kind} ${"module" in protocol ? "module" : protocol.preset}`);
  return result;
}
