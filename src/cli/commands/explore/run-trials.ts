import { createHash } from "node:crypto";
import { writeJson } from "../../../report/json.ts";
import type { TrialQuestion } from "../../../runner/explain.ts";
import { engineVersion } from "../../../runner/jobs/engine-version.ts";
import type { JournalReader, JournalWriter } from "../../../runner/jobs/journal.ts";
import type { Simulator } from "../../../runner/threads/simulator.ts";
import type { Trial } from "../../../runner/trial.ts";
import { runSettings, shownInResults } from "../../../scenario/run-settings.ts";
import type { Scenario } from "../../../scenario/scenario.ts";
import type { FinishedTrial } from "./trial-journal.ts";

/** One run to try. */
export interface TrialJob extends Omit<TrialQuestion, "about"> {
  readonly scenario: Scenario;
  readonly seed: number;
}

/** Runs scenarios, and remembers in a journal what came of them. */
export interface Trials {
  /** All of them, as many at a time as there are threads; results in the same order. */
  run(jobs: readonly TrialJob[]): Promise<Trial[]>;
}

export function createTrials(options: {
  readonly simulator: Simulator;
  readonly width: number;
  /** What an earlier process has finished; null for nothing. */
  readonly finished: JournalReader<FinishedTrial> | null;
  readonly journal: JournalWriter<FinishedTrial>;
  /** Called after each run. */
  readonly onDone: () => void;
}): Trials {
  const { simulator, width, finished, journal, onDone } = options;
  const tryOne = async ({ scenario, seed, ...question }: TrialJob): Promise<Trial> => {
    const key = keyOf({ scenario, seed, ...question });
    const known = finished?.read(key);
    if (known != null) return known.trial;
    const trial = await simulator.explain({ scenario, seed, question: { about: "trial", ...question } }, () => {});
    await journal.append({ key, trial });
    return trial;
  };
  return {
    async run(jobs) {
      const trials: Trial[] = new Array(jobs.length);
      const waiting = jobs.entries();
      const lane = async () => {
        for (const [index, job] of waiting) {
          trials[index] = await tryOne(job);
          onDone();
        }
      };
      await Promise.all(Array.from({ length: Math.min(width, jobs.length) }, lane));
      return trials;
    },
  };
}

/** Equal for equal runs. Unlike the runs of sweeps, these depend on what the scenario expects. */
function keyOf({ scenario, seed, wire, seeksFailure = false }: TrialJob): string {
  const settings = runSettings(scenario, ...shownInResults, "expect", "tolerances", "gate");
  const text = `${engineVersion()}\n${writeJson(settings)}\n${seed} ${wire} ${seeksFailure}\n`;
  return createHash("sha256").update(text).digest("hex").slice(0, 32);
}
