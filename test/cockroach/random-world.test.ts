import { expect, test } from "vitest";
import { randomWorld } from "../../src/cockroach/random-world.ts";
import { parse } from "../scenario/support.ts";

// Each of these worlds draws "no sentinel".
test.each([
  [74, 16, false],
  [44_826_570, 40, true],
  [121_348_645, 40, true],
])("world %i, of %i nodes, has a sentinel: %s", (seed, nodes, hasSentinel) => {
  const { text } = randomWorld(seed);
  expect([parse(text).cluster.nodes.length, text.includes("key: sentinel")]).toEqual([nodes, hasSentinel]);
});
