import { expect, test } from "vitest";
import { releaseNames } from "../../../../src/gossip/releases/versions.ts";
import { second } from "../../../../src/kernel/time.ts";
import { StatusArchive } from "../../../../src/runner/output/status-archive.ts";
import type { Scenario } from "../../../../src/scenario/scenario.ts";
import { readBundle } from "../../../../src/tools/import/bundle.ts";
import type { ObservedCluster } from "../../../../src/tools/import/cockroach/cluster.ts";
import { ClusterObserver } from "../../../../src/tools/import/cockroach/observer.ts";
import { scenarioText } from "../../../../src/tools/import/cockroach/scenario.ts";
import { observeText } from "../../../../src/tools/import/cockroach/sources.ts";
import { folderWith } from "../../../cli/support.ts";
import fc, { cases } from "../../../property.ts";
import { run } from "../../../running.ts";
import { parse } from "../../../scenario/support.ts";

/** Made-up clusters, as scenarios. */
const scenarios = fc
  .record({
    release: fc.constantFrom(...releaseNames.filter((name) => name !== "greatdb")),
    groups: fc.array(fc.integer({ min: 1, max: 3 }), { minLength: 2, maxLength: 3 }),
    storeSize: fc.integer({ min: 800, max: 3000 }),
    items: fc.array(fc.record({ every: fc.integer({ min: 2, max: 6 }), size: fc.integer({ min: 1, max: 500 }) }), {
      maxLength: 3,
    }),
  })
  .map(({ release, groups, storeSize, items }) =>
    [
      "name: made-up",
      "duration: 25 s",
      "cluster:",
      "  groups:",
      ...groups.map((nodes, index) => `    - { name: g${index}, nodes: ${nodes}, site: s${index} }`),
      '  locality: "region={site}"',
      "  start: { ids: at-start, listen: early }",
      `network: { sites: { names: [${groups.map((_, index) => `s${index}`).join(", ")}], latency: 5 ms, within: 1 ms } }`,
      `protocol: { preset: ${release} }`,
      "workload:",
      `  - use: { version: ${release}, storeSize: ${storeSize} B }`,
      ...items.map(
        ({ every, size }, index) =>
          `  - { key: "item-${index}:{node}", from: all, every: ${every} s, phase: random, size: ${size} B, ttl: 1 min }`,
      ),
    ].join("\n"),
  );

/** Imports what each node knew every 2 s. */
async function statusesOf(scenario: Scenario): Promise<ObservedCluster> {
  const archive = new StatusArchive(2 * second);
  run(scenario, { seed: 1, probes: [], inspection: archive });
  const observer = new ClusterObserver({ isContinuous: false });
  for await (const part of readBundle("status.zip", { cwd: folderWith({ "status.zip": archive.finish() }) })) {
    expect(part).toHaveProperty("text");
    if ("text" in part) observeText(part.text, observer);
  }
  return observer.cluster();
}

test("the status of a simulated cluster is imported with the same nodes, keys, sizes and intervals", async () => {
  await fc.assert(
    fc.property(scenarios, async (text) => {
      const original = parse(text);
      const observed = await statusesOf(original);
      expect(observed.skipped).toEqual([]);
      const imported = parse(scenarioText(observed, { name: "made-up", source: "a test", rtt: null }));
      const placesOf = ({ cluster, network }: Scenario) => cluster.nodes.map(({ site }) => network.sites[site]);
      expect(placesOf(imported)).toEqual(placesOf(original));
      expect(imported.protocol).toEqual(original.protocol);
      // Descriptors have their own size, unless it is given.
      const [{ size: nodeSize } = { size: 0 }] = observed.infos.filter(({ key }) => key === "node:1");
      const [background, ...items] = original.workload;
      expect(imported.workload).toEqual([{ ...background, nodeSize, rangeReplicas: expect.any(Number) }, ...items]);
    }),
    { numRuns: cases(30) },
  );
});
