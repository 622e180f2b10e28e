import { readdirSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";
import { readSource } from "../../../src/runner/files/load-scenario.ts";
import { readStudy } from "../../../src/scenario/sweep/study.ts";

const root = fileURLToPath(new URL("../../../", import.meta.url));
const studies = readdirSync(`${root}scenarios/studies`).map((name) => `scenarios/studies/${name}`);

test.each(studies)("%s can be run at each of its points", (file) => {
  const { sweep, scenario, scenarioAt } = readStudy(readSource(file, [], { cwd: root }));
  expect(sweep.metrics).not.toBeNull();
  expect(scenario.seeds.length).toBeGreaterThanOrEqual(3);
  for (const point of sweep.points.keys()) expect(() => scenarioAt(point)).not.toThrow();
});
