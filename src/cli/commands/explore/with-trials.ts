import { resolve } from "node:path";
import { timeLeftByPace } from "../../../runner/cost/time-left.ts";
import { checkReportFolder } from "../../../runner/files/report-folder.ts";
import { resumeAdvice } from "../../../runner/jobs/fresh-start.ts";
import { withSearchJournal } from "../../../runner/jobs/open-journals.ts";
import type { Io } from "../../../runner/terminal/io.ts";
import type { Simulator } from "../../../runner/threads/simulator.ts";
import { createSweepProgress } from "../../../studies/sweep/plan/sweep-progress.ts";
import { createTrials, type Trials } from "./run-trials.ts";
import { trialFormat } from "./trial-journal.ts";

export interface TrialsOptions {
  /** The report's folder, as the user would write it; the journal is beside it. */
  readonly folder: string;
  /** How many runs there will be, for the progress shown. */
  readonly total: number;
  /** Runs at a time. */
  readonly jobs: number;
  readonly quiet: boolean;
  /** Whether the runs have code of the user's. */
  readonly hasCode?: boolean;
}

/**
 * Lets `action` try scenarios. What it has tried is in a journal, so that the same command goes on where an earlier one
 * was ended.
 */
export async function withTrials<Result>(
  { folder, total, jobs, quiet, hasCode = false }: TrialsOptions,
  simulator: Simulator,
  io: Io,
  action: (trials: Trials) => Promise<Result>,
): Promise<Result> {
  const journal = `${folder}.journal`;
  checkReportFolder(resolve(io.cwd, folder), folder);
  return withSearchJournal(journal, { format: trialFormat, hasCode }, io, async ({ reader: finished, writer }) => {
    const progress = createSweepProgress(io, { total, timeLeft: timeLeftByPace(total, io.now), quiet });
    const stop = () => void simulator.close();
    io.interrupted.addEventListener("abort", stop);
    try {
      const onDone = () => progress.begin(0).end(0);
      return await action(createTrials({ simulator, width: jobs, finished, journal: writer, onDone }));
    } catch (error) {
      progress.clear();
      if (io.interrupted.aborted) io.err(`gossipsim: finished runs are in ${journal}; ${resumeAdvice(io.noCache)}\n`);
      throw error;
    } finally {
      progress.clear();
      io.interrupted.removeEventListener("abort", stop);
    }
  });
}
