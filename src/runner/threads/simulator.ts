import type { Duration } from "../../kernel/time.ts";
import type { ReplayedWindow, ReplayJob } from "../../measure/events/event-window.ts";
import type { Interim } from "../../measure/measure.ts";
import type { ExpectedValue } from "../../measure/measurements.ts";
import type { MetricValues, RunMetrics } from "../../measure/metrics/metric-values.ts";
import type { Readings } from "../../measure/metrics/readings.ts";
import type { ConvergenceCurves } from "../../measure/updates/convergence-curves.ts";
import type { Run } from "../../report/run/report.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import type { GivenCode } from "../code/user-code.ts";
import type { HaltFlag } from "./halt.ts";

/** Runs scenarios, one per thread at a time. */
export interface Simulator {
  /**
   * Rejects with the error of the run; the simulator stays usable. `onProgress` gets the virtual time in nanoseconds
   * and the share of membership known.
   */
  simulate(job: SimulationJob, onProgress: OnProgress): Promise<SimulationResult>;
  /** Like `simulate`, but keeps only the metrics: for thousands of runs. Aborting `limit` ends the run. */
  summarize(job: SimulationJob, onProgress: OnProgress, limit?: AbortSignal): Promise<RunSummary>;
  /** Estimates how long a run takes, within about `timeoutMs` milliseconds. */
  estimate(job: SimulationJob, timeoutMs: number): Promise<RunEstimate>;
  /** Describes what a run does in a window of its events. Rejects as `simulate` does. */
  replay(job: ReplayJob): Promise<ReplayedWindow>;
  /** Answers a question about a run, with the probes of the tool that asks. Rejects as `simulate` does. */
  ask<Answer>(job: QuestionJob, onProgress: OnProgress): Promise<Answer>;
  /** Closes the simulator. Runs in progress reject. */
  close(): Promise<void>;
}

/** How many threads to start at once, and at most. */
export interface Threads {
  readonly min: number;
  readonly max: number;
}

export interface SimulationJob {
  readonly scenario: Scenario;
  /** Code in place of the scenario's modules; only for a job that stays in this thread. */
  readonly given?: GivenCode;
  readonly seed: number;
  readonly wire: "counted" | "encoded";
  /** Whether to run in real time, over local gRPC connections. */
  readonly isReal?: boolean;
  /**
   * Whether to record what an interactive report shows. Costs a few percent of the run's time and changes nothing else.
   */
  readonly isRecorded?: boolean;
  /** Files to write during the run. */
  readonly exports?: readonly ExportFile[];
  /** How often to write down what each node knows; without it never. */
  readonly statusInterval?: Duration | undefined;
  readonly halt?: HaltFlag;
  /** An error of the user's code ends the run with the results so far, instead of rejecting. */
  readonly endsAtError?: boolean;
}

/** A file to write during a run; its extension tells the format. */
export interface ExportFile extends Selection {
  readonly path: string;
  /** The path as the user gave it, for messages. */
  readonly shown: string;
  /** Nanoseconds of virtual time. */
  readonly from: number;
  readonly to: number;
}

/** What an export is about. */
export interface Selection {
  /** Only what happens at these nodes; null: at all of them. */
  readonly nodes: readonly number[] | null;
  /** Only infos whose keys fit one of these patterns, and the messages that carry such; none: all. */
  readonly keys: readonly string[];
}

/** Questions and their answers are plain data, which threads can exchange. */
export interface QuestionJob<Question = { readonly about: string }>
  extends Pick<SimulationJob, "scenario" | "seed" | "given"> {
  readonly question: Question;
}

export interface SimulationResult {
  readonly run: Run;
  readonly readings: Readings;
  /** Whether the job's `halt` ended the run early. */
  readonly isCutShort: boolean;
  /** Null unless it was asked for, and for clusters that are too large. */
  readonly recording: Uint8Array | null;
  /** A zip archive of what each node knew; null unless it was asked for. */
  readonly statuses: Uint8Array | null;
  /** Events executed. */
  readonly events: number;
  /** Wall time of the run. */
  readonly milliseconds: number;
}

/** A run without its series and tables. */
export interface RunSummary extends RunMetrics, Pick<SimulationResult, "events" | "milliseconds"> {
  /** Absent where a journal did not record them, as is `expected`. */
  readonly curves?: ConvergenceCurves;
  /** The values of the scenario's expectations, by `expectationId`. */
  readonly expected?: Readonly<Record<string, ExpectedValue>>;
  /** Why it lost updates or was slow; absent for no known cause. */
  readonly causes?: readonly string[];
  /** Digest of everything that happened. */
  readonly fingerprint: string;
  /** Every metric, by name; null also for an infinite value. */
  readonly metrics: MetricValues;
}

/** How long a run is expected to take. */
export interface RunEstimate {
  readonly milliseconds: number;
  /** `measured`: a trial finished. `extrapolated`: from the first part of a run. */
  readonly found: "measured" | "extrapolated";
}

export type OnProgress = (time: number, membership: number, interim?: Interim) => void;

export function writesFiles({ exports = [], statusInterval }: SimulationJob): boolean {
  return exports.length > 0 || statusInterval !== undefined;
}
