import { describe, expect, test } from "vitest";
import { readLayers } from "../../../src/scenario/layers.ts";
import type { Scenario } from "../../../src/scenario/scenario.ts";
import { writeScenario } from "../../../src/scenario/write.ts";
import { plainValue } from "../../../src/scenario/written.ts";
import { shrink } from "../../../src/tools/explore/search/shrink.ts";
import { formatNeeded } from "../../../src/tools/explore/search/text.ts";

const text = `
name: large
duration: 90 s
cluster:
  groups: [{ name: a, nodes: 12 }, { name: b, nodes: 20 }]
  join: { nodes: [1, 13] }
  locality: "region={group}"
network: { sites: { latency: 12.34 ms }, jitter: { kind: lognormal, sigma: 0.3 }, loss: 1 % }
protocol: { preset: cockroach-2.1, maxHops: 4 }
faults:
  - { crash: 30, at: 7.5 s, restart: 3 s }
  - { partition: [[2, 3], [25, 26]], at: 10 s, for: 5 s }
  - { pause: b, at: 11 s, for: 3 s }
`;

const read = () => "";

async function smallest(shows: (scenario: Scenario) => boolean, options = {}, overrides: string[] = []) {
  const tree = readLayers({ file: "large.yaml", text, read, overrides });
  const shrunk = await shrink(tree, { shows: async (scenario) => shows(scenario), read, maxRuns: 200, ...options });
  return { ...shrunk, text: writeScenario(shrunk.tree, { comment: [], pathOf: (path) => path }) };
}

describe("shrinking", () => {
  test("keeps the preset and a key of the user's, which an expectation is about", { tags: "slow" }, async () => {
    const overrides = [
      "protocol.preset=cockroach-25.4",
      "workload=[{ key: a, from: 1, size: 1 B }, { key: b, from: 1, size: 1 B }]",
      "expect={ dissemination.t99.p50: { max: 1 s } }",
    ];
    const shrunk = await smallest(() => true, {}, overrides);
    const { protocol, workload } = Object(plainValue(shrunk.tree));
    expect(protocol).toMatchObject({ preset: "cockroach-25.4" });
    // Node 1 publishes by default.
    expect(workload).toEqual([{ key: "a", size: "1 B" }]);
    expect(shrunk.needed).toEqual([]);
  });

  test.each(["ring", "torus"])("keeps the topology %s", { tags: "slow" }, async (overlay) => {
    const shrunk = await smallest(() => true, {}, [`cluster.overlay=${overlay}`]);
    expect(plainValue(shrunk.tree)).toMatchObject({ cluster: { overlay } });
    expect(plainValue(shrunk.tree)).not.toHaveProperty("faults");
  });

  test("keeps only what is needed, and lists it", { tags: "slow" }, async () => {
    const { text, needed, isMinimal, runs } = await smallest(
      ({ faults, network }) => faults.some(({ kind }) => kind === "crash") && network.loss > 0,
    );
    expect(text).toMatchInlineSnapshot(`
      "name: large
      duration: 20 s
      cluster: { groups: [ { name: a, nodes: 1 } ] }
      network: { sites: { latency: 10 ms }, loss: 1 % }
      faults: [ { crash: 1, at: 8 s, restart: 3 s } ]
      "
    `);
    expect(needed).toEqual(["network.loss", "faults.0"]);
    expect(isMinimal).toBe(true);
    expect(runs).toBeLessThan(60);
  });

  test("names the needed parts by their values, not by their positions in a list", () => {
    const tree = readLayers({ file: "large.yaml", text, read });
    const needed = ["network.loss", "faults.0", "faults.1.partition.0.1", "faults.1.partition.1"];
    expect(formatNeeded({ tree, needed, runs: 1, isMinimal: true }).slice(1)).toEqual([
      "  network.loss: 1 %",
      "  faults: { crash: 30, at: 7.5 s, restart: 3 s }",
      "  faults.1.partition: 3, [25, 26]",
    ]);
  });

  test("replaces the id of a removed node by that of a remaining one", { tags: "slow" }, async () => {
    const { text } = await smallest(({ faults }) => faults.some(({ kind }) => kind === "partition"));
    expect(text).toMatchInlineSnapshot(`
      "name: large
      duration: 20 s
      cluster: { groups: [ { name: b, nodes: 2 } ] }
      network: { sites: { latency: 10 ms } }
      faults: [ { partition: [ [ 2 ], [ 1 ] ], at: 10 s, for: 5 s } ]
      "
    `);
  });

  test("lowers the limits of nodes where a problem needs some that have reached them", { tags: "slow" }, async () => {
    const { text } = await smallest(({ cluster, protocol }) => cluster.nodes.length >= protocol.minPeers + 2);
    expect(text).toMatchInlineSnapshot(`
      "name: large
      duration: 1 ns
      cluster: { groups: [ { name: a, nodes: 1 }, { name: b, nodes: 3 } ] }
      network: { sites: { latency: 10 ms } }
      protocol: { minPeers: 2 }
      "
    `);
  });

  test("does not shorten a run in which something never happens", { tags: "slow" }, async () => {
    expect((await smallest(() => true, { keepsDuration: true })).text).toContain("duration: 90 s\n");
  });

  test("reports when the run limit was reached", { tags: "slow" }, async () => {
    const { isMinimal, runs } = await smallest(({ cluster }) => cluster.nodes.length > 5, { maxRuns: 4 });
    expect({ isMinimal, runs }).toEqual({ isMinimal: false, runs: 4 });
  });
});
