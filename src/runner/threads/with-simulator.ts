import { UserError } from "../../kernel/user-error.ts";
import { hasModule } from "../code/permission.ts";
import type { Io } from "../terminal/io.ts";
import type { SimulationJob, Simulator, Threads } from "./simulator.ts";

/** Provides a simulator for as long as `action` lasts. Its threads start with the first run. */
export async function withSimulator<Result>(
  io: Io,
  threads: Threads,
  action: (simulator: Simulator) => Promise<Result>,
): Promise<Result> {
  const simulator = onDemand(io, threads);
  try {
    return await action(simulator);
  } finally {
    await simulator.close();
  }
}

/**
 * A command needs no thread to report a mistake, or runs that are in the cache. Without permission, no scenario with a
 * module runs, wherever that has come from: a file, a point of a sweep, or a queue.
 */
function onDemand(io: Io, threads: Threads): Simulator {
  let created: Promise<Simulator> | undefined;
  let isClosed = false;
  const simulatorFor = ({ scenario }: Pick<SimulationJob, "scenario">): Promise<Simulator> => {
    if (io.code !== "allowed" && hasModule(scenario))
      throw new UserError("the scenario has a module, and code runs only with --allow-code (a worker needs its own)");
    if (isClosed && created === undefined) throw new Error("the simulator is closed");
    created ??= io.createSimulator(threads);
    return created;
  };
  return {
    simulate: async (job, onProgress) => (await simulatorFor(job)).simulate(job, onProgress),
    summarize: async (job, onProgress, limit) => (await simulatorFor(job)).summarize(job, onProgress, limit),
    estimate: async (job, timeoutMs) => (await simulatorFor(job)).estimate(job, timeoutMs),
    replay: async (job) => (await simulatorFor(job)).replay(job),
    ask: async (job, onProgress) => (await simulatorFor(job)).ask(job, onProgress),
    async close() {
      isClosed = true;
      // A failure to start has already rejected the runs.
      await (await created?.catch(() => undefined))?.close();
    },
  };
}

/** Closes a simulator or a runner if `interrupted` aborts during `action`, which ends the runs that are under way. */
export async function closingOnAbort<Result>(
  interrupted: AbortSignal,
  runner: Pick<Simulator, "close">,
  action: () => Promise<Result>,
): Promise<Result> {
  const stop = (): void => void runner.close();
  interrupted.addEventListener("abort", stop);
  try {
    return await action();
  } finally {
    interrupted.removeEventListener("abort", stop);
  }
}
