import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { beforeAll, expect, test } from "vitest";
import type { Scenario } from "../../src/scenario/scenario.ts";
import { ScenarioError } from "../../src/scenario/scenario-error.ts";
import { readWithSweep } from "../../src/scenario/sweep/study.ts";
import { repository } from "../cli/support.ts";
import { withinTimeLimit } from "../machine.ts";
import { run } from "../running.ts";
import { isRelease } from "../tier.ts";
import { mutations } from "./mutations.ts";

// Ten thousand mistakes have ten thousand stack traces, which nobody reads.
beforeAll(() => {
  const usual = Error.stackTraceLimit;
  Error.stackTraceLimit = 1;
  return () => {
    Error.stackTraceLimit = usual;
  };
});

const names = (folder: string) =>
  readdirSync(join(repository, folder))
    .filter((file) => file.endsWith(".yaml"))
    .map((file) => `${folder}/${file}`);
const files = ["templates", "scenarios", "scenarios/reference", "scenarios/studies"].flatMap(names).map((file) => ({
  file,
  // Comments would only take time.
  text: readFileSync(join(repository, file), "utf8").replace(/^#.*\n|\s+#.*$/gm, ""),
}));

const cache = new Map<string, string>();
const read = (path: string) => {
  const text = cache.get(path) ?? readFileSync(join(repository, path), "utf8");
  cache.set(path, text);
  return text;
};

/** A line of it: with its place, and nothing that a terminal cannot show. */
const message = /^(?:templates|scenarios)\/[\w/.-]+:\d+:\d+: [^\p{Cc}\u2028\u2029]+$/u;

/** The first of the same mutations, unless a release is being checked. */
const [fileCount, runCount] = isRelease ? [10_000, 300] : [1500, 50];

/** Kept for the second test. */
const small: { readonly scenario: Scenario; readonly text: string }[] = [];

test(`${fileCount} mutated files: each is valid, or gives one line with a position`, async () => {
  let refused = 0;
  const seen = new Set<string>();
  for (const { file, text } of mutations(files, fileCount, "fuzz")) {
    try {
      const scenario = await withinTimeLimit(3, () => {
        const { scenario, study } = readWithSweep({ file, text, read });
        for (const point of study === null ? [] : [0, study.sweep.points.length - 1]) study!.scenarioAt(point);
        return scenario;
      });
      if (scenario.cluster.nodes.length <= 40 && small.length < runCount) small.push({ scenario, text });
    } catch (error) {
      if (!(error instanceof ScenarioError)) throw new Error(`a defect with:\n${text}`, { cause: error });
      const lines = error.lines.filter((line) => !line.startsWith("… and "));
      if (!lines.every((line) => message.test(line))) expect.fail(`${error.message}\nis the message for:\n${text}`);
      seen.add(error.message.replace(/^.*?:\d+:\d+: /, "").replace(/"(?:[^"\\]|\\.)*"|\d+/g, "…"));
      refused++;
    }
  }
  expect(refused).toBeGreaterThan(0.4 * fileCount);
  expect(seen.size).toBeGreaterThan(200);
});

test("small valid ones run without a defect", () => {
  expect(small.length).toBe(runCount);
  const moment = 300_000_000;
  for (const { scenario, text } of small) {
    try {
      run({ ...scenario, duration: Math.min(scenario.duration, moment) }, { seed: scenario.seeds[0]!, probes: [] });
    } catch (error) {
      throw new Error(`a defect with:\n${text}`, { cause: error });
    }
  }
});
