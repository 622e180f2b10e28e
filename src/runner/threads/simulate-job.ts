import type { Resumable } from "../../kernel/resumable.ts";
import { resumableSeed } from "../simulate.ts";
import { type OnProgress, type SimulationJob, type SimulationResult, writesFiles } from "./simulator.ts";

/** Returns a function that runs one seed in this thread. Loads what writes files only if there are any. */
export async function prepareJob(
  job: SimulationJob,
  onProgress: OnProgress,
): Promise<() => Resumable<SimulationResult>> {
  if (!writesFiles(job)) return () => resumableSeed(job, onProgress);
  const { simulateWriting } = await import("../output/simulate-writing.ts");
  return () => simulateWriting(job, onProgress);
}
