import { afterEach, expect, test, vi } from "vitest";
import { InfoStore } from "../../../src/gossip/store/infostore.ts";
import { readLayers } from "../../../src/scenario/layers.ts";
import { completeScenario, parseScenario } from "../../../src/scenario/parse.ts";
import { shrink } from "../../../src/tools/explore/search/shrink.ts";
import { tryScenario } from "../../../src/tools/explore/trial.ts";
import { randomWorld } from "./random-world.ts";

afterEach(() => vi.restoreAllMocks());

const read = () => "";

test("a bug injected into the store is found, and reproduced with a few nodes", { tags: "slow" }, async () => {
  const original = InfoStore.prototype.deltaSince;
  // It forgets the last of what it has to say when that is much.
  vi.spyOn(InfoStore.prototype, "deltaSince").mockImplementation(function (this: InfoStore, ...parameters) {
    const delta = original.apply(this, parameters);
    return delta.length > 2 ? Object.assign(delta, { length: delta.length - 1 }) : delta;
  });
  let found: { text: string; name: string } | null = null;
  for (let seed = 1; found === null && seed <= 50; seed++) {
    const { text, wire } = randomWorld(seed);
    const [failure] = tryScenario(parseScenario({ file: "world", text, read }), { seed: 1, wire }).failures;
    if (failure !== undefined) found = { text, name: failure.name };
  }
  if (found === null) throw new Error("nothing was found in 50 worlds");
  expect(found.name).toBe("deltas lack nothing");
  const { name, text } = found;
  const { tree, runs } = await shrink(readLayers({ file: "world", text, read }), {
    shows: async (scenario) => tryScenario(scenario, { seed: 1 }).failures.some((failure) => failure.name === name),
    read,
    maxRuns: 100,
  });
  const smallest = completeScenario(tree, read);
  expect(smallest.cluster.nodes.length).toBeLessThanOrEqual(5);
  expect(smallest.faults.length).toBeLessThanOrEqual(3);
  expect(runs).toBeLessThanOrEqual(100);
});
