import { setImmediate } from "node:timers/promises";
import { isAbandoned } from "../../../runner/event-limit.ts";
import { inParallel } from "../../../runner/jobs/in-parallel.ts";
import type { JournalReader, JournalWriter } from "../../../runner/jobs/journal.ts";
import { runKeys } from "../../../runner/jobs/run-key.ts";
import type { SweepJob, SweepRunner } from "../../../runner/jobs/sweep-runner.ts";
import { firstLine } from "../../../runner/terminal/report-failure.ts";
import { closingOnAbort } from "../../../runner/threads/with-simulator.ts";
import type { Scenario } from "../../../scenario/scenario.ts";
import type { SweepRun } from "../../../studies/sweep/report/sweep.ts";
import type { Levels, SearchStage, SeedRequest } from "../search/problem.ts";
import type { TuningEntry } from "./journal.ts";
import type { TuningPlan } from "./plan.ts";

/** Where the runs of a search are done and kept, and who hears of them. */
export interface TuningMeans {
  readonly runner: SweepRunner;
  readonly journal?: {
    readonly reader: JournalReader<TuningEntry> | null;
    readonly writer: JournalWriter<TuningEntry>;
  };
  readonly interrupted: AbortSignal;
  /** Skips candidates that need several times the memory of this machine. */
  readonly skipsTooLarge: boolean;
  /** Called often. */
  readonly tick?: () => void;
  readonly onRun?: (stage: SearchStage, from: "journal" | "runner") => void;
  /** A candidate's run has failed, and the search goes on. */
  readonly onFailure?: (error: unknown, settings: readonly string[], seed: number) => void;
}

export type CandidateRun = (SweepRun & { readonly events: number }) | FailedCandidateRun;

export interface FailedCandidateRun {
  readonly seed: number;
  readonly failure: string;
  readonly isAbandoned: boolean;
}

/**
 * A candidate that takes so many times the events of the present settings is not worth waiting for, unless its runs are
 * short anyway.
 */
const costliest = { factor: 20, leastEvents: 4_000_000 };

/** Does each run of a search once, and keeps its result. */
export class CandidateRuns {
  readonly #plan: TuningPlan;
  readonly #means: TuningMeans;
  readonly #runs = new Map<string, CandidateRun[]>();

  constructor(plan: TuningPlan, means: TuningMeans) {
    this.#plan = plan;
    this.#means = means;
  }

  /** In the order of the stage's seeds. */
  of(stage: SearchStage, levels: Levels): readonly CandidateRun[] {
    return this.#runs.get(`${stage} ${levels}`) ?? [];
  }

  /**
   * Rejects when it is interrupted, when the journal cannot be written, and with the error of a run of the present
   * settings.
   */
  async run(stage: SearchStage, requests: readonly SeedRequest[]): Promise<void> {
    const jobs = requests.flatMap((request) => this.#jobsOf(stage, request));
    const { runner, interrupted } = this.#means;
    await closingOnAbort(interrupted, runner, () =>
      inParallel(jobs, runner.width, async ({ job, levels, keep }) => {
        // Runs from the journal would leave no moment for an interrupt.
        await setImmediate();
        interrupted.throwIfAborted();
        keep(await this.#result(stage, job, levels));
      }),
    );
  }

  #jobsOf(stage: SearchStage, { levels, seeds }: SeedRequest) {
    const runs = [...this.of(stage, levels)];
    const done = runs.length;
    this.#runs.set(`${stage} ${levels}`, runs);
    const scenario = this.#limited(levels);
    const keyFor = runKeys(scenario);
    return this.#plan.seeds[stage].slice(done, seeds).map((seed, index) => ({
      job: { key: keyFor(seed), scenario, seed },
      levels,
      keep: (run: CandidateRun) => {
        runs[done + index] = run;
      },
    }));
  }

  #limited(levels: Levels): Scenario {
    const { space } = this.#plan;
    const scenario = space.scenarioAt(levels);
    if (space.settingsAt(levels).length === 0) return scenario;
    const usual = this.of("search", space.presentPoint);
    const events = usual.reduce((most, run) => Math.max(most, "events" in run ? run.events : 0), 0);
    return {
      ...scenario,
      maxEvents: Math.max(costliest.leastEvents, Number((costliest.factor * events).toPrecision(1))),
    };
  }

  async #result(stage: SearchStage, job: SweepJob, levels: Levels): Promise<CandidateRun> {
    const { journal, onRun } = this.#means;
    const { seed } = job;
    const known = journal?.reader?.read(job.key) ?? null;
    const entry = known ?? (await this.#tried(job, levels));
    if (known === null && "key" in entry) await journal?.writer.append(entry);
    onRun?.(stage, known === null ? "runner" : "journal");
    if ("run" in entry) return { ...entry.run, seed };
    return { seed, failure: "abandoned" in entry ? entry.abandoned : entry.failure, isAbandoned: "abandoned" in entry };
  }

  /** A failure does not enter the journal: it may be the machine's. */
  async #tried(job: SweepJob, levels: Levels): Promise<TuningEntry | { readonly failure: string }> {
    const { runner, interrupted, tick = () => {}, onFailure } = this.#means;
    try {
      const { curves: _, milliseconds: __, ...run } = await runner.run(job, tick);
      return { key: job.key, run };
    } catch (error) {
      interrupted.throwIfAborted();
      const settings = this.#plan.space.settingsAt(levels);
      if (settings.length === 0) throw error;
      if (isAbandoned(error)) return { key: job.key, abandoned: firstLine(error) };
      onFailure?.(error, settings, job.seed);
      return { failure: firstLine(error) };
    }
  }
}

/** The runs that did not fail. */
export function finishedAmong(runs: readonly CandidateRun[]): SweepRun[] {
  return runs.flatMap((run) => ("failure" in run ? [] : [run]));
}
