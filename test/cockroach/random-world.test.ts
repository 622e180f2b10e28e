import { expect, test } from "vitest";
import { randomWorld } from "../../src/cockroach/random-world.ts";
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
