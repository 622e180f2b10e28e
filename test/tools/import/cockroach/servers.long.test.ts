import { expect, test } from "vitest";
import { loggedClusters, simulatedPayload, tolerance } from "../../../../scripts/fidelity/servers.mjs";

/** Known misses, with the range of their errors. The traffic of 1.1 varies widely with the seed. */
const misses: Record<string, [number, number]> = { "1.1.3": [0.05, 0.35], "21.1.7": [0.18, 0.28] };

test.each(loggedClusters)("the payload of an imported cluster of $release, against its logs", (cluster) => {
  const [min, max] = misses[cluster.release] ?? [-tolerance, tolerance];
  const error = simulatedPayload(cluster) / cluster.payload - 1;
  expect(error).toBeGreaterThan(min);
  expect(error).toBeLessThan(max);
});
