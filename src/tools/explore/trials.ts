import { createHash } from "node:crypto";
import { resolve } from "node:path";
import * as z from "zod";
import { writeJson } from "../../report/json.ts";
import { timeLeftByPace } from "../../runner/cost/time-left.ts";
import { checkReportFolder } from "../../runner/files/report-folder.ts";
import { engineVersion } from "../../runner/jobs/engine-version.ts";
import { resumeAdvice } from "../../runner/jobs/fresh-start.ts";
import { inParallel } from "../../runner/jobs/in-parallel.ts";
import type { JournalFormat } from "../../runner/jobs/journal.ts";
import { withSearchJournal } from "../../runner/jobs/open-journals.ts";
import type { Io } from "../../runner/terminal/io.ts";
import { createProgress } from "../../runner/terminal/progress.ts";
import type { Simulator } from "../../runner/threads/simulator.ts";
import { closingOnAbort } from "../../runner/threads/with-simulator.ts";
import { runSettings, shownInResults } from "../../scenario/run-settings.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import type { ExploreRequest } from "./request.ts";
import type { Trial, TrialQuestion } from "./trial.ts";

interface TrialJob extends Omit<TrialQuestion, "about"> {
  readonly scenario: Scenario;
  readonly seed: number;
}

/** Runs scenarios, as many at a time as there are threads, and remembers in a journal what came of them. */
export type RunTrials = (jobs: readonly TrialJob[]) => Promise<Trial[]>;

/** Equal for equal runs. Unlike the runs of sweeps, these depend on what the scenario expects. */
function keyOf({ scenario, seed, seeksFailure = false }: TrialJob): string {
  const settings = runSettings(scenario, ...shownInResults, "expect", "tolerances", "gate");
  const text = `${engineVersion()}\n${writeJson(settings)}\n${seed} ${seeksFailure}\n`;
  return createHash("sha256").update(text).digest("hex").slice(0, 32);
}

interface TrialsOptions extends Pick<ExploreRequest, "runs" | "jobs" | "quiet"> {
  /** The report's folder, as the user would write it; the journal is beside it. */
  readonly folder: string;
  /** Whether the runs have code of the user's. */
  readonly hasCode: boolean;
}

/**
 * Lets `action` try scenarios. What it has tried is in a journal, so that the same command goes on where an earlier one
 * was ended.
 */
export async function withTrials<Result>(
  { folder, runs: total, jobs, quiet, hasCode }: TrialsOptions,
  simulator: Simulator,
  io: Io,
  action: (runTrials: RunTrials) => Promise<Result>,
): Promise<Result> {
  const journal = `${folder}.journal`;
  checkReportFolder(resolve(io.cwd, folder), folder);
  return withSearchJournal(journal, { format: trialFormat, hasCode }, io, async ({ reader: finished, writer }) => {
    const progress = createProgress(io, { total, timeLeft: timeLeftByPace(total, io.now), quiet });
    const tryOne = async ({ scenario, seed, ...question }: TrialJob): Promise<Trial> => {
      const shown = progress.begin(0);
      const key = keyOf({ scenario, seed, ...question });
      let trial = finished?.read(key)?.trial;
      if (trial === undefined) {
        trial = await simulator.ask<Trial>({ scenario, seed, question: { about: "trial", ...question } }, () => {});
        await writer.append({ key, trial });
      }
      shown.end();
      return trial;
    };
    try {
      return await closingOnAbort(io.interrupted, simulator, () => action((all) => inParallel(all, jobs, tryOne)));
    } catch (error) {
      progress.clear();
      if (io.interrupted.aborted) io.err(`gossipsim: finished runs are in ${journal}; ${resumeAdvice(io.noCache)}\n`);
      throw error;
    } finally {
      progress.clear();
    }
  });
}

interface FinishedTrial {
  /** Identifies the run: equal keys, equal results. */
  readonly key: string;
  readonly trial: Trial;
}

const trialSchema = z.strictObject({
  failures: z.array(z.strictObject({ name: z.string(), text: z.string() })),
  /** JSON has no Infinity. */
  strain: z.number().nullable(),
  metrics: z.record(z.string(), z.number().nullable()).nullable(),
  censored: z.array(z.string()).exactOptional(),
  events: z.number().exactOptional(),
  comparesStates: z.literal(true).exactOptional(),
  agreedLate: z.literal(true).exactOptional(),
  situations: z.array(z.string()),
} satisfies Record<keyof Trial, z.ZodType>);

const trialFormat: JournalFormat<FinishedTrial> = {
  name: "gossipsim-exploration/1",
  write: ({ key, trial }) => [key, { ...trial, strain: Number.isFinite(trial.strain) ? trial.strain : null }],
  read(data) {
    const entry = z.tuple([z.string().regex(/^\w{1,64}$/), trialSchema]).safeParse(data);
    if (!entry.success) return null;
    const [key, { strain, ...trial }] = entry.data;
    return { key, trial: { ...trial, strain: strain ?? Number.POSITIVE_INFINITY } };
  },
};
