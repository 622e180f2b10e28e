import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { releaseNames } from "../../src/gossip/releases/versions.ts";
import { fingerprint } from "../../src/measure/events/fingerprint.ts";
import { run } from "../running.ts";
import { scenario } from "./support.ts";

/** So short that each happens several times. */
const intervals = "cullInterval: 2 s, stallInterval: 500 ms, bootstrapInterval: 300 ms";
const faults = [
  "{ at: 2 s, crash: 2, restart: 1 s }",
  "{ at: 4 s, partition: [[1, 2, 3], [4, 5, 6, 7, 8, 9, 10, 11, 12]], for: 3 s }",
  "{ at: 8 s, slow: { node: 3, factor: x100 }, for: 1 s }",
];

/** Twelve busy nodes; what happens in the run, to the last bit. */
function digestOf(release: string, seed: number): string {
  const probe = fingerprint();
  const cluster = scenario({
    nodes: 12,
    duration: "11 s",
    within: "500 ms",
    latency: "5 ms",
    network: "jitter: { kind: lognormal, sigma: 0.2 }, loss: 0.5 %",
    protocol: `preset: ${release}, ${intervals}`,
    workload: [`use: ${release}`, '{ key: "load:{node}", from: all, every: 200 ms, size: 30 B, ttl: 1 s }'],
    host: "{ callbacks: [{ keys: 'load:*', duration: 500 us }] }",
    faults,
  });
  run(cluster, { seed, probes: [probe] });
  return probe.digest();
}

const recorded = join(import.meta.dirname, "every-release.txt");

// After a change that is meant, `npx vitest run test/simulation/every-release -t each -u` writes the file anew.
test("a cluster of each release does exactly what is recorded", { tags: "slow" }, async () => {
  const lines = releaseNames.flatMap((release) =>
    [1, 2].map((seed) => `${release} ${seed}: ${digestOf(release, seed)}`),
  );
  await expect(`${lines.join("\n")}\n`).toMatchFileSnapshot(recorded);
});

test.each(["cockroach-2.1", "cockroach-25.4"])("so does one seed of %s", (release) => {
  expect(readFileSync(recorded, "utf8").split("\n")).toContain(`${release} 1: ${digestOf(release, 1)}`);
});
