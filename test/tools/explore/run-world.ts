import { readLayers } from "../../../src/scenario/layers.ts";
import { parseScenario } from "../../../src/scenario/parse.ts";
import { writeScenario } from "../../../src/scenario/write.ts";
import { shrink } from "../../../src/tools/explore/search/shrink.ts";
import { tryScenario } from "../../../src/tools/explore/trial.ts";
import { expectNothingGoesOn } from "./leftovers.ts";
import { isDefect, type RandomWorld, randomWorld } from "./random-world.ts";

/** How often a failing world is run again to find a smaller one that fails too. */
const maxRuns = 60;

const read = (path: string): string => {
  throw new Error(`a random world reads no files, not ${path}`);
};

/** Runs the random world of a seed. Throws with what is left of it when all that has no part in the failure is taken out. */
export async function runWorld(seed: number, policy?: "regional"): Promise<void> {
  const world = randomWorld(seed, policy);
  await runText(`world ${seed}`, world);
  expectNothingGoesOn(world);
}

export async function runText(name: string, { text, wire }: RandomWorld): Promise<void> {
  const source = { file: name, text, read };
  const [failure] = tryScenario(parseScenario(source), { seed: 1, wire }).failures.filter(isDefect);
  if (failure === undefined) return;
  const { tree, runs } = await shrink(readLayers(source), {
    shows: async (scenario) =>
      tryScenario(scenario, { seed: 1, wire }).failures.some((one) => one.name === failure.name && isDefect(one)),
    read,
    maxRuns,
  });
  const comment = [`${name}, smaller after ${runs} runs, with messages ${wire}`];
  throw new Error(`${failure.text}\n\n${writeScenario(tree, { comment, pathOf: (path) => path })}`);
}
