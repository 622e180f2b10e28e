import { assertDefined } from "../kernel/assert.ts";
import type { Duration } from "../kernel/time.ts";
import { countOf, formatMetric } from "../report/format.ts";
import type { FailedRun, Run } from "../report/run/report.ts";
import { exitCode } from "./exit-code.ts";
import type { ExportFile } from "./export-files.ts";
import type { LoadedScenario } from "./files/load-scenarios.ts";
import type { Io } from "./io.ts";
import { refuseIfTooLarge } from "./memory-shortfall.ts";
import { createProgress } from "./progress.ts";
import { type Failed, firstLine, reportFailure } from "./report-failure.ts";
import type { SimulationJob, Simulator } from "./simulator.ts";

/** A scenario whose last run is over. */
export interface FinishedScenario {
  readonly loaded: LoadedScenario;
  /** Index among the scenarios of the batch. */
  readonly index: number;
  /** By seed, without failed runs. */
  readonly runs: readonly Run[];
  readonly failed: readonly FailedRun[];
  /** The recording of the first seed; null unless one was requested and made. */
  readonly recording: Uint8Array | null;
  /** What each node knew in the first seed; null unless requested. */
  readonly statuses: Uint8Array | null;
}

export interface BatchRequest {
  readonly scenarios: readonly LoadedScenario[];
  /** Parallel runs; null: one per core. */
  readonly jobs: number | null;
  readonly wire: SimulationJob["wire"];
  /** Whether to record the first seed of each scenario for an interactive report. */
  readonly isRecorded?: boolean;
  /** Files to write during the run of the first seed of the first scenario. */
  readonly exports?: readonly ExportFile[];
  /** How often to write down what each node knows, in the first seed of each scenario; without it never. */
  readonly statusInterval?: Duration | undefined;
  /** No progress and no engine statistics. */
  readonly quiet: boolean;
  /** Whether to end with the engine's statistics, as it does by default. */
  readonly showsEngine?: boolean;
  /** Start even runs that need several times the machine's memory. */
  readonly yes: boolean;
  /** Whether to run it in real time; such runs need the machine for themselves, so `jobs` should be 1. */
  readonly isReal?: (loaded: LoadedScenario) => boolean;
  /** The shell command that repeats runs of a scenario. */
  readonly reproduction: (loaded: LoadedScenario, seed: number | readonly number[]) => string;
  /** Called once per scenario when its last run is over, never concurrently; also when all its runs failed. */
  readonly onDone: (done: FinishedScenario, console: Console) => Promise<void>;
  /** Called when all runs are over, before the last report is made. */
  readonly onSimulated?: () => Promise<void>;
  /** Preparations that can happen while the first runs are under way. */
  readonly prepare?: () => Promise<void>;
}

/** Prints around the progress line. */
export interface Console {
  readonly out: (text: string) => void;
  /** Does nothing when quiet. */
  readonly warn: (warning: string) => void;
}

/**
 * Runs every scenario with each of its seeds. A failed run, or a failed `onDone`, is reported at once and does not stop
 * the others. Returns the exit code that the failures ask for; rejects when interrupted, and with `UserError` before
 * the first run when one is too large for the memory.
 */
export async function runBatch(request: BatchRequest, simulator: Simulator, io: Io): Promise<number> {
  const { scenarios, quiet, reproduction } = request;
  if (!request.yes) refuseIfTooLarge(scenarios.map(({ scenario }) => scenario));
  const allRuns = scenarios.flatMap(({ scenario }) => scenario.seeds.map(() => scenario));
  const total = allRuns.length;
  const jobs = Math.min(request.jobs ?? io.cores, total);
  const progress = createProgress(io, { runs: allRuns, jobs, quiet });
  /** Finished scenarios are processed one after the other. */
  let processing = Promise.resolve();
  let left = total;
  let events = 0;
  let milliseconds = 0;
  let code: number = exitCode.ok;

  const console: Console = {
    out: (text) => {
      progress.clear();
      io.out(text);
    },
    warn: (warning) => {
      progress.clear();
      if (!quiet) io.err(`gossipsim: ${warning}\n`);
    },
  };

  const report = (error: unknown, failed: Failed): void => {
    progress.clear();
    code = Math.max(code, reportFailure(error, failed, io));
  };

  const simulate = async ({ outcome, loaded, index, position }: PlannedRun): Promise<void> => {
    const { scenario } = loaded;
    const seed = assertDefined(scenario.seeds[position]);
    const shown = progress.begin(scenario, seed);
    try {
      const isFirst = position === 0;
      const isRecorded = isFirst && request.isRecorded === true;
      const exports = isFirst && index === 0 ? (request.exports ?? []) : [];
      const statusInterval = isFirst ? request.statusInterval : undefined;
      const job = {
        scenario,
        seed,
        wire: request.wire,
        isRecorded,
        exports,
        statusInterval,
        isReal: request.isReal?.(loaded) ?? false,
      };
      const result = await simulator.simulate(job, shown.onProgress);
      events += result.events;
      milliseconds += result.milliseconds;
      outcome.runs[position] = result.run;
      if (isFirst) {
        outcome.recording = result.recording;
        outcome.statuses = result.statuses;
      }
    } catch (error) {
      io.interrupted.throwIfAborted();
      report(error, { what: `${scenario.name}, seed ${seed}`, command: reproduction(loaded, seed) });
      outcome.failed.push({ seed, reason: firstLine(error) });
    } finally {
      shown.end();
    }
  };

  const finish = async ({ outcome, loaded, index }: PlannedRun): Promise<void> => {
    const { failed, recording, statuses } = outcome;
    outcome.recording = null;
    outcome.statuses = null;
    // Failed runs left holes.
    const runs = outcome.runs.splice(0).filter((run) => run !== undefined);
    try {
      await request.onDone({ loaded, index, runs, failed, recording, statuses }, console);
    } catch (error) {
      // The interrupt is reported elsewhere.
      if (io.interrupted.aborted) return;
      report(error, { what: null, command: reproduction(loaded, loaded.scenario.seeds) });
    }
  };

  const planned = planRuns(scenarios);
  /** Several lanes work in parallel, each taking the next planned run. */
  const lane = async (): Promise<void> => {
    for (const run of planned) {
      io.interrupted.throwIfAborted();
      await simulate(run);
      if (--left === 0) await request.onSimulated?.();
      if (--run.outcome.left === 0) processing = processing.then(() => finish(run));
    }
  };

  const stop = (): void => void simulator.close();
  io.interrupted.addEventListener("abort", stop);
  try {
    const lanes = Array.from({ length: jobs }, lane);
    await Promise.all([...lanes, request.prepare?.()]);
  } finally {
    io.interrupted.removeEventListener("abort", stop);
    await processing;
    progress.clear();
  }
  io.interrupted.throwIfAborted();
  if (!quiet && request.showsEngine !== false && events > 0)
    io.err(engineLine({ events, milliseconds, jobs, peakMemory: io.peakMemory() }));
  return code;
}

/**
 * One of the runs of a scenario: `index` is the scenario's place in the command, `position` the seed's in the scenario.
 */
interface PlannedRun {
  readonly loaded: LoadedScenario;
  readonly index: number;
  readonly position: number;
  readonly outcome: Outcome;
}

/** The runs of a scenario so far. */
interface Outcome {
  /** By position of the seed; undefined until it is done, or when it failed. */
  readonly runs: (Run | undefined)[];
  readonly failed: FailedRun[];
  recording: Uint8Array | null;
  statuses: Uint8Array | null;
  /** Runs that have not finished. */
  left: number;
}

function* planRuns(scenarios: readonly LoadedScenario[]): Generator<PlannedRun, void> {
  for (const [index, loaded] of scenarios.entries()) {
    const { length } = loaded.scenario.seeds;
    const outcome: Outcome = {
      runs: Array<undefined>(length).fill(undefined),
      failed: [],
      recording: null,
      statuses: null,
      left: length,
    };
    for (let position = 0; position < length; position++) yield { loaded, index, position, outcome };
  }
}

/**
 * Statistics of the simulation alone, without charts. For standard error only: they differ each time, and reports must
 * not.
 */
function engineLine(engine: {
  readonly events: number;
  readonly milliseconds: number;
  readonly jobs: number;
  readonly peakMemory: number;
}): string {
  const rate = formatMetric(Math.round((engine.events / Math.max(engine.milliseconds, 1)) * 1000), "count");
  const time = formatMetric(engine.milliseconds * 1e6, "ns");
  const [threads, each] = engine.jobs === 1 ? ["", ""] : [` of ${countOf(engine.jobs, "thread")}`, " each"];
  const memory = formatMetric(engine.peakMemory, "B");
  const events = formatMetric(engine.events, "count");
  return `engine: ${events} events in ${time}${threads} (${rate} events/s${each}), peak memory ${memory}\n`;
}
