import { countOf } from "../../../kernel/words.ts";
import type { RunCache } from "../../../runner/cache/run-cache.ts";
import { localRunner, type SweepRunner } from "../../../runner/jobs/sweep-runner.ts";
import { summaryOf } from "../../../runner/output/run-summary.ts";
import type { Io } from "../../../runner/terminal/io.ts";
import type { Simulator } from "../../../runner/threads/simulator.ts";
import { withSimulator } from "../../../runner/threads/with-simulator.ts";
import type { Study } from "../../../scenario/sweep/study.ts";
import { estimateRuns, type SweepEstimate } from "./estimate.ts";

/** Executes the runs of a sweep, and estimates how long they take. */
export interface Executor {
  readonly runner: SweepRunner;
  /** Where the runs execute, for messages: `on 2 threads`. */
  readonly where: string;
  /** Estimates the cost of the runs of these points; null when there is no way to tell. */
  readonly estimate: (points: readonly number[], starting?: number) => Promise<SweepEstimate | null>;
}

/** The threads of this machine, `jobs` runs at a time (null: one per core), or the workers of a queue. */
export type ExecutorChoice =
  | { readonly kind: "threads"; readonly jobs: number | null }
  | {
      readonly kind: "queue";
      /** Its address without the password. */
      readonly shown: string;
      readonly connect: (study: string, warn: (text: string) => void) => Promise<SweepRunner>;
    };

interface Work {
  /** Whose points `estimate` tries, with this seed. */
  readonly study: Study;
  readonly seed: number;
  /** How many there may be. */
  readonly runs: number;
  readonly quiet: boolean;
  /** Where to keep the runs of `seed` with their recordings, so that their pages need no second run. */
  readonly pageRuns?: RunCache;
}

/** Provides an executor for as long as `action` lasts. */
export async function withExecutor<Result>(
  choice: ExecutorChoice,
  { study, seed, runs, quiet, pageRuns }: Work,
  io: Io,
  action: (executor: Executor) => Promise<Result>,
): Promise<Result> {
  if (choice.kind === "queue") {
    const warn = (text: string): void => {
      if (!quiet) io.err(`gossipsim: ${text}\n`);
    };
    const runner = await choice.connect(study.scenario.name, warn);
    try {
      return await action({ runner, where: `by the workers at ${choice.shown}`, estimate: async () => null });
    } finally {
      await runner.close();
    }
  }
  const width = Math.min(choice.jobs ?? io.cores, runs);
  return withSimulator(io, { min: width, max: width }, (simulator) =>
    action({
      runner: localRunner(pageRuns ? cachingSeed(simulator, seed, pageRuns) : simulator, width),
      where: `on ${countOf(width, "thread")}`,
      estimate: (points, starting) => estimateRuns(study, points, { seed, simulator, width, starting, io }),
    }),
  );
}

function cachingSeed(simulator: Simulator, seed: number, cache: RunCache): Simulator {
  return {
    ...simulator,
    summarize: async (job, onProgress) =>
      job.seed === seed && cache.accepts(job)
        ? summaryOf(job.scenario, await cache.simulating(simulator)({ ...job, isRecorded: true }, onProgress))
        : simulator.summarize(job, onProgress),
  };
}
