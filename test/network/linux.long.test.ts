import { expect, test } from "vitest";
import { library } from "../../scripts/docs/library.mjs";
import { comparisons } from "../../scripts/fidelity/linux/claims.mjs";
import {
  failedProbes,
  falseDeaths,
  slowNodeMeans,
  slowNodes,
  thinUplinks,
} from "../../scripts/fidelity/linux/clusters.mjs";
import { mean, simulateRecording } from "../../scripts/fidelity/linux/programme.mjs";
import { isRelease } from "../tier.ts";

/** Simulated ÷ recorded, as in docs/fidelity.md. None may get worse. */
const misses: Record<string, number> = {
  "g-cut small.afterHeal": 0.6,
  "sparse-40-1 p99": 0.08,
  "steady-40-1 p99": 0.6,
  "burst-40-1 p99": 0.32,
  "burst-40-5 p99": 0.67,
  "rr-40-5 p90": 0.61,
  "dial-40-5 p90": 0.3,
  "dial-40-5 p99": 0.54,
  "bulk100-40-2 p99": 1.57,
  "bulk10000-40-0.1 p90": 0.57,
  "g-1 small.p90": 0.63,
  "steady-20-3 p90": 0.46,
  "delta-100-3 p90": 1.39,
  "bulk1000-40-2bbr mean": 6.04,
  // The same simulation as one-1500k, whose probes are too fast: what brings that closer to CUBIC raises this.
  "one-bbr probe.mean": 14.93,
};

/** At least one case of each mechanism. */
const sample =
  /^(fan-(64k|host)|one-(host|1500k)|crowd|both-256k|over-150|nagle.*|burst-40-0|cut-40-(5|30)|cutdial-20|(delta|rr)-40-5|bulk1000-4-2)$/;
const cases = [...new Set(comparisons.map(({ recording }) => recording))].filter(
  ({ id }) => isRelease || sample.test(id),
);

test.each(cases)("$id agrees with Linux", async (recording) => {
  const simulated = await simulateRecording(library, recording);
  for (const { name, claim, figure, real } of comparisons.filter((one) => one.recording === recording)) {
    const allowed = name in misses ? Math.abs(misses[name]! - 1) + 0.01 : claim.tolerance;
    expect.soft(Math.abs(simulated[figure]! / real - 1), name).toBeLessThanOrEqual(allowed);
  }
});

test.each(thinUplinks)("memberlist with buffer $buffer fails probes only if real nodes do", ({ buffer, recorded }) => {
  const failed = failedProbes(library, buffer, 1);
  expect(failed > 0).toBe(mean(recorded) > 0);
  expect(failed).toBeLessThanOrEqual(Math.max(...recorded));
});

test.each(slowNodes)("a node that needs $ms ms a packet accuses its peers (Lifeguard: $hasLifeguard)", (setUp) => {
  const deaths = mean([1, 2, 3].map((seed) => falseDeaths(library, setUp, seed)));
  const margin = setUp.ms === 180 ? 0 : 1;
  expect(deaths).toBeGreaterThanOrEqual(Math.min(...setUp.recorded) - margin);
  expect(deaths).toBeLessThanOrEqual(Math.max(...setUp.recorded) + margin);
});

const speeds = slowNodeMeans.filter((_, index) => isRelease || index % 3 === 1);

test.each(speeds)("Lifeguard helps a node that needs $ms ms a packet as recorded", ({ ms, swim, lifeguard }) => {
  const deaths = (hasLifeguard: boolean) =>
    mean(Array.from({ length: 10 }, (_, index) => falseDeaths(library, { ms, hasLifeguard }, index + 1)));
  expect(Math.abs(deaths(false) - swim)).toBeLessThan(1.2 + 0.1 * swim);
  expect(Math.abs(deaths(true) - lifeguard)).toBeLessThan(1.3);
});
