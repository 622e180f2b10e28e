import type { Simulator, Threads } from "./simulator.ts";

/** Running from sources: worker threads may be unable to load TypeScript even where this thread can. */
const fromSources = import.meta.url.endsWith(".ts");

/** Simulates in worker threads, or in this thread when running from sources. */
export async function createSimulator(threads: Threads): Promise<Simulator> {
  return fromSources
    ? (await import("./inline-simulator.ts")).createInlineSimulator()
    : (await import("./worker-simulator.ts")).createWorkerSimulator(threads);
}
