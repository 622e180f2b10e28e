import { it } from "vitest";
import { runWorld } from "../explore/run-world.ts";

const count = Number(process.env.WORLDS ?? (process.env.TEST_FULL === "1" ? 2000 : 6));

/** One half of the random worlds; a file each, so that the halves run side by side. */
export function regionalWorlds(half: 0 | 1): void {
  const seeds = Array.from({ length: count }, (_, index) => index + 1).filter((seed) => seed % 2 === half);
  it.for(seeds)("every invariant holds in random world %i with the regional policy", (seed) =>
    runWorld(seed, "regional"),
  );
}
