import { it } from "vitest";
import { runWorld } from "./run-world.ts";

const usual = Number(
  process.env.WORLDS ?? (process.env.TEST_FULL === "1" ? 200 : process.env.TEST_ALL === "1" ? 12 : 4),
);

/** One half of the random worlds; a file each, so that the halves run side by side. `gossipsim explore` tries as many as one likes. */
export function worlds(half: 0 | 1): void {
  const seeds = Array.from({ length: usual }, (_, index) => index + 1).filter((seed) => seed % 2 === half);
  it.for(seeds)("every invariant holds in random world %i", (seed) => runWorld(seed));
}
