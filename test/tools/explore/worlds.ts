import { it } from "vitest";
import { readLayers } from "../../../src/scenario/layers.ts";
import { parseScenario } from "../../../src/scenario/parse.ts";
import { writeScenario } from "../../../src/scenario/write.ts";
import { shrink } from "../../../src/tools/explore/search/shrink.ts";
import { tryScenario } from "../../../src/tools/explore/trial.ts";
import { isRelease, sampleSeeds } from "../../tier.ts";
import { expectNothingGoesOn } from "./leftovers.ts";
import { isDefect, type RandomWorld, randomWorld } from "./random-world.ts";

const counts = { shipped: isRelease ? 200 : 12, regional: isRelease ? 200 : 6 };

/** One half of the random worlds; a file each, so that the halves run side by side. */
export function worlds(half: 0 | 1, policy?: "regional"): void {
  const length = Number(process.env.WORLDS ?? counts[policy ?? "shipped"]);
  const seeds = sampleSeeds(length).filter((seed) => seed % 2 === half);
  // The largest worlds take several minutes on an idle machine.
  const options = { tags: "slow", timeout: 1_800_000 };
  it.for(seeds)("every invariant holds in random world %i", options, async (seed) => {
    const world = randomWorld(seed, policy);
    await runText(`world ${seed}`, world);
    expectNothingGoesOn(world);
  });
}

/** How often a failing world is run again to find a smaller one that fails too. */
const maxRuns = 60;

const read = (path: string): string => {
  throw new Error(`a random world reads no files, not ${path}`);
};

/** Throws with what is left of a failing world when all that has no part in the failure is taken out. */
async function runText(name: string, { text, wire }: RandomWorld): Promise<void> {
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
