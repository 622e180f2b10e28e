import { afterEach, expect, test, vi } from "vitest";
import { defineScenario, Simulation, simulate, simulateAll } from "../../src/index.ts";

const fields = { name: "edited", duration: "1 s", cluster: { nodes: 2 }, network: { sites: { latency: "1 ms" } } };
const scenario = defineScenario(fields);
const warnings = () => vi.spyOn(process, "emitWarning").mockImplementation(() => {});
afterEach(() => vi.restoreAllMocks());

test("an added seed takes effect", { tags: "slow" }, async () => {
  const seeded = { ...scenario, seed: 7 };
  const { fingerprint } = simulate(defineScenario({ ...fields, seed: 7 }));
  expect(simulate(seeded).fingerprint).toBe(fingerprint);
  expect((await simulateAll(seeded)).runs).toMatchObject([{ seed: 7, fingerprint }]);
  expect((await (await Simulation.start(seeded)).stop()).seed).toBe(7);
  expect(simulate(seeded, { seed: 8 }).seed).toBe(8);
});

test("copies, and edits that take full effect, get no warning", () => {
  const warn = warnings();
  simulate(structuredClone(scenario));
  simulate({ ...scenario, name: "other", seeds: [4], duration: 5e8, faults: [], workload: [] });
  expect(warn).not.toHaveBeenCalled();
});

const churning = defineScenario({ ...fields, faults: [{ at: "0.1 s", crash: 2, restart: "0.1 s", every: "0.5 s" }] });
test.each([
  ["nodes", { ...scenario, nodes: 50 }],
  ["baseline", { ...scenario, baseline: { threshold: "5 %" } }],
  ["protocol", { ...scenario, protocol: { ...scenario.protocol, preset: "cockroach-25.4" } }],
  ["network", structuredClone({ ...scenario, network: { ...scenario.network, bandwidth: "1 Mbit/s" } })],
  ["duration", { ...churning, duration: 2e9 }],
])("an edit of %s gets one warning", (field, edited) => {
  const warn = warnings();
  for (const seed of [1, 2]) simulate(edited, { seed });
  expect(warn.mock.calls.map(([text]) => text)).toEqual([expect.stringContaining(`\`${field}\` was changed`)]);
});
