import { existsSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { UserError } from "../../../src/kernel/user-error.ts";
import { nameWithUnit } from "../../../src/report/tables/table.ts";
import { Interrupt } from "../../../src/runner/terminal/exit-code.ts";
import type { Simulator } from "../../../src/runner/threads/simulator.ts";
import { metricByName } from "../../../src/scenario/metrics/catalog.ts";
import { folderWith, gossipsim, inline, read, simulatorWith, tiny } from "../support.ts";

const study = `${tiny}seeds: 2
sweep:
  cluster.nodes: [2, 3, 4]
  protocol.highWaterStamps: [full, delta]
`;

const withStudy = (text = study) => folderWith({ "tiny.yaml": text });

/** With one point's page, since a page takes longer than a run. */
async function sweep(folder: string, args: readonly string[] = [], overrides: Parameters<typeof gossipsim>[2] = {}) {
  const { createSimulator, runs } = watched();
  const line = ["sweep", "tiny.yaml", "--no-charts", "--pages", "1", ...args];
  return { ...(await gossipsim(folder, line, { createSimulator, ...overrides })), runs: runs() };
}

const journal = "reports/tiny-sweep.journal";
const files = ["report.html", "summary.md", "sweep.csv", "sweep.json"];
const report = (folder: string, out = "reports") =>
  files.map((file) => read(folder, `${out}/tiny-sweep/${file}`).replaceAll(folder, ""));

/** A simulator that counts its runs, and does something before each. Those repeated for pages are left out. */
function watched(before: (seed: number, nodes: number, runs: number) => void = () => {}) {
  let runs = 0;
  const simulator: Simulator = {
    ...inline,
    // Trials cost time and say nothing that a test could hold on to.
    estimate: async () => ({ milliseconds: 1500, found: "measured" }),
    async summarize(job, onProgress) {
      before(job.seed, job.scenario.cluster.nodes.length, ++runs);
      return inline.summarize(job, onProgress);
    },
    async simulate(job, onProgress) {
      before(job.seed, job.scenario.cluster.nodes.length, ++runs);
      return inline.simulate(job, onProgress);
    },
  };
  return { createSimulator: async ({ min }: { min: number }) => (min === 0 ? inline : simulator), runs: () => runs };
}

describe("sweep", () => {
  test("runs every point with every seed, prints a summary and writes the report", async () => {
    const folder = withStudy();
    const { createSimulator, runs } = watched();
    const { code, out, err } = await gossipsim(folder, ["sweep", "tiny.yaml", "--no-charts"], { createSimulator });
    expect(code).toBe(0);
    expect(runs()).toBe(12);
    expect(err).toBe(`tiny: 6 points × 2 seeds = 12 runs
cluster.nodes             2, 3, 4
protocol.highWaterStamps  full; delta
to do                     12 runs, about 1 s on 1 thread
`);
    expect(out).toMatch(/^tiny: 6 points × 2 seeds \(1–2\): 12 runs; cockroach-2\.1 /);
    expect(out).toMatch(/\n {2}report: reports\/tiny-sweep\n$/);
    expect(readdirSync(join(folder, "reports/tiny-sweep")).sort()).toEqual([
      "figures.json",
      ...[1, 2, 3, 4, 5, 6].map((point) => `point-${point}.html`),
      ...files,
    ]);
    const rows = read(folder, "reports/tiny-sweep/sweep.csv").trim().split("\n");
    expect(rows).toHaveLength(13);
    expect(rows[0]).toMatch(/^cluster\.nodes,protocol\.highWaterStamps,seed,membership\.time_ns,/);
  });

  test("gives each point the result of a single run with its settings", async () => {
    const folder = withStudy();
    await sweep(folder);
    const [head, ...rows] = read(folder, "reports/tiny-sweep/sweep.csv")
      .trim()
      .split("\n")
      .map((row) => row.split(","));
    const row = Object.fromEntries(rows[7]!.map((cell, index) => [head![index], cell]));
    const set = ["cluster.nodes", "protocol.highWaterStamps"].flatMap((path) => ["--set", `${path}=${row[path]}`]);
    const { out } = await gossipsim(folder, ["run", "tiny.yaml", "--seed", row.seed!, ...set, "--json"]);
    const [{ metrics, fingerprint }] = JSON.parse(out).runs;
    expect(row.fingerprint).toBe(fingerprint);
    for (const [name, value] of Object.entries(metrics))
      expect(row[nameWithUnit(name, metricByName.get(name)!.unit)], name).toBe(value === null ? "" : String(value));
  });

  test("--dry-run prints the amount of work, and runs nothing", async () => {
    const folder = withStudy();
    const { code, out, err, runs } = await sweep(folder, ["--dry-run", "-j", "4"]);
    expect({ code, err, runs }).toEqual({ code: 0, err: "", runs: 0 });
    expect(out).toMatch(/\nto do {21}12 runs, about 4 s on 4 threads\n$/);
    expect(readdirSync(folder)).toEqual(["tiny.yaml"]);
  });

  test("--dry-run estimates a long sweep in minutes", async () => {
    const createSimulator = simulatorWith({
      estimate: async () => ({ milliseconds: 90_000, found: "extrapolated" }),
    });
    const { out } = await sweep(withStudy(), ["--dry-run", "-j", "2"], { createSimulator });
    expect(out).toMatch(/\nto do +12 runs, about 8 min on 2 threads\n$/);
  });

  test("--dry-run estimates a sweep of 99,900 runs", async () => {
    const grid =
      "cluster.nodes: { from: 2, to: 1000, values: 999 }\n  protocol.maxHops: { from: 1, to: 100, values: 100 }";
    const folder = withStudy(`${tiny}sweep:\n  ${grid}\n`);
    const { code, out } = await sweep(folder, ["--dry-run"]);
    expect(code).toBe(0);
    expect(out).toMatch(/^tiny: 99,900 points × 1 seed = 99,900 runs\n/);
    expect(out).toMatch(/\nto do {13}99,900 runs, about 14 h on 1 thread\n$/);
  });

  test("--json prints sweep.json, --quiet prints nothing, and both write the same files", async () => {
    const [json, quiet] = [withStudy(), withStudy()];
    const printed = await sweep(json, ["--json"]);
    expect(printed.out).toBe(read(json, "reports/tiny-sweep/sweep.json"));
    expect(await sweep(quiet, ["--quiet"])).toMatchObject({ code: 0, out: "", err: "" });
    expect(report(quiet)).toEqual(report(json));
  });

  test("--set can replace a part of the grid", async () => {
    const folder = withStudy();
    const set = ["--set", "sweep.cluster.nodes=[5]", "--set", "sweep.protocol.highWaterStamps=", "--seed", "7"];
    expect(await sweep(folder, set)).toMatchObject({ code: 0, runs: 1 });
    expect(read(folder, "reports/tiny-sweep/sweep.csv")).toMatch(/\n5,7,/);
  });
});

describe("a finished run", () => {
  test("is not repeated, and the report stays the same", async () => {
    const folder = withStudy();
    await sweep(folder);
    const before = report(folder);
    rmSync(join(folder, "reports/tiny-sweep"), { recursive: true });
    const { err, runs } = await sweep(folder);
    expect(runs).toBe(0);
    expect(err).toMatch(/\nfinished {18}12 runs in reports\/tiny-sweep\.journal\nto do {21}nothing\n$/);
    expect(report(folder)).toEqual(before);
  });

  test("is reused for points that two grids share", async () => {
    const folder = withStudy();
    await sweep(folder);
    const shifted = study.replace("[2, 3, 4]", "[3, 4, 5]").replace("Do two nodes meet?", "Do they?");
    writeFileSync(join(folder, "tiny.yaml"), shifted);
    expect((await sweep(folder)).runs).toBe(4);
  });

  test("is not reused when another setting has changed", async () => {
    const folder = withStudy();
    await sweep(folder);
    expect((await sweep(folder, ["--set", "network.sites.latency=2 ms"])).runs).toBe(12);
  });

  test("survives an interrupt; the report says what is missing, and the same command resumes the sweep", async () => {
    const [whole, folder] = [withStudy(), withStudy()];
    await sweep(whole);
    const controller = new AbortController();
    const { createSimulator, runs } = watched((_, __, runs) => {
      if (runs === 6) controller.abort(new Interrupt("interrupted", 130));
      if (runs >= 6) throw new Error("closed");
    });
    const { code, out, err } = await sweep(folder, [], { createSimulator, interrupted: controller.signal });
    expect({ code, runs: runs() }).toEqual({ code: 130, runs: 6 });
    expect(err).toMatch(/5 of 12 runs saved in .*; rerun the same command to resume\ngossipsim: interrupted\n$/);
    expect(out).toMatch(/INCOMPLETE/);
    expect(read(folder, "reports/tiny-sweep/summary.md")).toMatch(/INCOMPLETE/);
    expect(await sweep(folder)).toMatchObject({ code: 0, runs: 7 });
    expect(report(folder)).toEqual(report(whole));
  });

  test("is repeated if its line in the journal was cut off", async () => {
    const folder = withStudy();
    await sweep(folder);
    const text = read(folder, journal);
    writeFileSync(join(folder, journal), text.slice(0, -500));
    const before = report(folder);
    const { err, runs } = await sweep(folder);
    expect(runs).toBe(1);
    expect(err).toContain("damaged                   1 line of reports/tiny-sweep.journal ignored\n");
    expect(report(folder)).toEqual(before);
  });
});

describe("a run that fails", () => {
  const failing = (error: Error) =>
    watched((seed, nodes) => {
      if (seed === 2 && nodes === 3) throw error;
    });

  test("does not stop the others, is reported, and is retried by the same command", async () => {
    const folder = withStudy();
    const { createSimulator } = failing(new UserError("out of memory"));
    const { code, out, err } = await sweep(folder, [], { createSimulator });
    expect(code).toBe(2);
    const told = "gossipsim: cluster.nodes=3, protocol.highWaterStamps=full, seed 2: out of memory\n";
    expect(err).toContain(told);
    expect(out).toMatch(/INCOMPLETE/);
    const { failed } = JSON.parse(read(folder, "reports/tiny-sweep/sweep.json"));
    expect(failed).toHaveLength(2);
    expect(await sweep(folder)).toMatchObject({ code: 0, runs: 2 });
  });

  test("due to a defect is reported with the command that reproduces it", async () => {
    const folder = withStudy();
    const { createSimulator } = failing(new Error("what now"));
    const { code, err } = await sweep(folder, [], { createSimulator });
    expect(code).toBe(3);
    expect(err).toContain(
      "npx gossipsim run tiny.yaml --seed 2 --set cluster.nodes=3 --set protocol.highWaterStamps=delta\n",
    );
  });

  test("that is the only one leaves no report", async () => {
    const folder = withStudy();
    const { createSimulator } = watched(() => {
      throw new UserError("no");
    });
    const { code, out } = await sweep(folder, [], { createSimulator });
    expect({ code, out }).toEqual({ code: 2, out: `${journal}: 0 of 12 runs\n` });
    expect(existsSync(join(folder, "reports/tiny-sweep"))).toBe(false);
  });
});

describe("parts", () => {
  test("run on different machines are merged into the same report", async () => {
    const [whole, folder] = [withStudy(), withStudy()];
    await sweep(whole);
    for (const part of ["1/3", "2/3", "3/3"]) {
      const out = `reports/tiny-sweep.${part.replace("/", "-of-")}.journal: 4 of 4 runs\n`;
      expect(await sweep(folder, ["--shard", part])).toMatchObject({ code: 0, out, runs: 4 });
    }
    expect(readdirSync(join(folder, "reports")).filter((name) => !name.endsWith(".journal"))).toEqual([]);
    const journals = ["1", "2", "3"].map((part) => `reports/tiny-sweep.${part}-of-3.journal`);
    const merged = await gossipsim(folder, ["sweep", "merge", "tiny.yaml", ...journals, "--no-charts", "--pages", "1"]);
    expect(merged.code).toBe(0);
    expect(report(folder)).toEqual(report(whole));
  });

  test("with one missing give a report that says so", async () => {
    const folder = withStudy();
    await sweep(folder, ["--shard", "1/2"]);
    const merge = ["sweep", "merge", "tiny.yaml", "reports/tiny-sweep.1-of-2.journal", "--no-charts"];
    const { code, out, err } = await gossipsim(folder, merge);
    expect({ code, err }).toEqual({
      code: 2,
      err: "gossipsim: 6 of 12 runs missing from the journals; rerun the shards that did not finish\n",
    });
    expect(out).toMatch(/INCOMPLETE/);
  });

  test("of another sweep are refused", async () => {
    const folder = withStudy();
    await sweep(folder, ["--set", "network.sites.latency=2 ms"]);
    const { code, err } = await gossipsim(folder, ["sweep", "merge", "tiny.yaml", journal, "--out", "merged"]);
    expect({ code, err }).toEqual({
      code: 2,
      err: "gossipsim: tiny: the journals hold none of its 12 runs; they belong to another scenario or other settings\n",
    });
    expect(existsSync(join(folder, "merged"))).toBe(false);
  });
});

describe("mistakes", () => {
  const cases: readonly (readonly [args: string, message: string])[] = [
    ["sweep", "sweep: expected a scenario file with a sweep, or a grid such as --vary nodes=10,20"],
    ["sweep merge", "sweep merge: expected a scenario file with a sweep, found none"],
    ["sweep merge tiny.yaml", "sweep merge: expected journals after the scenario file"],
    ["sweep merge tiny.yaml none.journal", "cannot read none.journal: no such file or folder"],
    ["sweep merge tiny.yaml tiny.yaml", "tiny.yaml: not a journal of this command (gossipsim-journal/4)"],
    [
      "sweep merge tiny.yaml x.journal --shard 1/2",
      "sweep merge: --shard has no effect, as the runs are in the journals",
    ],
    ["sweep tiny.yaml other.yaml", "sweep: expected one scenario file, found tiny.yaml and other.yaml"],
    ["sweep none.yaml", "none.yaml: no such file or folder"],
    ["sweep plain.yaml", 'plain.yaml: missing key "sweep", such as `sweep: { cluster.nodes: [10, 20, 40] }`'],
    ["sweep tiny.yaml --shard 3", '--shard: expected a shard such as 3/16, found "3"'],
    ["sweep tiny.yaml --shard 0/4", '--shard: expected a shard such as 3/16, found "0/4"'],
    ["sweep tiny.yaml --shard 5/4", '--shard: expected a shard such as 3/16, found "5/4"'],
    ["sweep tiny.yaml --jobs 0", '--jobs: expected a number of parallel runs (1 to 1024), found "0"'],
    [
      "sweep tiny.yaml --seeds 2000",
      "tiny: 12,000 runs, about 4 h 40 min on 1 thread; --yes runs that many, --dry-run shows details",
    ],
    [
      "sweep tiny.yaml --set sweep.cluster.nods=[1]",
      '--set sweep.cluster.nods=[1]: cluster has no field "nods"; did you mean "nodes"?',
    ],
    [
      "sweep tiny.yaml --set protocol.preset=cockroach-2.0",
      'tiny.yaml:10:36: protocol.highWaterStamps: "delta" needs "resend: ratchet": differences say nothing to a peer that replaces what it knew, which cockroach-2.0 does; at the sweep point with cluster.nodes=2, protocol.highWaterStamps=delta',
    ],
    ["sweep tiny.yaml --out taken", "cannot write to taken/tiny-sweep: taken is a file, expected a folder"],
  ];

  test.each(cases)("%s", async (args, message) => {
    const folder = folderWith({ "tiny.yaml": study, "plain.yaml": tiny, taken: "" });
    const { createSimulator } = watched();
    const { code, out, err } = await gossipsim(folder, args.split(" "), { createSimulator });
    expect({ code, out, err }).toEqual({ code: 2, out: "", err: `gossipsim: ${message}\n` });
    expect(readdirSync(folder).sort()).toEqual(["plain.yaml", "taken", "tiny.yaml"]);
  });
});
