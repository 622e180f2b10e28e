import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";
import { measuredRun } from "../running.ts";
import { parseFile } from "../scenario/support.ts";

const file = fileURLToPath(new URL("../../scenarios/ten-thousand.yaml", import.meta.url));

const measured = (overrides: readonly string[]) => measuredRun(parseFile(file, overrides)).measurements;

test("two infos reach all of 2,000 nodes that know three others each, and none learns the membership", () => {
  const { dissemination, connections, membership, bytes } = measured(["cluster.nodes=2000", 'measure.keys="*"']);
  expect([dissemination.published, dissemination.complete]).toEqual([2, 2]);
  const { diameter, degrees } = connections.overlay;
  expect(diameter).not.toBeNull();
  expect(Math.min(...degrees)).toBeGreaterThan(0);
  // Nobody knows anybody by name: nothing is published that could tell.
  expect(bytes.infosByKey.map(({ key }) => key).sort()).toEqual(["news", "sentinel"]);
  expect(membership).toEqual({ time: null, complete: false, changes: [], series: [], down: 0 });
  expect(bytes.coldStart).toBeNull();
});
