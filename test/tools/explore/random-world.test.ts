import { expect, onTestFinished, test, vi } from "vitest";
import { Bootstrap } from "../../../src/gossip/peers/bootstrap.ts";
import { cockroachSettings } from "../../../src/scenario/cockroach/settings.ts";
import { tryScenario } from "../../../src/tools/explore/trial.ts";
import { parse } from "../../scenario/support.ts";
import { isDefect, randomWorld } from "./random-world.ts";

test.each([
  ["a fixed overlay", 59, 26, true],
  ["one release", 121_348_645, 40, false],
  ["a preset that publishes them", 44_826_570, 40, false],
  ["a preset that does not, and a second release", 1166, 30, false],
])("a large world with %s (seed %i, %i nodes) publishes gossip-clients: %s", (_, seed, nodes, publishes) => {
  const scenario = parse(randomWorld(seed).text);
  const all = [cockroachSettings(scenario), ...scenario.groupReleases.map(({ protocol }) => protocol)];
  expect(scenario.cluster.nodes).toHaveLength(nodes);
  expect(all.some(({ clientsInterval }) => Number.isFinite(clientsInterval))).toBe(publishes);
});

test.for([
  ["a restart without stored addresses", 105_363_785],
  ["a cut before the cluster has formed", 105_364_536],
  ["a restart during a cut", 105_364_853],
] as const)("nodes are stranded after %s, but not with full join lists", { tags: "slow" }, ([, seed]) => {
  const { text } = randomWorld(seed);
  const scenario = parse(text);
  expect(tryScenario(scenario, { seed: 1 }).failures.map(isDefect)).toEqual([false]);
  const joined = text
    .replace(/join: .*, start:/, `join: { random: ${scenario.cluster.nodes.length - 1} }, start:`)
    .replace("persistAddresses: true", "persistAddresses: false");
  expect(tryScenario(parse(joined), { seed: 1 }).failures).toEqual([]);
});

test.for([
  ["line", false],
  ["ring", true],
])("with join: %s, a node that gives up the search for a moved lease is a defect: %s", ([join, expected]) => {
  const scenario = parse(`
name: moved
duration: 60 s
cluster: { nodes: 2, join: ${join}, start: { within: 0 s, ids: at-start } }
network: { sites: { latency: 1 ms } }
workload: [{ key: sentinel, from: 2, every: 2 s, ttl: 4 s, size: 16 B }]
faults: [{ partition: [[1], [2]], at: 0 s, for: 10 s }]
expect: { invariants: converge }
`);
  const deaf = vi.spyOn(Bootstrap.prototype, "nextAddress").mockReturnValue(null);
  onTestFinished(() => deaf.mockRestore());
  expect(tryScenario(scenario, { seed: 1 }).failures.map(isDefect)).toEqual([expected]);
});
