// @ts-check
// node api.mjs CHECKOUT CASE: calls the API of a built checkout on the files in the working directory.
import { readFileSync, writeFileSync } from "node:fs";
import { pathToFileURL } from "node:url";

const [checkout, name = ""] = process.argv.slice(2);
/** @type {typeof import("gossipsim")} */
const api = await import(pathToFileURL(`${checkout}/dist/bundle/index.js`).href);
const text = readFileSync("s.yaml", "utf8");

/** @type {Record<string, () => unknown>} */
const cases = {
  loadScenario: () => [api.loadScenario("s.yaml"), api.parseScenario(text), api.defineScenario(JSON.parse(text))],
  simulate: () => api.simulate(api.loadScenario("s.yaml")),
  async simulateAll() {
    writeFileSync("report.json", api.serializeReport(await api.simulateAll(api.loadScenario("s.yaml"), { jobs: 1 })));
  },
  assertScenario: () => api.assertScenario("s.yaml"),
  async Simulation() {
    const { duration } = api.loadScenario("s.yaml");
    const simulation = await api.Simulation.start(JSON.parse(text));
    await simulation.advance(`${Math.floor(duration / 1e6)} ms`);
    await simulation.stop();
  },
  tune: () => api.tune("s.yaml", { jobs: 1 }),
  reports() {
    const report = JSON.parse(readFileSync("report.json", "utf8"));
    api.comparisonInWords(api.compareReports(report, report));
    api.terminalSummary(report);
    api.serializeReport(report);
    api.formatMetric(api.metricOf(report.runs[0], "bytes.wire"), "B");
  },
};

const run = cases[name];
if (run === undefined) throw new Error(`unknown case ${name}`);
await run();
