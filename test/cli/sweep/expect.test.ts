import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { Ajv2020 } from "ajv/dist/2020.js";
import { describe, expect, test } from "vitest";
import schema from "../../../schema/sweep.schema.json" with { type: "json" };
import { folderWith, gossipsim } from "../support.ts";

const cluster = `name: budget
duration: 3 s
cluster: { nodes: 6, overlay: ring }
network: { sites: { latency: 5 ms } }
workload:
  - { key: load, from: 1, every: 100 ms, size: 200 B }
`;
const overlays = `sweep:
  cluster.overlay: [line, ring, full-mesh]
  metrics: [dissemination.t99.p50, steady.bytesPerSecondPerNode]
`;
const budget = (limit: string) => `expect: { steady.bytesPerSecondPerNode: { max: ${limit} } }\n`;
const seeds = "seeds: 4\n";
const bare = ["--no-charts", "--no-html"];

// Closed here, so that a field which the schema does not describe is an error.
const validate = new Ajv2020({ allowUnionTypes: true }).compile({ ...schema, additionalProperties: false });

async function swept(folder: string, ...args: string[]) {
  const outcome = await gossipsim(folder, ["sweep", ...args]);
  const read = (file: string) => readFileSync(join(folder, "reports/budget-sweep", file), "utf8");
  const json = JSON.parse(read("sweep.json"));
  expect(validate(json) ? [] : validate.errors).toEqual([]);
  return { ...outcome, read, json };
}

const meeting = ({ points }: { points: { meets: boolean }[] }) => points.map(({ meets }) => meets);

describe("a sweep with a budget", { tags: "slow" }, () => {
  test("marks the points within it, and names the fastest of them with its --set line", async () => {
    const folder = folderWith({ "s.yaml": cluster + budget("10 KiB/s") + overlays + seeds });
    const { code, out, json, read } = await swept(folder, "s.yaml", ...bare);
    expect(code).toBe(0);
    expect(out).toMatch(/ line +ring +full-mesh\n {2}expect +✓ +✓ +✗\n/);
    expect(out).toMatch(
      /2 of 3 points meet expect; full-mesh violates steady\.bytesPerSecondPerNode: [^;]*at most 10 KiB\/s expected [^)]*\)\.\n/,
    );
    expect(out).toMatch(/median update +[\d.]+ ms [\d.]+× +[\d.]+ ms/);
    expect(out).toContain("\n  lowest median update: --set cluster.overlay=ring\n");
    expect(read("summary.md")).toContain("--set cluster.overlay=ring\n");
    expect(json.front).toMatchObject({ bytes: "steady.bytesPerSecondPerNode", points: [2, 1, 0] });
    const run = (overlay: string) =>
      gossipsim(folder, ["run", "s.yaml", "--set", `cluster.overlay=${overlay}`, ...bare]);
    expect([(await run("ring")).code, (await run("full-mesh")).code]).toEqual([0, 1]);

    writeFileSync(join(folder, "s.yaml"), cluster + budget("1 KiB/s") + overlays + seeds);
    const tighter = await swept(folder, "s.yaml", ...bare);
    expect(tighter.err).toMatch(/to do +nothing/);
    expect(tighter.out).toMatch(/0 of 3 points meet expect; the closest, line, has steady/);
    expect(tighter.code).toBe(0);
  });

  test("measures an expectation about a part of the run, and fails a point that it does not fit", async () => {
    const scoped = "expect: { invariants: hold, bytes.total: { nodes: [6], from: 1 s, max: 20 KiB } }\n";
    const sweep = "sweep: { together: [{ cluster.nodes: [6, 6, 4], cluster.overlay: [ring, full-mesh, ring] }] }\n";
    const { json } = await swept(folderWith({ "s.yaml": cluster + scoped + sweep }), "s.yaml", ...bare);
    expect(meeting(json)).toEqual([true, false, false]);
    expect(json.points[1].expectations).toMatchObject([
      { subject: "invariants", met: true },
      { subject: "bytes.total at node 6 from 1 s", met: false },
    ]);
    expect(json.points[2].expectations[0].finding).toMatch(/^does not apply here: /);
  });
});

test("shards that are merged give the curves and verdicts of one sweep", { tags: "slow" }, async () => {
  const text = `${cluster}expect: { dissemination.t100.p50: { max: 18 ms } }\n${overlays}`;
  const [whole, parts] = [folderWith({ "s.yaml": text }), folderWith({ "s.yaml": text })];
  const direct = await swept(whole, "s.yaml", "--no-html");
  for (const shard of ["1/2", "2/2"]) await gossipsim(parts, ["sweep", "s.yaml", "--shard", shard]);
  const journals = readdirSync(join(parts, "reports")).map((name) => `reports/${name}`);
  const merged = await swept(parts, "merge", "s.yaml", ...journals, "--no-html");
  expect(merged.read("convergence.svg")).toContain("full-mesh");
  expect(merged.read("convergence.svg")).toBe(direct.read("convergence.svg"));
  expect(meeting(merged.json)).toEqual([false, true, true]);
});
