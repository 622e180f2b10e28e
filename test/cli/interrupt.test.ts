import { readdirSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { cached, filesIn, small } from "./cache-support.ts";
import { folderWith, gossipsim, read } from "./support.ts";

const limited = `${small}expect: { bytes.total: { max: 1 MB } }\n`;
const run = ["run", "a.yaml", "--no-charts"];

test("a run that is cut short reports what a run of that length measures, without verdicts", {
  tags: "slow",
}, async () => {
  const folder = folderWith({ "a.yaml": limited });
  const { code, out } = await cached(folder, run, 1);
  expect(code).toBe(130);
  expect(out).toMatch(/INTERRUPTED +stopped at .* of 4 s/);
  expect(out).not.toMatch(/[✓✗]|cause/);
  for (const file of ["summary.md", "report.html"])
    expect(read(folder, "reports/a.interrupted", file)).toContain("INTERRUPTED:");
  const { runs, verdicts } = JSON.parse(read(folder, "reports/a.interrupted/report.json"));
  expect(verdicts).toEqual([]);
  const bytesUntil = async (time: number) =>
    JSON.parse((await cached(folder, ["run", "a.yaml", "--json", "--set", `duration=${time}ns`])).out).runs[0].metrics[
      "bytes.total"
    ];
  const { metrics, measurements } = runs[0];
  expect(metrics["bytes.total"]).toBeGreaterThanOrEqual(await bytesUntil(measurements.endTime - 1));
  expect(metrics["bytes.total"]).toBeLessThanOrEqual(await bytesUntil(measurements.endTime + 1));
  expect((await cached(folder, run)).simulated).toEqual([1]);
});

test("the complete report stays, and the same command resumes", { tags: "slow" }, async () => {
  const folder = folderWith({ "a.yaml": limited });
  await cached(folder, run);
  const complete = filesIn(folder, "reports/a");
  const { out, err } = await cached(folder, [...run, "--seeds", "4"], 2);
  expect(out).toMatch(/INTERRUPTED +2 of 4 seeds finished/);
  expect(err).toMatch(/2 of 4 runs cached; rerun the same command to resume\ngossipsim: interrupted\n$/);
  expect(filesIn(folder, "reports/a")).toEqual(complete);
  expect(await cached(folder, [...run, "--seeds", "4"])).toMatchObject({ code: 0, simulated: [3, 4] });
  expect(readdirSync(join(folder, "reports"))).toEqual(["a"]);
});

test.for([1, 2, 3, 9, 10])("a comparison ranks nothing after Ctrl-C in run %i", { tags: "slow" }, async (at) => {
  const folder = folderWith({ "a.yaml": limited });
  const args = ["compare", "a.yaml", "--vary", "cluster.overlay=line,star", "--seeds", "5"];
  const { code, out } = await cached(folder, args, at);
  expect(code).toBe(130);
  expect(out).toContain("INTERRUPTED");
  expect(out).not.toMatch(/fastest|fewest|faster|slower|nothing differs/);
  const report = join(folder, "reports/a-by-cluster.overlay=line+star.interrupted");
  expect(JSON.parse(read(report, "comparison.json"))).toMatchObject({
    format: "gossipsim-partial-comparison/1",
    interrupted: true,
    comparisons: [],
  });
  expect(readdirSync(report)).toEqual(expect.arrayContaining(["convergence.png", "report.html"]));
  expect((await cached(folder, [...args, "--no-charts"])).simulated).toHaveLength(11 - at);
  expect(readdirSync(join(folder, "reports"))).toEqual(["a-by-cluster.overlay=line+star"]);
});

test("an interrupted report does not beat a complete one", { tags: "slow" }, async () => {
  const folder = folderWith({ "a.yaml": small });
  await cached(folder, run, 1);
  const { out } = await cached(folder, ["compare", "a.yaml", "reports/a.interrupted", "--json"]);
  expect(JSON.parse(out)).toMatchObject({ interrupted: true, comparisons: [] });
});

test("check records no baseline, and programs get no partial JSON", { tags: "slow" }, async () => {
  const folder = folderWith({ "a.yaml": `${limited}seeds: 3` });
  const { code, out, err } = await cached(folder, ["check", "a.yaml", "--update", "--reporter", "json"], 3);
  expect({ code, out }).toEqual({ code: 130, out: "" });
  expect(err).toContain("2 of 3 seeds finished");
  expect(readdirSync(join(folder, "reports"), { recursive: true }).filter((name) => /yaml$/.test(`${name}`))).toEqual(
    [],
  );
  expect(await cached(folder, ["run", "a.yaml", "--json"], 1)).toMatchObject({ code: 130, out: "" });
  expect(readdirSync(join(folder, "reports"))).toContain("a.interrupted");
  await cached(folder, ["check", "a.yaml", "--update"]);
  expect(readdirSync(join(folder, "reports"))).not.toContain("a.interrupted");
});

test("what has not happened yet is not reported as a failure", { tags: "slow" }, async () => {
  const faults = "faults: [{ at: 0 s, partition: [[1], rest], for: 3 s }, { at: 3.9 s, crash: 2 }]";
  const folder = folderWith({ "a.yaml": small.replace("nodes: 4", "nodes: 20") + faults });
  const { out } = await cached(folder, run, 1);
  expect(out).toContain("not reached");
  for (const text of [out, read(folder, "reports/a.interrupted/summary.md")])
    expect(text).not.toMatch(/never (complete|occurred|settled|did|\|)|\* never|did not recover|until the end/);
});

test("a comparison shows its cached sides, and names those without results", { tags: "slow" }, async () => {
  const folder = folderWith({ "a.yaml": small });
  await cached(folder, run);
  const { out, err } = await cached(folder, ["compare", "a.yaml", "--no-charts", "--vary", "cluster.nodes=6,5,4"], 1);
  expect(out).toMatch(/\n {2}number of nodes +6 \(partial\) +4\n/);
  expect(err).toContain("no results yet of nodes=5");
});

test("a sweep keeps its complete report", { tags: "slow" }, async () => {
  const folder = folderWith({ "a.yaml": small });
  const sweep = (sizes: string, at = 0) =>
    cached(folder, ["sweep", "a.yaml", "--no-charts", "-q", "--set", `sweep.cluster.nodes=[${sizes}]`], at);
  await sweep("2, 3");
  const complete = filesIn(folder, "reports/a-sweep");
  expect((await sweep("2, 3, 4, 5", 1)).code).toBe(130);
  expect(filesIn(folder, "reports/a-sweep")).toEqual(complete);
  expect(readdirSync(join(folder, "reports/a-sweep.interrupted"))).toContain("sweep.json");
});

const swept = `${limited}seeds: 6\nsweep: { cluster.nodes: [2, 3, 4] }\n`;

test("an interrupted sweep judges, ranks and fits nothing", { tags: "slow" }, async () => {
  const folder = folderWith({ "a.yaml": swept });
  const verdicts = /[✓✗]|exponent|Pareto|meets? expect|best|better|≈|\d×/;
  await cached(folder, ["sweep", "a.yaml", "--no-charts", "-q", "--set", "sweep.cluster.nodes=[2, 3, 4]"]);
  expect(read(folder, "reports/a-sweep/summary.md")).toMatch(verdicts);
  await cached(folder, ["sweep", "a.yaml", "--no-charts", "-q", "--set", "sweep.cluster.nodes=[2, 3, 4, 5]"], 1);
  const summary = read(folder, "reports/a-sweep.interrupted/summary.md");
  expect(summary).toContain("INTERRUPTED: these are the results so far");
  expect(summary).not.toMatch(verdicts);
  const json = JSON.parse(read(folder, "reports/a-sweep.interrupted/sweep.json"));
  expect(json).toMatchObject({ best: null, front: null, growth: [], differences: [] });
  expect(json.points[0]).toMatchObject({ finished: 6, meets: null });
});

test("a long sweep prints each point's first result, and the run under way", { tags: "slow" }, async () => {
  let now = 0;
  const slow = { now: () => (now += 500), terminalWidth: () => 200 };
  const { err } = await gossipsim(folderWith({ "a.yaml": swept }), ["sweep", "a.yaml", "--no-charts"], slow);
  const answers = [...err.matchAll(/cluster.nodes=(\d), seed (\d): membership in .* sent\n/g)];
  expect(answers.map(([, nodes, seed]) => `${nodes} ${seed}`).sort()).toEqual(["2 1", "3 1", "4 1"]);
  expect(err).toMatch(/\/18 runs[^\r]*; membership \d+ %[^\r]* sent at /);
});
