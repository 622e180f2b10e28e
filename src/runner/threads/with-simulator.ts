import { refusingCode } from "../code/permission.ts";
import type { Io } from "../terminal/io.ts";
import type { Simulator, Threads } from "./simulator.ts";

/** Provides a simulator for as long as `action` lasts. Its threads start with the first run. */
export async function withSimulator<Result>(
  io: Io,
  threads: Threads,
  action: (simulator: Simulator) => Promise<Result>,
): Promise<Result> {
  const simulator = onDemand(() => io.createSimulator(threads));
  try {
    return await action(io.code === "allowed" ? simulator : refusingCode(simulator));
  } finally {
    await simulator.close();
  }
}

/** A command needs no thread to report a mistake, or runs that are in the cache. */
function onDemand(create: () => Promise<Simulator>): Simulator {
  let created: Promise<Simulator> | undefined;
  let isClosed = false;
  const simulator = () => {
    if (isClosed && created === undefined) throw new Error("the simulator is closed");
    created ??= create();
    return created;
  };
  return {
    simulate: async (...args) => (await simulator()).simulate(...args),
    summarize: async (...args) => (await simulator()).summarize(...args),
    estimate: async (...args) => (await simulator()).estimate(...args),
    replay: async (...args) => (await simulator()).replay(...args),
    ask: async (job, onProgress) => (await simulator()).ask(job, onProgress),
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
