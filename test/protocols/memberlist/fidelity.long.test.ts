import { describe, expect, test } from "vitest";
import {
  incompleteBroadcasts,
  interval,
  recordedSetUps,
  relativeError,
  slowJoins,
  tolerances,
} from "../../../scripts/fidelity/memberlist/compare.mjs";
import { simulateCluster } from "../../../scripts/fidelity/memberlist/programme.mjs";
import { Random } from "../../../src/kernel/random.ts";
import { parseScenario } from "../../../src/library/scenarios.ts";
import { run } from "../../running.ts";
import { isRelease } from "../../tier.ts";

// The small version of the table in scripts/fidelity/README.md.
const setUps = recordedSetUps.filter(({ nodes, compression }) =>
  isRelease ? nodes <= 32 : nodes === 8 && compression,
);

describe.each(setUps)("$nodes nodes, compression $compression, $latencyMs ms, loss $loss", (recorded) => {
  const { clusters, furtherJoins: _, ...setUp } = recorded;
  test("agrees with the recordings", { timeout: 600_000 }, () => {
    const simulator = { run, Random, parse: (text: string) => parseScenario(text) as never };
    const seeds = Array.from({ length: isRelease ? (setUp.nodes <= 24 ? 200 : 60) : 40 }, (_, index) => index + 1);
    const simulated = seeds.map((seed) => simulateCluster(simulator, setUp, seed));
    for (const [name, tolerance] of Object.entries(tolerances))
      expect
        .soft(Math.abs(relativeError(name as keyof typeof tolerances, clusters, simulated)), name)
        .toBeLessThan(tolerance);
    // Both sides are samples, so their intervals must overlap.
    for (const shareOf of [incompleteBroadcasts, slowJoins]) {
      const [theirs, ours] = [interval(shareOf(clusters)), interval(shareOf(simulated))];
      expect.soft(Math.max(theirs[0], ours[0]), shareOf.name).toBeLessThan(Math.min(theirs[1], ours[1]));
    }
  });
});
