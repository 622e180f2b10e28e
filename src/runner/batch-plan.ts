import type { FailedRun, Run } from "../report/run/report.ts";
import type { LoadedScenario } from "./files/load-scenarios.ts";
import type { SimulationJob, SimulationResult } from "./threads/simulator.ts";

/** The runs that a scenario has had. */
export interface ScenarioResults {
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
  /** Whether no run was finished, so that the only one of `runs` is one that an interrupt ended. */
  readonly isCutShort: boolean;
}

/** Which runs a batch has, and what they keep. Only first seeds record and write statuses, and only the first exports. */
export interface BatchRuns extends Pick<SimulationJob, "wire" | "isRecorded" | "exports" | "statusInterval"> {
  readonly scenarios: readonly LoadedScenario[];
  /** Whether to run it in real time; such runs need the machine for themselves, so `jobs` should be 1. */
  readonly isReal?: (loaded: LoadedScenario) => boolean;
  /** Whether the scenarios take turns, so that all have a seed before any has two. */
  readonly isInterleaved?: boolean;
}

export interface BatchRun {
  readonly job: SimulationJob;
  /** Of the seed in its scenario. */
  readonly position: number;
  readonly collector: RunCollector;
}

export function planBatch(request: BatchRuns): BatchRun[] {
  const { scenarios, wire, isRecorded = false, exports = [], statusInterval } = request;
  const runs = scenarios.flatMap((loaded, index) => {
    const { scenario } = loaded;
    const collector = new RunCollector(loaded, index);
    const common = { scenario, wire, isReal: request.isReal?.(loaded) ?? false };
    const first = { ...common, isRecorded, statusInterval, exports: index === 0 ? exports : [] };
    return scenario.seeds.map((seed, position) => ({
      job: { ...(position === 0 ? first : common), seed },
      position,
      collector,
    }));
  });
  return request.isInterleaved ? runs.sort((a, b) => a.position - b.position) : runs;
}

/** Collects the runs of one scenario, in whichever order they end. */
export class RunCollector {
  readonly loaded: LoadedScenario;
  readonly index: number;
  /** By position, with holes. */
  readonly #results: Pick<SimulationResult, "run" | "recording" | "statuses" | "isCutShort">[] = [];
  readonly #failed: FailedRun[] = [];
  #left: number;

  constructor(loaded: LoadedScenario, index: number) {
    this.loaded = loaded;
    this.index = index;
    this.#left = loaded.scenario.seeds.length;
  }

  get isComplete(): boolean {
    return this.#left === 0;
  }

  add(position: number, { run, recording, statuses, isCutShort }: SimulationResult): void {
    this.#results[position] = { run, recording, statuses, isCutShort };
    if (!isCutShort) this.#left--;
  }

  fail(failed: FailedRun): void {
    this.#failed.push(failed);
    this.#left--;
  }

  /** Hands the runs over and forgets them. A run that was cut short would distort the means of finished ones. */
  take(): ScenarioResults {
    const all = this.#results.splice(0).filter((result) => result !== undefined);
    const finished = all.filter(({ isCutShort }) => !isCutShort);
    const results = finished.length > 0 ? finished : all.slice(0, 1);
    const { recording = null, statuses = null, isCutShort = false } = results[0] ?? {};
    const runs = results.map(({ run }) => run);
    return { loaded: this.loaded, index: this.index, runs, failed: this.#failed, recording, statuses, isCutShort };
  }
}
