import type { Resumable } from "../../kernel/resumable.ts";
import { driverOf } from "../../runner/drivers.ts";
import { statusesOf } from "../../runner/output/status-archive.ts";
import { resumableSeed } from "../../runner/simulate.ts";
import type { OnProgress, SimulationJob, SimulationResult } from "../../runner/threads/simulator.ts";
import { scenarioOfSeed } from "../../scenario/overlay/of-seed.ts";
import { exporting } from "./export-files.ts";

/** Simulates one seed and writes the files that the job asks for. */
export function simulateWriting(job: SimulationJob, onProgress: OnProgress): Resumable<SimulationResult> {
  const statuses = statusesOf(job);
  const driver = driverOf(scenarioOfSeed(job.scenario, job.seed), job.given);
  return exporting(job.exports ?? [], driver, (exporters) =>
    resumableSeed(job, onProgress, { exporters, statuses }, driver),
  );
}
