import * as fc from "fast-check";
import { isRelease, sampleSeed, tier } from "./tier.ts";

/** How many cases of a property to draw: all before a release, otherwise a tenth (ten at least). `npm test` draws `quick` where that is given. */
export function cases(count: number, quick?: number): number {
  if (isRelease) return count;
  const tenth = Math.min(count, Math.max(10, Math.ceil(count / 10)));
  return tier === "ci" ? tenth : (quick ?? tenth);
}

/**
 * fast-check with the same cases on each machine and in each run, so that a test fails only for what was changed. `PROPERTY_SEED=7 npm test` draws
 * others.
 */
fc.configureGlobal({ seed: sampleSeed, numRuns: cases(100) });

// A case that never ends fails with what was drawn for it, before the whole test is given up.
fc.installGlobalPlugin(fc.timeout(300_000));

export const endless = <T>(values: fc.Arbitrary<T>) => fc.iterator(values, { minLength: Number.POSITIVE_INFINITY });

export default fc;
