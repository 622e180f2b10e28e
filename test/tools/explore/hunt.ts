import { readLayers } from "../../../src/scenario/layers.ts";
import { completeScenario, parseScenario } from "../../../src/scenario/parse.ts";
import { shrink } from "../../../src/tools/explore/search/shrink.ts";
import { tryScenario } from "../../../src/tools/explore/trial.ts";
import { isDefect, randomWorld } from "./random-world.ts";

/** What is left of the first random world in which something goes wrong. */
export interface Trophy {
  readonly nodes: number;
  readonly faults: number;
  /** That it took to make the world smaller. */
  readonly runs: number;
}

const read = () => "";

/** Tries the random worlds of these seeds; null when nothing goes wrong in them. */
export async function hunt(worlds: readonly number[]): Promise<Trophy | null> {
  for (const world of worlds) {
    const { text, wire } = randomWorld(world);
    const source = { file: "world", text, read };
    const failuresOf = (scenario: ReturnType<typeof parseScenario>) =>
      tryScenario(scenario, { seed: 1, wire })
        .failures.filter(isDefect)
        .map(({ name }) => name);
    const [shownBy] = failuresOf(parseScenario(source));
    if (shownBy === undefined) continue;
    const shows = async (scenario: ReturnType<typeof parseScenario>) => failuresOf(scenario).includes(shownBy);
    const { tree, runs } = await shrink(readLayers(source), { shows, read, maxRuns: 100 });
    const { cluster, faults } = completeScenario(tree, read);
    return { nodes: cluster.nodes.length, faults: faults.length, runs };
  }
  return null;
}
