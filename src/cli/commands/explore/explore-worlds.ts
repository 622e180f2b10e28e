import { isDefect, type RandomWorld, randomWorld } from "../../../cockroach/random-world.ts";
import { exitCode } from "../../../runner/terminal/exit-code.ts";
import type { Io } from "../../../runner/terminal/io.ts";
import type { Simulator } from "../../../runner/threads/simulator.ts";
import { readLayers } from "../../../scenario/layers.ts";
import { parseScenario } from "../../../scenario/parse.ts";
import type { ExploredRun } from "../../../studies/explore/found.ts";
import { kindsOfFault } from "../../../studies/explore/tried-faults.ts";
import { type ExploreRequest, folderFor } from "./request.ts";
import { shrinkWorst } from "./shrink-worst.ts";
import { type Trials, withTrials } from "./trials.ts";
import { checkSaveFile, writeExploration } from "./write-exploration.ts";

/** Worlds that are tried before the next look whether one has failed. */
const roundSize = 64;

/**
 * Tries small random clusters with random faults until an invariant of the protocol does not hold in one, which is then
 * made smaller and written as a scenario. For those who change the protocol. Returns the exit code.
 */
export async function exploreWorlds(request: ExploreRequest, simulator: Simulator, io: Io): Promise<number> {
  const goal = { kind: "violation" } as const;
  const folder = folderFor(request, "worlds");
  checkSaveFile(request, io);
  const until = request.timeoutMs === null ? Number.POSITIVE_INFINITY : io.now() + request.timeoutMs;
  return withTrials({ ...request, folder, total: request.runs }, simulator, io, async (all) => {
    const trials = withDefectsOnly(all);
    const runs: ExploredRun[] = [];
    const tried: Record<string, number> = {};
    const seen = new Set<string>();
    while (runs.length < request.runs && io.now() < until && !runs.some(isFailure)) {
      const numbers = Array.from(
        { length: Math.min(roundSize, request.runs - runs.length) },
        (_, index) => request.seed + runs.length + index,
      );
      const jobs = numbers.map((number) => {
        const { wire } = worldOf(number);
        return { scenario: parseScenario(sourceOf(number)), seed: 1, wire };
      });
      for (const kind of jobs.flatMap(({ scenario }) => scenario.faults).flatMap(kindsOfFault))
        tried[kind] = (tried[kind] ?? 0) + 1;
      for (const [index, { failures, strain, situations }] of (await trials.run(jobs)).entries()) {
        for (const situation of situations) seen.add(situation);
        const settings = [`random world ${numbers[index]}`];
        runs.push({ seed: 1, settings, badness: strain, failures, situations: seen.size });
      }
    }
    const worst = runs.find(isFailure) ?? null;
    const number = worst === null ? request.seed : request.seed + runs.indexOf(worst);
    const shrunk =
      worst === null || request.shrinkRuns === 0
        ? null
        : await shrinkWorst(
            {
              source: sourceOf(number),
              tree: readLayers(sourceOf(number)),
              goal,
              worst,
              asWritten: null,
              wire: worldOf(number).wire,
            },
            { trials, simulator, maxRuns: request.shrinkRuns },
          );
    await writeExploration(
      { name: "random worlds", goal, faults: { tried }, runs, worst },
      shrunk,
      { ...request, folder, simulator },
      io,
    );
    return worst === null ? exitCode.ok : exitCode.violated;
  });
}

/** Also for the shrinker, which could otherwise turn a defect into a split that is excused. */
function withDefectsOnly(trials: Trials): Trials {
  return {
    run: async (jobs) =>
      (await trials.run(jobs)).map((trial) => ({ ...trial, failures: trial.failures.filter(isDefect) })),
  };
}

function isFailure({ failures }: ExploredRun): boolean {
  return failures.length > 0;
}

function worldOf(number: number): RandomWorld {
  return randomWorld(number, number % 5 === 0 ? "regional" : undefined);
}

function sourceOf(number: number) {
  const file = `random world ${number}`;
  const read = (path: string): string => {
    throw new Error(`a random world reads no files, not ${path}`);
  };
  return { file, text: worldOf(number).text, read };
}
