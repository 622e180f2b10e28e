import { expect, test } from "vitest";
import { RunCache } from "../../../src/runner/cache/run-cache.ts";
import { runKeys } from "../../../src/runner/jobs/run-key.ts";
import { simulateSeed } from "../../../src/runner/simulate.ts";
import { parseScenario } from "../../../src/scenario/parse.ts";
import { folderWith } from "../../cli/support.ts";

const text = `name: a
duration: 1 s
cluster: { nodes: 2 }
network: { sites: { names: [west, east], latency: 1 ms } }
faults: [{ at: 0.5 s, crash: [2] }]`;
const scenarioWith = (...overrides: string[]) =>
  parseScenario({ file: "a.yaml", text, overrides, read: () => "export default () => {};" });

test.each([
  ["name=b", true],
  ["seeds=5", true],
  ["baseline.threshold=5%", true],
  ["duration=2s", false],
  // These leave the events as they are, but show in the result.
  ["expect.invariants=hold", false],
  ["faults.0.crash=[east]", false],
])("a run keeps its key after %s: %s", (override, isKept) => {
  expect(runKeys(scenarioWith(override))(1) === runKeys(scenarioWith())(1)).toBe(isKept);
});

test("a seed's key does not depend on those asked for before", () => {
  const keys = [1, 2, 1, 12, 2].map(runKeys(scenarioWith()));
  expect(keys.map((key) => keys.indexOf(key))).toEqual([0, 1, 0, 3, 1]);
});

test("the cache keeps only finished runs without users' code", () => {
  const io = { cwd: folderWith(), env: { GOSSIPSIM_CACHE: "cache" }, err() {} };
  const cache = new RunCache(io, { quiet: true });
  const job = { scenario: scenarioWith(), seed: 1, wire: "counted" } as const;
  const whole = simulateSeed(job, () => {});
  const part = { ...whole, events: 1, isCutShort: true };
  const heldAfter = (result: typeof whole) => [cache.put(job, result), cache.get(job)?.events];
  expect(heldAfter(part)).toEqual([false, undefined]);
  expect(heldAfter(whole)).toEqual([true, whole.events]);
  expect(heldAfter(part)).toEqual([false, whole.events]);
  for (const other of [{ seed: 2 }, { wire: "encoded" }, { isRecorded: true }])
    expect(cache.has({ ...job, ...other })).toBe(false);
  expect(new RunCache({ ...io, noCache: true }, { quiet: true }).has(job)).toBe(false);
  expect(cache.put({ ...job, scenario: scenarioWith("workload=[{ module: ./app.mjs }]") }, whole)).toBe(false);
});
