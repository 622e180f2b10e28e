import { constants, deflateSync } from "node:zlib";
import { convergenceCurves } from "../measure/convergence-curves.ts";
import { measure } from "../measure/measure.ts";
import { runMetrics } from "../measure/metric-values.ts";
import { maxRecordedNodes, recorder } from "../measure/recording/recorder.ts";
import type { Driver } from "../simulation/driver.ts";
import type { Inspection } from "../simulation/inspection.ts";
import { type RunOptions, run } from "../simulation/run.ts";
import type { Probe } from "../simulation/trace.ts";
import { driverOf } from "./drivers.ts";
import { withinEventLimit } from "./event-limit.ts";
import { expectedById } from "./jobs/run-expectations.ts";
import { withinHeapLimit } from "./out-of-memory.ts";
import type { OnProgress, RunSummary, SimulationJob, SimulationResult } from "./simulator.ts";

/** What writes files while a run goes on. */
export interface Writers {
  readonly exporters: readonly Probe[];
  readonly statuses: (Inspection & { finish(): Uint8Array }) | null;
}

const noWriters: Writers = { exporters: [], statuses: null };

/** Runs one seed in this thread, and blocks it until the end. Only `writers` write files. */
export function simulateSeed(
  job: SimulationJob,
  onProgress: OnProgress,
  writers = noWriters,
  driver = driverOf(job.scenario, job.given),
): SimulationResult {
  const { options, result } = observed(driver, job, onProgress, writers);
  const { events } = run(driver, options);
  return result(events);
}

/** The probes for a job: the options to run it with, and a function that returns the result afterwards. */
export function observed(
  driver: Driver,
  job: SimulationJob,
  onProgress: OnProgress,
  { exporters, statuses }: Writers,
): { readonly options: RunOptions; readonly result: (events: number) => SimulationResult } {
  const { scenario, seed, wire, isRecorded = false } = job;
  const startedAt = performance.now();
  const measured = measure(driver);
  const recording = isRecorded && scenario.cluster.nodes.length <= maxRecordedNodes ? recorder(driver, seed) : null;
  const probes = recording === null ? measured.probes : [...measured.probes, recording];
  const onGrowth = withinHeapLimit(scenario);
  const inspection = statuses === null ? {} : { inspection: statuses };
  return {
    options: {
      seed,
      wire,
      probes: [...probes, ...exporters],
      onProgress: withinEventLimit(scenario, onProgress),
      onGrowth,
      ...inspection,
    },
    result: (events) => ({
      run: {
        seed,
        fingerprint: measured.fingerprint(),
        course: measured.course(),
        measurements: measured.measurements(),
      },
      recording: recording === null ? null : compressed(recording.recording(measured.ages())),
      statuses: statuses?.finish() ?? null,
      events,
      milliseconds: performance.now() - startedAt,
    }),
  };
}

/**
 * The bytes of other strategies than this depend on the processor and the version of zlib. Those of a library in
 * JavaScript do not, but it takes ten times as long.
 */
function compressed(bytes: Uint8Array): Uint8Array {
  return deflateSync(bytes, { strategy: constants.Z_RLE });
}

/** Simulates a job, and keeps only what a sweep needs. */
export function summarizeRun(job: SimulationJob, onProgress: OnProgress): RunSummary {
  const { run, events, milliseconds } = simulateSeed(job, onProgress);
  const measured = runMetrics(run.measurements);
  const metrics = Object.entries(measured.metrics).map(([name, value]) => [name, finite(value)]);
  return {
    fingerprint: run.fingerprint,
    ...measured,
    metrics: Object.fromEntries(metrics),
    curves: convergenceCurves(run.measurements),
    expected: expectedById(job.scenario, run.measurements),
    events,
    milliseconds,
  };
}

/** An infinite value is a ratio to zero, which statistics cannot use. */
function finite(value: number | null): number | null {
  return Number.isFinite(value) ? value : null;
}
