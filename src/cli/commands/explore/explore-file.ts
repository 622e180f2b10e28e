import { resolve } from "node:path";
import { Random } from "../../../kernel/random.ts";
import { UserError } from "../../../kernel/user-error.ts";
import { visibleText } from "../../../report/safe-text.ts";
import { hasModule } from "../../../runner/code/permission.ts";
import { exitCode } from "../../../runner/exit-code.ts";
import { readSource } from "../../../runner/files/load-scenario.ts";
import type { Io } from "../../../runner/io.ts";
import { warnIfTooLarge } from "../../../runner/memory-shortfall.ts";
import type { Simulator } from "../../../runner/simulator.ts";
import type { ScenarioSource } from "../../../scenario/layers.ts";
import { ScenarioError } from "../../../scenario/scenario-error.ts";
import { caveatsOf, type ExploredRun, isAsWritten, worstOf } from "../../../studies/explore/found.ts";
import { badnessOf, type Goal, goalOf } from "../../../studies/explore/goal.ts";
import { Search, type Variation } from "../../../studies/explore/search.ts";
import { readSpace, type Space } from "../../../studies/explore/space.ts";
import { Remarks } from "../../remarks.ts";
import { type ExploreRequest, folderFor } from "./request.ts";
import type { Trials } from "./run-trials.ts";
import { shrinkWorst } from "./shrink-worst.ts";
import { withTrials } from "./with-trials.ts";
import { writeExploration } from "./write-exploration.ts";

/** Runs of a round: the search learns after each. A constant, so that the same runs are made on any number of cores. */
const roundSize = 16;

/** Searches for the worst case of a scenario, makes it smaller, and writes it as a scenario. Returns the exit code. */
export async function exploreFile(
  file: string,
  request: ExploreRequest,
  simulator: Simulator,
  io: Io,
): Promise<number> {
  const { source, space } = readFile(file, request.overrides, io);
  const goal = goalOf(space);
  const folder = folderFor(request, space.scenario.name);
  new Remarks([space.scenario]).show(request, io);
  if (!request.quiet) warnIfTooLarge(space.scenario, io);
  const hasCode = hasModule(space.scenario);
  return withTrials({ ...request, folder, hasCode, total: request.runs }, simulator, io, async (trials) => {
    const { runs, crashed } = await search(space, goal, trials, request, io);
    const asWritten = worstOf(runs.filter(isAsWritten));
    const found = worstOf(runs);
    const worst = isWorse(goal, asWritten, found) ? found : null;
    const shrunk =
      worst === null || request.shrinkRuns === 0
        ? null
        : await shrinkWorst(
            { source, goal, worst, asWritten, wire: "counted" },
            { trials, simulator, maxRuns: request.shrinkRuns, folder: resolve(io.cwd, folder), cwd: io.cwd },
          );
    await writeExploration({ name: space.scenario.name, goal, runs, worst }, shrunk, folder, request, io);
    if (goal.kind === "violation") return worst === null ? exitCode.ok : exitCode.violated;
    const [first] = crashed;
    if (first === undefined) return exitCode.ok;
    const cause = `${[`seed ${first.seed}`, ...first.settings].join(", ")}: ${first.failures[0]?.text}`;
    io.err(visibleText(`gossipsim: ${crashed.length} of the runs ended in an error; the first, with ${cause}\n`));
    return exitCode.violated;
  });
}

function readFile(
  file: string,
  overrides: readonly string[],
  io: Io,
): { readonly source: ScenarioSource; readonly space: Space } {
  try {
    const source = readSource(file, overrides, io);
    return { source, space: readSpace(source) };
  } catch (error) {
    throw error instanceof ScenarioError ? new UserError(...error.lines) : error;
  }
}

async function search(
  space: Space,
  goal: Goal,
  trials: Trials,
  { runs: total, timeoutMs, seed }: ExploreRequest,
  io: Io,
): Promise<{ runs: ExploredRun[]; crashed: ExploredRun[] }> {
  const until = timeoutMs === null ? Number.POSITIVE_INFINITY : io.now() + timeoutMs;
  const search = new Search(space.fields.length, new Random(`explore ${seed}`));
  const runs: ExploredRun[] = [];
  const crashed: ExploredRun[] = [];
  while (runs.length < total && io.now() < until) {
    const candidates = search.next(Math.min(roundSize, total - runs.length));
    const jobs = candidates.map((candidate) => jobOf(space, candidate));
    for (const [index, trial] of (await trials.run(jobs)).entries()) {
      const candidate = candidates[index];
      if (candidate === undefined) continue;
      const badness = badnessOf(goal, trial);
      search.learn(candidate, { badness, situations: trial.situations });
      const settings = jobs[index]?.isAsWritten ? [] : space.settingsAt(candidate.shares);
      runs.push({
        seed: candidate.seed,
        settings,
        badness,
        ...caveatsOf(goal, trial),
        failures: trial.failures,
        situations: search.situations,
      });
      if (trial.metrics === null) crashed.push(...runs.slice(-1));
    }
    if (goal.kind === "violation" && runs.some(({ failures }) => failures.length > 0)) break;
  }
  return { runs, crashed };
}

/** Values that do not go together leave the scenario as it is written. */
function jobOf(space: Space, { seed, shares }: Variation) {
  const varied = shares === null ? null : space.scenarioAt(shares);
  return {
    scenario: varied ?? space.scenarioAt(null) ?? space.scenario,
    seed,
    wire: "counted",
    isAsWritten: varied === null,
  } as const;
}

/** An increase of less than this is not reported as a finding. */
function isWorse(goal: Goal, asWritten: ExploredRun | null, found: ExploredRun | null): boolean {
  if (found === null) return false;
  if (goal.kind === "violation") return found.failures.length > 0;
  const usual = asWritten?.badness ?? Number.NEGATIVE_INFINITY;
  return found.badness > usual + Math.abs(usual) / 20 || (found.badness > usual && !Number.isFinite(usual));
}
