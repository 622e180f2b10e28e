import { chmodSync, existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { assertScenario } from "../../src/index.ts";
import {
  failingWith,
  folderWith,
  gossipsim,
  inline,
  interruptedAt,
  mistake,
  named,
  simulatorWith,
  tiny,
} from "./support.ts";

const baseline = "reports/baselines/tiny.yaml";

/** A folder with the scenario and what it does recorded. */
async function recorded(scenario = tiny): Promise<string> {
  const folder = folderWith({ "tiny.yaml": scenario });
  expect(await gossipsim(folder, ["check", "tiny.yaml", "--update"])).toMatchObject({ code: 0 });
  return folder;
}

const read = (folder: string, file = baseline) => readFileSync(join(folder, file), "utf8");
const edit = (folder: string, change: (text: string) => string, file = "tiny.yaml") =>
  writeFileSync(join(folder, file), change(read(folder, file)));

describe("check", () => {
  test("passes when nothing has changed since the baseline was recorded", async () => {
    const folder = await recorded();
    const { code, out } = await gossipsim(folder, ["check", "tiny.yaml"]);
    expect(code).toBe(0);
    expect(out).toMatch(
      /^ok {2}tiny \(tiny\.yaml\): 1 seed; cockroach-2.1 with database traffic, no fixed topology, version 1\n\n +baseline +now\n.*wire bytes +([\d.]+ KiB) +\1\n\n {2}as recorded\n$/s,
    );
    expect(readdirSync(join(folder, "reports/baselines"))).toEqual(["tiny.yaml"]);
  });

  test("shows the scenario's own rows with and without a baseline", async () => {
    const folder = await recorded(`${tiny}scorecard: [hops.max]\n`);
    for (const flags of [[], ["--no-baselines"]])
      expect((await gossipsim(folder, ["check", "tiny.yaml", ...flags])).out).toMatch(
        /\n {2}other +hops at arrival, max +1/,
      );
  });

  test("exits with 1 on a change, and shows which metrics changed and where the runs diverge", async () => {
    const folder = await recorded();
    const before = read(folder);
    const { code, out } = await gossipsim(folder, ["check", "tiny.yaml", "--set", "cluster.nodes=3"]);
    expect(code).toBe(1);
    expect(out).toMatch(/^CHANGED +tiny /);
    expect(out).toContain("\n  changed since the baseline: settings (cluster)\n");
    expect(out).toMatch(/ wire bytes .*B .*B +\+[\d.]+ %\n/);
    expect(out).toMatch(/\n {2}different: .*; most in \w+/);
    expect(out).toMatch(/\n {2}first difference: seed 1: /);
    expect(read(folder)).toBe(before);
  });

  test("--update shows the change and records it; the next check passes", { tags: "slow" }, async () => {
    const folder = await recorded();
    edit(folder, (text) => text.replace("nodes: 2", "nodes: 3"));
    const { code, out } = await gossipsim(folder, ["check", "tiny.yaml", "--update"]);
    expect(code).toBe(0);
    expect(out).toMatch(/^updated +tiny .*\n[\s\S]*wire bytes .* \+[\d.]+ %/);
    expect(await gossipsim(folder, ["check", "tiny.yaml"])).toMatchObject({ code: 0 });
    const again = await gossipsim(folder, ["check", "tiny.yaml", "--update"]);
    expect(again.out).toMatch(/^as before +tiny /);
  });

  test("a scenario listed in table.txt is compared by the metrics in the table's header", {
    tags: "slow",
  }, async () => {
    const table = "reports/baselines/table.txt";
    const head = "scenario seed settings fingerprint events bytes.total settled.time\n";
    const folder = folderWith({ "tiny.yaml": tiny, [table]: `${head}tiny\n` });
    const missing = await mistake(folder, "check", "tiny.yaml");
    expect(missing).toContain(`${table}: no baseline of tiny.yaml; record it with: npx gossipsim check`);
    expect(await gossipsim(folder, ["check", "tiny.yaml", "--update"])).toMatchObject({ code: 0 });
    expect(readdirSync(join(folder, "reports/baselines"))).toEqual(["table.txt"]);
    expect(read(folder, table)).toMatch(/\ntiny +1 +[0-9a-f]{8} +[0-9a-f]{16} +\d+ +\d+ +\S+\n$/);
    expect(await gossipsim(folder, ["check", "tiny.yaml"])).toMatchObject({ code: 0 });
    const { code, out } = await gossipsim(folder, ["check", "tiny.yaml", "--set", "cluster.nodes=3"]);
    expect(code).toBe(1);
    expect(out).toMatch(/\n {2}traffic +payload .*B .*B +\+[\d.]+ %\n/);
    edit(folder, (text) => `${text}<<<<<<< HEAD\n`, table);
    const damaged = await mistake(folder, "check", "tiny.yaml");
    expect(damaged).toBe(`gossipsim: ${table}: line 6 does not fit the head of the table\n`);
  });

  test("each seed is compared with its own baseline", { tags: "slow" }, async () => {
    const folder = await recorded(`${tiny}seeds: 3\n`);
    expect(await gossipsim(folder, ["check", "tiny.yaml"])).toMatchObject({ code: 0 });
    const { code, out } = await gossipsim(folder, ["check", "tiny.yaml", "--set", "network.sites.latency=2ms"]);
    expect(code).toBe(1);
    expect(out).toContain("(3 of 3 seeds differ in their events)");
  });

  test("without arguments, checks all scenarios under scenarios/ and its subfolders", { tags: "slow" }, async () => {
    const folder = folderWith({
      "scenarios/b.yaml": named("b"),
      "scenarios/deeper/a.yml": named("a"),
      "scenarios/deeper/rtt.csv": "",
    });
    await gossipsim(folder, ["check", "--update"]);
    const { code, out } = await gossipsim(folder, ["check"]);
    expect(code).toBe(0);
    expect(out).toMatch(/\nok +b .*\nok +a .*\n\n2 scenarios: 2 ok\n/);
  });

  test("warns about a baseline without a scenario", { tags: "slow" }, async () => {
    const folder = folderWith({ "scenarios/a.yaml": named("a"), "scenarios/b.yaml": named("b") });
    await gossipsim(folder, ["check", "--update"]);
    rmSync(join(folder, "scenarios/b.yaml"));
    const { code, err } = await gossipsim(folder, ["check"]);
    expect(code).toBe(0);
    expect(err).toContain('gossipsim: reports/baselines/b.yaml: no scenario under scenarios/ is named "b"\n');
    expect((await gossipsim(folder, ["check", "scenarios/a.yaml"])).err).not.toContain("b.yaml");
  });

  test("reports equal results in the order of the files, whichever finishes first", async () => {
    const folder = folderWith({ "a.yaml": named("a"), "b.yaml": named("b") });
    const { promise: second, resolve: secondDone } = Promise.withResolvers<void>();
    const createSimulator = simulatorWith({
      simulate: async (job, onProgress) => {
        if (job.scenario.name === "a") await second;
        const result = await inline.simulate(job, onProgress);
        secondDone();
        return result;
      },
    });
    const { out } = await gossipsim(folder, ["check", "a.yaml", "b.yaml", "--update"], { cores: 2, createSimulator });
    expect(out).toMatch(/\nnew +a .*\nnew +b .*\n\n2 scenarios: 2 new\n$/);
  });

  test("accepts changes that the scenario tolerates", { tags: "slow" }, async () => {
    const folder = await recorded(`${tiny}baseline: { tolerance: { "*": 50 %, "dissemination.*": 100 % } }\n`);
    const { code, out } = await gossipsim(folder, ["check", "tiny.yaml", "--set", "network.sites.latency=1.1ms"]);
    expect({ code, out }).toMatchObject({ code: 0 });
    expect(out).toMatch(/^tolerated +tiny /m);
    expect(out).toMatch(/start-up .* \+[\d.]+ %\n[\s\S]*within tolerance: /);
    expect((await gossipsim(folder, ["check", "tiny.yaml", "--set", "network.sites.latency=3ms"])).code).toBe(1);
  });

  test("--quiet prints nothing; the exit code has the result", { tags: "slow" }, async () => {
    const folder = await recorded();
    expect(await gossipsim(folder, ["check", "tiny.yaml", "--quiet"])).toEqual({ code: 0, out: "", err: "" });
    const args = ["check", "tiny.yaml", "--quiet", "--set", "cluster.nodes=3"];
    expect(await gossipsim(folder, args)).toEqual({ code: 1, out: "", err: "" });
  });
});

describe("mistakes", () => {
  const wrong = (folder: string, ...args: string[]) => mistake(folder, "check", ...args);

  test("a missing baseline", async () => {
    const folder = folderWith({ "tiny.yaml": tiny });
    expect(await wrong(folder, "tiny.yaml")).toBe(
      "gossipsim: reports/baselines/tiny.yaml: no baseline of tiny.yaml; record it with: npx gossipsim check tiny.yaml --update\n",
    );
    expect(existsSync(join(folder, "reports"))).toBe(false);
    expect(await gossipsim(folder, ["check", "tiny.yaml", "--no-baselines"])).toMatchObject({ code: 0 });
  });

  test("a damaged baseline, which --update replaces", { tags: "slow" }, async () => {
    const folder = await recorded();
    edit(folder, (text) => text.slice(0, 700), baseline);
    expect(await wrong(folder, "tiny.yaml")).toBe(
      "gossipsim: reports/baselines/tiny.yaml: it is truncated; record it with: npx gossipsim check tiny.yaml --update\n",
    );
    expect(await gossipsim(folder, ["check", "tiny.yaml", "--update"])).toMatchObject({ code: 0 });
    expect(await gossipsim(folder, ["check", "tiny.yaml"])).toMatchObject({ code: 0 });
  });

  test("a baseline in a newer format, which --update leaves alone", { tags: "slow" }, async () => {
    const folder = await recorded();
    edit(folder, (text) => text.replace("baseline/6", "baseline/7"), baseline);
    const newer = read(folder);
    const message =
      "gossipsim: reports/baselines/tiny.yaml: its format gossipsim-baseline/7 was written by a newer gossipsim; this one reads gossipsim-baseline/6\n";
    expect(await wrong(folder, "tiny.yaml")).toBe(message);
    expect(await wrong(folder, "tiny.yaml", "--update")).toBe(message);
    expect(read(folder)).toBe(newer);
  });

  test("a baseline of other seeds or of another scenario, or a folder in its place", { tags: "slow" }, async () => {
    const folder = await recorded();
    edit(folder, (text) => `${text}seeds: [1, 2]\n`);
    expect(await wrong(folder, "tiny.yaml")).toContain(
      "recorded with the seeds 1, but tiny.yaml now has 1, 2; record it",
    );
    writeFileSync(join(folder, "other.yaml"), named("other"));
    writeFileSync(join(folder, "reports/baselines/other.yaml"), read(folder));
    expect(await wrong(folder, "other.yaml")).toContain("other.yaml: it belongs to another scenario, tiny; record it");
    mkdirSync(join(folder, "reports/baselines/deep.yaml"));
    writeFileSync(join(folder, "deep.yaml"), named("deep"));
    expect(await wrong(folder, "deep.yaml")).toBe(
      "gossipsim: reports/baselines/deep.yaml: it is a folder, expected a file\n",
    );
  });

  test("all mistakes are reported together, before anything runs", async () => {
    const folder = folderWith({ "a.yaml": named("a"), "b.yaml": named("b") });
    const lines = (await wrong(folder, "a.yaml", "b.yaml")).trimEnd().split("\n");
    expect(lines.map((line) => line.split(": ")[1])).toEqual(["reports/baselines/a.yaml", "reports/baselines/b.yaml"]);
  });

  test("invalid arguments", { tags: "slow" }, async () => {
    const folder = await recorded();
    expect(await wrong(folder)).toBe(
      'gossipsim: found neither scenarios/ nor scenario.yaml; "npx gossipsim init" writes a scenario to start from\n',
    );
    expect(await wrong(folder, "tiny.yaml", "tiny.yaml")).toContain(
      'are both named "tiny": they would share a baseline',
    );
    expect(await wrong(folder, "tiny.yaml", "--update", "--set", "cluster.nodes=3")).toBe(
      "gossipsim: check: --update records what the files say; --set would record something else\n",
    );
    expect(await wrong(folder, "tiny.yaml", "--no-baselines", "--update")).toContain("found both");
    mkdirSync(join(folder, "empty"));
    expect(await wrong(folder, "empty")).toBe(
      "gossipsim: empty: expected a folder with scenario files (*.yaml), found none\n",
    );
  });

  test.skipIf(process.getuid?.() === 0)("a folder that cannot be written to, before anything is run", async () => {
    const folder = await recorded();
    chmodSync(join(folder, "reports/baselines"), 0o500);
    expect(await wrong(folder, "tiny.yaml", "--update")).toContain(
      "cannot write to reports/baselines: permission denied",
    );
  });

  test("a file in place of the baseline folder", async () => {
    const folder = folderWith({ "tiny.yaml": tiny, reports: "" });
    expect(await wrong(folder, "tiny.yaml", "--update")).toMatch(
      /reports\/baselines.*: a part of the path is a file, not a folder/,
    );
  });
});

describe("baselines are not updated", () => {
  const two = () => folderWith({ "a.yaml": named("a"), "b.yaml": named("b") });

  test("when a run fails, not even those of other scenarios", { tags: "slow" }, async () => {
    const folder = two();
    await gossipsim(folder, ["check", "a.yaml", "b.yaml", "--update"]);
    const before = ["a", "b"].map((name) => read(folder, `reports/baselines/${name}.yaml`));
    for (const name of ["a.yaml", "b.yaml"]) edit(folder, (text) => text.replace("nodes: 2", "nodes: 3"), name);
    const createSimulator = failingWith(new Error("it broke"), (job) => job.scenario.name === "b");
    const { code, out, err } = await gossipsim(folder, ["check", "a.yaml", "b.yaml", "--update"], { createSimulator });
    expect(code).toBe(3);
    expect(err).toContain("b, seed 1: internal error");
    expect(err).toContain("\n  npx gossipsim run b.yaml --seed 1\n");
    expect(err).toMatch(/gossipsim: baselines not updated: not all runs finished\n$/);
    expect(out).toMatch(/^FAILED +b .*\s+1 of 1 run failed\nCHANGED +a /m);
    expect(["a", "b"].map((name) => read(folder, `reports/baselines/${name}.yaml`))).toEqual(before);
    expect(readdirSync(join(folder, "reports/baselines"))).toEqual(["a.yaml", "b.yaml"]);
  });

  test("when the command is interrupted", { tags: "slow" }, async () => {
    const folder = two();
    const io = interruptedAt((job) => job.scenario.name === "b");
    const { code, err } = await gossipsim(folder, "check a.yaml b.yaml --update", io);
    expect({ code, err }).toEqual({
      code: 130,
      err: "gossipsim: baselines not updated: not all runs finished\ngossipsim: interrupted\n",
    });
    expect(readdirSync(join(folder, "reports/baselines"))).toEqual([]);
  });

  test("two processes that update baselines at the same time leave complete files", { tags: "slow" }, async () => {
    const folder = two();
    const all = Array.from({ length: 6 }, () => gossipsim(folder, ["check", "a.yaml", "b.yaml", "--update"]));
    for (const { code, err } of await Promise.all(all)) expect({ code, err }).toMatchObject({ code: 0 });
    expect(readdirSync(join(folder, "reports/baselines"))).toEqual(["a.yaml", "b.yaml"]);
    expect(await gossipsim(folder, ["check", "a.yaml", "b.yaml"])).toMatchObject({ code: 0 });
  });
});

test.each(["min", "max"])(
  "the replay line names a seed that violates an expectation's %s",
  { tags: "slow" },
  async (bound) => {
    const scenario = `${tiny.replace("1 ms }", "10 ms }, jitter: { kind: lognormal, sigma: 0.1 }")}seeds: 6\n`;
    const folder = folderWith({ "tiny.yaml": scenario });
    expect(await gossipsim(folder, ["run", "tiny.yaml", "--no-charts", "--no-html"])).toMatchObject({ code: 0 });
    const { runs } = JSON.parse(read(folder, "reports/tiny/report.json"));
    const times = runs.map(({ metrics }) => metrics["membership.time"]);
    const limits = { min: Math.min(...times), max: Math.max(...times) };
    const { seed } = runs[times.indexOf(limits[bound])];
    limits[bound] += bound === "min" ? 1 : -1;
    edit(folder, (text) => `${text}expect: { membership.time: { min: ${limits.min} ns, max: ${limits.max} ns } }\n`);
    expect(await gossipsim(folder, ["check", "tiny.yaml", "--no-baselines", "--no-html"])).toMatchObject({
      code: 1,
      out: expect.stringMatching(new RegExp(`replay: .* --seed ${seed}\\b`)),
    });
    await expect(assertScenario(join(folder, "tiny.yaml"))).rejects.toThrow(new RegExp(`--seed ${seed}\\b`));
  },
);

test("the footnote on a fault that met no update names no section of the table", { tags: "slow" }, async () => {
  const folder = folderWith({
    "a.yaml": `version: 2
nodes: 3
network: { latency: 1 ms }
workload: [{ key: config, size: 100 B }]
faults: [{ crash: all, at: 20 s, restart: 2 s }]`,
  });
  const { out } = await gossipsim(folder, ["check", "a.yaml", "--no-baselines", "--no-html"]);
  expect(out).toContain("no update met the fault, so");
});
