import { it } from "vitest";
import { isRelease, sampleSeeds } from "../../tier.ts";
import { runWorld } from "./run-world.ts";

const counts = { shipped: isRelease ? 200 : 12, regional: isRelease ? 200 : 6 };

/** One half of the random worlds; a file each, so that the halves run side by side. */
export function worlds(half: 0 | 1, policy?: "regional"): void {
  const length = Number(process.env.WORLDS ?? counts[policy ?? "shipped"]);
  const seeds = sampleSeeds(length).filter((seed) => seed % 2 === half);
  // The largest worlds take several minutes on an idle machine.
  const options = { tags: "slow", timeout: 1_800_000 };
  it.for(seeds)("every invariant holds in random world %i", options, (seed) => runWorld(seed, policy));
}
