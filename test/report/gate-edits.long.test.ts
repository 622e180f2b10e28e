import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { folderWith, repository } from "../cli/support.ts";
import { modules } from "../measure/modules.ts";
import { run } from "../package/support.ts";

test("the gate judges a sample of the benchmark's edits rightly", async () => {
  // cli/threshold.long.test.ts edits an application, and the release checks run the whole benchmark.
  const only = "sends in another order|skips one pair|ignores one origin";
  const { code, out, err } = await run(repository, "node", ["bench/gate-edits.mjs", "--only", only]);
  expect([code, out.match(/\| [01] \|/g)], out + err).toEqual([0, ["| 0 |", "| 1 |", "| 1 |"]]);
});

test("no command prefers an application that publishes less without saying so", async () => {
  const every = "workload.0.options.every";
  const scenario = {
    ...{ name: "s", duration: "9 s", seeds: 3, cluster: { nodes: 4, overlay: "star" } },
    network: { sites: { latency: "1 ms" } },
    workload: [{ module: "./app.mjs" }],
    expect: { "dissemination.delivered": { min: "100 %" } },
    sweep: { [every]: ["2 s", "8 s"], metrics: ["bytes.wire", "dissemination.t99.p50"] },
    tune: { minimize: "bytes.wire", confirm: 3, [every]: ["2 s", "8 s", "1 min"] },
  };
  const folder = folderWith({ ...modules, "s.yaml": JSON.stringify(scenario) });
  const output = async (line: string) =>
    (await run(folder, "node", [join(repository, "dist/bundle/gossipsim.js"), ...line.split(" "), "--allow-code"])).out;
  const compared = await output(`compare s.yaml --set ${every}=8s --verbose`);
  expect(compared).toMatch(/updates published +16 +4\n/);
  expect(compared).not.toContain("is better");
  expect(await output("sweep s.yaml --no-charts --verbose")).toMatch(/updates published +16 +4\n/);
  const { points } = JSON.parse(readFileSync(join(folder, "reports/s-sweep/sweep.json"), "utf8"));
  expect(points.map(({ deliveredLess }) => deliveredLess !== null)).toEqual([false, true]);
  // For most of so short a run, the slower application has published nothing.
  expect(await output("tune s.yaml")).toMatch(/readable\.keys.*Keep the present settings/s);
  const tuned = await output("tune s.yaml --set duration=20s");
  expect(tuned).toContain("published less");
  expect(tuned).toMatch(/--set \S*every=8 ?s/);
});
