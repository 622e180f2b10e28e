import { it } from "vitest";
import { runWorld } from "./run-world.ts";

const isFull = process.env.TEST_FULL === "1";
const counts = { shipped: isFull ? 200 : process.env.TEST_ALL === "1" ? 12 : 4, regional: isFull ? 200 : 6 };

/** One half of the random worlds; a file each, so that the halves run side by side. `gossipsim explore` tries as many as one likes. */
export function worlds(half: 0 | 1, policy?: "regional"): void {
  const length = Number(process.env.WORLDS ?? counts[policy ?? "shipped"]);
  const seeds = Array.from({ length }, (_, index) => index + 1).filter((seed) => seed % 2 === half);
  it.for(seeds)("every invariant holds in random world %i", (seed) => runWorld(seed, policy));
}
