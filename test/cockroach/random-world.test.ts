import { expect, test } from "vitest";
import { randomWorld } from "../../src/cockroach/random-world.ts";
import { tryScenario } from "../../src/runner/trial.ts";
import { cockroachSettings } from "../../src/scenario/cockroach/settings.ts";
import { parse } from "../scenario/support.ts";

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
] as const)("nodes find a lease that has moved after %s", { tags: "slow" }, ([, seed]) => {
  const { text } = randomWorld(seed);
  expect(text).toContain("invariants: converge");
  expect(tryScenario(parse(text), { seed: 1 }).failures).toEqual([]);
});
