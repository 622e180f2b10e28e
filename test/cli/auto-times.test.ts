// Runs that are compared share their `auto` values, unless the user varies them (docs/guide.md).

import { describe, expect, test } from "vitest";
import { planChecks } from "../../src/cli/commands/check/plan.ts";
import { readSides } from "../../src/cli/commands/compare/compared-side.ts";
import { parseScenario } from "../../src/index.ts";
import { second } from "../../src/kernel/time.ts";
import { timedAsRecorded } from "../../src/library/auto-times.ts";
import { folderWith } from "./support.ts";

const text = `version: 2
name: timed
seed: 1
cluster: { nodes: 2 }
network: { sites: { latency: 1 ms } }
workload: [{ key: k, from: 1, at: 20 s, size: 10 B }]
`;

const baselineWith = (auto) => ({ runs: [{ seed: 1 }], inputs: { auto } });

describe("check", () => {
  function checkWith(auto, update = false) {
    const folder = { fileOf: String, isInTable: () => false, read: () => baselineWith(auto), shown: null };
    const request = { files: ["s.yaml"], overrides: [], baselines: null, update };
    return planChecks(request, folder, { cwd: folderWith({ "s.yaml": text }) }).planned[0];
  }

  const planned = (auto, update = false) => checkWith(auto, update).loaded.scenario;

  test("repeats the baseline's duration, even if the warm-up is still the same", () => {
    const { warmup } = parseScenario(text);
    expect(planned({ warmup, duration: 777 * second })).toMatchObject({ warmup, duration: 777 * second });
  });

  test("chooses its times afresh when it records", () => {
    const { warmup, duration } = parseScenario(text);
    expect(planned({ warmup: 17 * second, duration: 777 * second }, true)).toMatchObject({ warmup, duration });
  });

  test("has outgrown a baseline that ends just as an update is due", () => {
    expect(planned({ duration: 21 * second }).duration).toBe(21 * second);
    expect(checkWith({ duration: 20 * second })).toMatchObject({
      outgrown: expect.stringContaining("no longer fits into the times of its baseline"),
      loaded: { scenario: { duration: parseScenario(text).duration } },
    });
  });
});

test("a scenario keeps a program's edits when it takes its baseline's times", () => {
  const edited = { ...parseScenario(text), seeds: [4, 5] };
  const timed = timedAsRecorded(edited, baselineWith({ duration: 777 * second })).timed;
  expect(timed).toMatchObject({ seeds: [4, 5], duration: 777 * second });
});

test("a baseline must last beyond three mean intervals of a churn", () => {
  const churning = parseScenario(`${text}faults: [{ at: 10 s, churn: { nodes: all, every: 10 s, down: 1 s } }]`);
  expect(timedAsRecorded(churning, baselineWith({ duration: 41 * second })).timed.duration).toBe(41 * second);
  expect(timedAsRecorded(churning, baselineWith({ duration: 40 * second })).outgrown).toContain("no longer fits");
});

test("a baseline must cover the first period of a key with a random phase", () => {
  const baseline = baselineWith({ warmup: second, duration: 31 * second });
  const timed = (item: string) =>
    timedAsRecorded(parseScenario(text.replace("from: 1, at: 20 s", `from: all, ${item}`)), baseline);
  for (const item of ["every: 30 s", "every: 6 h, phase: fixed"]) expect(timed(item).timed.duration).toBe(31 * second);
  for (const item of ["every: 31 s", "every: 6 h", "every: 30 s, at: 2 s, phase: random"])
    expect(timed(item).outgrown).toContain("no longer fits");
});

test.for([
  ["warmup: 5 s", 33],
  ["warmup: 2 s", 30],
  ["warmup: 1 s", 30],
  ["", 30],
])("with a baseline of 2 s and 30 s, %j runs for %i s", ([warmup, duration]) => {
  const baseline = baselineWith({ warmup: 2 * second, duration: 30 * second });
  expect(timedAsRecorded(parseScenario(text + warmup), baseline).timed.duration).toBe(duration * second);
});

test("compare gives both sides the longer duration, also if `auto` was set for both", () => {
  const later = "workload.0.at=200s";
  const options = { overrides: [later], both: ["duration=auto"] };
  const request = { files: ["s.yaml"], vary: null, metrics: [], seeds: null, ...options };
  const sides = readSides(request, { cwd: folderWith({ "s.yaml": text }) });
  const { duration } = parseScenario(text, { set: [later] });
  expect(sides.map(({ loaded }) => loaded.scenario.duration)).toEqual([duration, duration]);
});
