import type { Resumable } from "../../kernel/resumable.ts";
import { scenarioOfSeed } from "../../scenario/overlay/of-seed.ts";
import { exporting } from "../../tools/exports/export-files.ts";
import { driverOf } from "../drivers.ts";
import { resumableSeed } from "../simulate.ts";
import type { OnProgress, SimulationJob, SimulationResult } from "../threads/simulator.ts";
import { StatusArchive } from "./status-archive.ts";

/** Simulates one seed and writes the files that the job asks for. */
export function simulateWriting(job: SimulationJob, onProgress: OnProgress): Resumable<SimulationResult> {
  const statuses = statusesOf(job);
  const driver = driverOf(scenarioOfSeed(job.scenario, job.seed), job.given);
  return exporting(job.exports ?? [], driver, (exporters) =>
    resumableSeed(job, onProgress, { exporters, statuses }, driver),
  );
}

/** Collects what nodes know, if the job asks for it. */
export function statusesOf({ statusInterval }: SimulationJob): StatusArchive | null {
  return statusInterval === undefined ? null : new StatusArchive(statusInterval);
}
