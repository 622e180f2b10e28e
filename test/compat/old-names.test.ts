import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import * as library from "../../src/index.ts";
import { output, projectWith, samples } from "./samples.ts";

const scenario = library.loadScenario(join(samples, "crash.yaml"));
const oldReport = JSON.parse(readFileSync(join(samples, "2e5641a/report.json"), "utf8"));
const base = { name: "a", duration: "1 s", cluster: { nodes: 2 }, network: { sites: { latency: "1 ms" } } } as const;

test("a run has its old names, with the same values", () => {
  const run = library.simulate(scenario);
  expect(library.figureOf({ seed: run.seed, figures: run.figures }, "bytes.total")).toBe(run.measurements.bytes.total);
  expect(run.measurements.promised).toEqual(run.measurements.expected);
  expect(run.measurements.openFaults).toEqual([run.measurements.faults[0]!.words]);
  expect(scenario.tolerances[0]!.figures).toBe("bytes.*");
  expect(library.formatFigure(2048, "B")).toBe("2 KiB");
});

test("options beside `use` mean what they mean within it", () => {
  const beside = library.defineScenario({
    ...base,
    workload: [{ use: "cockroach-2.1", storesPerNode: 3, storeSize: "9 B" }],
  });
  const within = { use: { version: "cockroach-2.1", storesPerNode: 3, storeSize: "9 B" } } as const;
  expect(beside).toEqual(library.defineScenario({ ...base, workload: [within] }));
  const set = ["workload.0.storesPerNode=4"];
  const text = JSON.stringify({ ...base, workload: [within] });
  expect(library.parseScenario(text, { set }).workload).toMatchObject([{ storesPerNode: 4, storeSize: 9 }]);
});

test("a sweep may vary an old field, and name its `figures`", async () => {
  const sets = "--set sweep.workload.0.storesPerNode=[1,9] --set sweep.figures=[bytes.infos] --seed 1";
  const { drawn, points } = JSON.parse(
    await output(projectWith(), `sweep crash.yaml ${sets} --json --quiet --no-charts --no-html`),
  );
  expect(drawn).toEqual(["bytes.infos"]);
  expect(points[1].figures["bytes.infos"].mean).toBeGreaterThan(points[0].figures["bytes.infos"].mean);
});

test("a script that fails on counts.broken still fails", async () => {
  const command = "check crash.yaml --set expect.bytes.total.max=1B --no-baselines --no-html --reporter json";
  const { counts, scenarios } = JSON.parse(await output(projectWith(), command, 1));
  expect(counts).toMatchObject({ broken: 1, kept: 0 });
  expect(scenarios[0].promises).toMatchObject([{ kept: false }]);
});

test("the library takes a parsed report and tolerances of the first release", () => {
  const lines = library.terminalSummary(oldReport).split("\n");
  expect(lines.join("\n")).not.toMatch(/undefined|NaN/);
  expect(Math.max(...lines.map(({ length }) => length))).toBeLessThanOrEqual(100);
  const baseline = join(samples, "2e5641a/baseline.yaml");
  expect(library.compareWithBaseline(oldReport, baseline)).toMatchObject({ verdict: "same", partings: [] });
  const later = JSON.parse(readFileSync(join(samples, "cbb1cd80/report.json"), "utf8"));
  const { changes } = library.compareWithBaseline(later, baseline, [{ figures: "bytes.total", tolerance: 1 }]);
  expect(changes.filter(({ isTolerated }) => isTolerated).map(({ figure }) => figure.name)).toEqual(["bytes.total"]);
});

test("the message of a ScenarioError is one line that names every mistake", () => {
  const read = () => library.defineScenario({ ...base, duration: "long", cluster: { nodes: 0 } });
  expect(read).toThrow(/^(?=.*duration)(?=.*cluster\.nodes)[^\n]*$/);
});
