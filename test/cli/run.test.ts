import { existsSync, mkdirSync, readdirSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { UserError } from "../../src/kernel/user-error.ts";
import type { Report } from "../../src/report/run/report.ts";
import { Interrupt } from "../../src/runner/terminal/exit-code.ts";
import type { Simulator } from "../../src/runner/threads/simulator.ts";
import { failingWith, folderWith, gossipsim, inline, named, put, read, simulatorWith, tiny } from "./support.ts";

/** What a report consists of, in the order of names, where no charts are drawn. */
const filesWithoutCharts = ["recording.bin", "report.html", "report.json", "series.csv", "summary.md"];

describe("the report", () => {
  test("prints the summary on standard output, writes files to reports/, and prints run time and memory on standard error", async () => {
    const folder = folderWith({ "tiny.yaml": tiny });
    const { code, out, err } = await gossipsim(folder, ["run", "tiny.yaml", "--verbose"]);
    expect(code).toBe(0);
    expect(out).toMatch(
      /^tiny: 2 nodes, seed 1[\s\S]*\sversion\s1\nmeasured from 0 s to the end\n\n {2}delivery +delivered +100 %\n[\s\S]*\n {2}membership {6}complete at/,
    );
    expect(out).toMatch(/\n {2}report {12}reports\/tiny\n$/);
    expect(err).toMatch(/^engine: [\d,]+ events in .* events\/s\), peak memory .*\n$/);
    const files = readdirSync(join(folder, "reports", "tiny"));
    expect(files).toEqual(expect.arrayContaining(["convergence.png", "report.json", "summary.md"]));
    expect(readdirSync(join(folder, "reports"))).toEqual(["tiny"]);
    const page = read(folder, "reports/tiny/summary.md");
    for (const [, picture] of page.matchAll(/!\[.*\]\((.*)\)/g)) expect(files).toContain(picture);
    expect(page).toContain("npx gossipsim run tiny.yaml --seed 1");
  });

  test("is byte-identical with messages encoded or counted, and with or without charts", { tags: "slow" }, async () => {
    const folder = folderWith({ "tiny.yaml": tiny });
    const json = (out: string) => read(folder, out, "tiny", "report.json");
    await gossipsim(folder, ["run", "tiny.yaml", "--out", "a", "--no-charts"]);
    await gossipsim(folder, ["run", "tiny.yaml", "--out", "b/", "--wire", "encoded"]);
    expect(json("b")).toBe(json("a"));
    expect(readdirSync(join(folder, "a", "tiny"))).toEqual(filesWithoutCharts);
    const printed = await gossipsim(folder, ["run", "tiny.yaml", "--json"]);
    expect(printed.out).toBe(json("a"));
    expect(existsSync(join(folder, "reports"))).toBe(false);
  });

  test("--json prints an array for several files, and writes files only with --out", { tags: "slow" }, async () => {
    const folder = folderWith({ "a.yaml": named("a"), "b.yaml": named("b") });
    const { out } = await gossipsim(folder, ["run", "a.yaml", "b.yaml", "--json", "--seeds", "2", "--out", "o"]);
    const reports = JSON.parse(out) as { scenario: { name: string }; runs: { seed: number }[] }[];
    expect(reports.map(({ scenario }) => scenario.name)).toEqual(["a", "b"]);
    expect(reports[0]!.runs.map(({ seed }) => seed)).toEqual([1, 2]);
    expect(readdirSync(join(folder, "o"))).toEqual(["a", "b"]);
  });

  test("--seed, --seeds and --set", { tags: "slow" }, async () => {
    const folder = folderWith({ "tiny.yaml": `${tiny}seeds: 3\n` });
    const seeds = async (...args: string[]) => {
      const { out } = await gossipsim(folder, ["run", "tiny.yaml", "--json", ...args]);
      return (JSON.parse(out) as { runs: { seed: number }[] }).runs.map(({ seed }) => seed);
    };
    expect(await seeds()).toEqual([1, 2, 3]);
    expect(await seeds("--seed", "0")).toEqual([0]);
    expect(await seeds("--seeds", "2")).toEqual([1, 2]);
    expect(await seeds("--seeds", "7,1")).toEqual([7, 1]);
    const { out } = await gossipsim(folder, "run tiny.yaml --seed 1 --set cluster.nodes=3 --no-charts");
    expect(out).toMatch(/^tiny: 3 nodes/);
  });

  test("--quiet prints nothing", async () => {
    const folder = folderWith({ "tiny.yaml": tiny });
    const outcome = await gossipsim(folder, ["run", "tiny.yaml", "--quiet", "--no-charts"]);
    expect(outcome).toEqual({ code: 0, out: "", err: "" });
    expect(existsSync(join(folder, "reports", "tiny", "report.json"))).toBe(true);
  });
});

describe("several runs at a time", () => {
  /** All runs begin, then they end in the opposite order. */
  const backwards = (count: number) => {
    const begun: (() => void)[] = [];
    return simulatorWith({
      simulate: async (job, onProgress) => {
        const turn = new Promise<void>((resolve) => begun.push(resolve));
        if (begun.length === count) begun.pop()!();
        await turn;
        const result = await inline.simulate(job, onProgress);
        begun.pop()?.();
        return result;
      },
    });
  };

  test("a report lists seeds in the given order, whichever finishes first", { tags: "slow" }, async () => {
    const folder = folderWith({ "a.yaml": named("a"), "b.yaml": named("b") });
    const args = ["run", "a.yaml", "b.yaml", "--seeds", "3,1,2", "--json"];
    const parallel = { cores: 6, createSimulator: backwards(6) };
    expect((await gossipsim(folder, args, parallel)).out).toBe((await gossipsim(folder, args)).out);
  });

  test("--jobs takes precedence over the number of cores", { tags: "slow" }, async () => {
    const folder = folderWith({ "tiny.yaml": tiny });
    let [underWay, most] = [0, 0];
    const createSimulator = simulatorWith({
      simulate: async (job, onProgress) => {
        most = Math.max(most, ++underWay);
        const result = await inline.simulate(job, onProgress);
        underWay--;
        return result;
      },
    });
    const mostWith = async (...jobs: string[]) => {
      most = 0;
      await gossipsim(folder, ["run", "tiny.yaml", "--seeds", "5", "--json", ...jobs], { cores: 3, createSimulator });
      return most;
    };
    expect([await mostWith("-j2"), await mostWith(), await mostWith("--jobs", "9")]).toEqual([2, 3, 5]);
  });
});

describe("the report folder", () => {
  test("an earlier report is replaced completely", { tags: "slow" }, async () => {
    const folder = folderWith({ "tiny.yaml": tiny });
    await gossipsim(folder, ["run", "tiny.yaml"]);
    await gossipsim(folder, ["run", "tiny.yaml", "--seed", "9", "--no-charts"]);
    expect(readdirSync(join(folder, "reports"))).toEqual(["tiny"]);
    expect(readdirSync(join(folder, "reports", "tiny"))).toEqual(filesWithoutCharts);
    expect(read(folder, "reports", "tiny", "report.json")).toContain('"seed": 9');
  });

  test("a folder with only other files is not touched, and nothing is simulated", { tags: "slow" }, async () => {
    const folder = folderWith({ "tiny.yaml": tiny });
    const target = join(folder, "reports", "tiny");
    mkdirSync(target, { recursive: true });
    const refused = async () => {
      const createSimulator = simulatorWith({ simulate: () => expect.fail("was simulated") });
      const { code, err } = await gossipsim(folder, ["run", "tiny.yaml"], { createSimulator });
      expect(code).toBe(2);
      return err;
    };
    writeFileSync(join(target, "thesis.tex"), "mine");
    const other =
      "gossipsim: cannot write to reports/tiny: the folder holds something other than a report; choose another --out\n";
    expect(await refused()).toBe(other);
    writeFileSync(join(target, "report.json"), '{ "format": "another tool" }');
    expect(await refused()).toBe(other);
    writeFileSync(join(target, "report.json"), '{\n  "format": "gossipsim-report/1"\n}');
    expect((await gossipsim(folder, ["run", "tiny.yaml", "--no-charts"])).code).toBe(0);
    expect(readdirSync(target).sort()).toEqual([...filesWithoutCharts, "thesis.tex"]);
  });

  test("files that appear there during the run are not touched either", async () => {
    const folder = folderWith({ "tiny.yaml": tiny });
    const target = join(folder, "reports", "tiny");
    const createSimulator = simulatorWith({
      simulate: (job, onProgress) => {
        put(target, { "thesis.tex": "mine" });
        return inline.simulate(job, onProgress);
      },
    });
    const { code } = await gossipsim(folder, ["run", "tiny.yaml", "--no-charts"], { createSimulator });
    expect(code).toBe(2);
    expect(readdirSync(join(folder, "reports"))).toEqual(["tiny"]);
    expect(readdirSync(target)).toEqual(["thesis.tex"]);
  });

  test("an empty folder and a link to a folder are used", { tags: "slow" }, async () => {
    const folder = folderWith({ "tiny.yaml": tiny });
    mkdirSync(join(folder, "elsewhere"));
    mkdirSync(join(folder, "reports"));
    symlinkSync(join(folder, "elsewhere"), join(folder, "reports", "tiny"));
    expect((await gossipsim(folder, ["run", "tiny.yaml", "--no-charts"])).code).toBe(0);
    expect((await gossipsim(folder, ["run", "tiny.yaml", "--no-charts"])).code).toBe(0);
    expect(readdirSync(join(folder, "elsewhere"))).toEqual(filesWithoutCharts);
    expect(readdirSync(folder).sort()).toEqual(["elsewhere", "reports", "tiny.yaml"]);
  });

  test("two runs at the same time leave one complete report", { tags: "slow" }, async () => {
    const folder = folderWith({ "tiny.yaml": tiny });
    const seeds = ["1", "2", "3", "4", "5", "6"];
    const runs = seeds.map((seed) => gossipsim(folder, ["run", "tiny.yaml", "--no-charts", "--seed", seed]));
    for (const { code, err } of await Promise.all(runs)) expect({ code, err }).toMatchObject({ code: 0 });
    expect(readdirSync(join(folder, "reports"))).toEqual(["tiny"]);
    expect(readdirSync(join(folder, "reports", "tiny"))).toEqual(filesWithoutCharts);
  });
});

describe("ending early", () => {
  test("an interrupt leaves only the reports of finished scenarios", { tags: "slow" }, async () => {
    const folder = folderWith({ "a.yaml": named("a"), "b.yaml": named("b") });
    const controller = new AbortController();
    let end = (): void => {};
    const createSimulator = simulatorWith({
      // The run of b lasts until the interrupt, which comes when the report of a is there.
      simulate: (job, onProgress) =>
        job.scenario.name === "a"
          ? inline.simulate(job, onProgress)
          : new Promise((_, reject) => {
              end = () => reject(new Error("closed"));
            }),
      close: async () => end(),
    });
    let out = "";
    const print = (text: string): void => {
      out += text;
      if (text.includes("reports/a")) controller.abort(new Interrupt("interrupted", 130));
    };
    const interrupted = controller.signal;
    const args = ["run", "a.yaml", "b.yaml", "--no-charts"];
    const { code, err } = await gossipsim(folder, args, { interrupted, createSimulator, out: print });
    expect(code).toBe(130);
    expect(err).toBe("gossipsim: interrupted\n");
    expect(out).toContain("reports/a/report.html\n");
    expect(readdirSync(join(folder, "reports"))).toEqual(["a"]);
  });

  test("a defect is reported with its stack trace and the command that reproduces it", async () => {
    const folder = folderWith({ "my tiny.yaml": tiny });
    const createSimulator = simulatorWith({ simulate: () => Promise.reject(new Error("an invariant is broken")) });
    const args = ["run", "my tiny.yaml", "--seeds", "7,8", "--set", "cluster.nodes=3", "--wire", "encoded"];
    const { code, out, err } = await gossipsim(folder, args, { createSimulator });
    expect({ code, out }).toEqual({ code: 3, out: "" });
    expect(err).toMatch(/^Error: an invariant is broken\n {4}at /);
    expect(err).toContain("\n  npx gossipsim run 'my tiny.yaml' --seed 7 --set cluster.nodes=3 --wire encoded\n");
    const exported = ["--export", "e.jsonl", "--window", "500ms-2s", "--nodes", "1,2", "--keys", "sentinel"];
    const again = await gossipsim(folder, ["run", "my tiny.yaml", ...exported], { createSimulator });
    expect(again.err).toContain(`--seed 1 ${exported.join(" ")}\n`);
    expect(existsSync(join(folder, "reports"))).toBe(false);
  });
});

describe("a failed run", () => {
  /** Fails one seed of the scenario named a. */
  const failing = (error: Error) => failingWith(error, ({ scenario, seed }) => scenario.name === "a" && seed === 2);
  const broken = new Error("an invariant is broken");

  test("does not stop the others: the report covers the other seeds and says that it is incomplete", {
    tags: "slow",
  }, async () => {
    const folder = folderWith({ "a.yaml": named("a"), "b.yaml": named("b") });
    const args = ["run", "a.yaml", "b.yaml", "--seeds", "3"];
    const { code, out, err } = await gossipsim(folder, args, { createSimulator: failing(broken) });
    expect(code).toBe(3);
    expect(err).toMatch(/\ngossipsim: a, seed 2: internal error .*\n {2}npx gossipsim run a.yaml --seed 2\n/);
    expect(out).toMatch(/^a: 2 nodes, 2 of 3 seeds, .*\n {2}INCOMPLETE {6}seed 2 failed: an invariant is broken\n/);
    expect(out).toMatch(/\nb: 2 nodes, 3 seeds, /);
    expect(out.match(/INCOMPLETE/g)).toHaveLength(1);
    const written = (name: string) => read(folder, "reports", name);
    expect(written("a/summary.md")).toContain("**INCOMPLETE:** seed 2 failed: ");
    const report = JSON.parse(written("a/report.json")) as Report;
    expect(report.runs.map(({ seed }) => seed)).toEqual([1, 3]);
    expect(report.failed).toEqual([{ seed: 2, reason: "an invariant is broken" }]);
    const complete = JSON.parse(written("b/report.json")) as Report;
    expect("failed" in complete).toBe(false);
  });

  test("writes no report if it is the only one, and leaves an earlier report in place", { tags: "slow" }, async () => {
    const folder = folderWith({ "a.yaml": named("a") });
    await gossipsim(folder, ["run", "a.yaml", "--no-charts"]);
    const { code, out } = await gossipsim(folder, "run a.yaml --seed 2", { createSimulator: failing(broken) });
    expect({ code, out }).toEqual({ code: 3, out: "" });
    expect(read(folder, "reports/a/report.json")).toContain('"seed": 1,');
  });

  test("--json prints the runs that succeeded", async () => {
    const folder = folderWith({ "a.yaml": named("a"), "b.yaml": named("b") });
    const { code, out } = await gossipsim(folder, ["run", "a.yaml", "b.yaml", "--seed", "2", "--json"], {
      createSimulator: failing(new UserError("out of memory")),
    });
    expect(code).toBe(2);
    expect((JSON.parse(out) as Report[]).map(({ scenario }) => scenario.name)).toEqual(["b"]);
  });
});

describe("the progress line", () => {
  test("is shown after a second and removed at the end", { tags: "slow" }, async () => {
    const folder = folderWith({ "tiny.yaml": tiny });
    let now = 0;
    const createSimulator = simulatorWith({
      simulate: async (job, onProgress) => {
        for (const time of [0.5e9, 1e9, 1.5e9]) {
          now += 600;
          onProgress(time, 0.5, { median: 20e6, bytes: 2048 });
        }
        return inline.simulate(job, onProgress);
      },
    });
    const terminal = { terminalWidth: () => 100, now: () => now, createSimulator };
    const { err } = await gossipsim(folder, ["run", "tiny.yaml", "--no-charts", "--verbose"], terminal);
    const lines = err.split("\r").filter((line) => line.includes("tiny"));
    expect(lines[0]).toBe("membership 50 %, median 20 ms, 2 KiB sent at 1 s of 3 s (tiny, seed 1)\x1b[K");
    expect(err.split("\r").at(-1)).toMatch(/^.\[Kengine: .*\n$/);
    now = 0;
    const quiet = await gossipsim(folder, ["run", "tiny.yaml", "--no-charts", "--quiet"], terminal);
    expect(quiet.err).toBe("");
  });

  test("shows the time left, and the oldest run", async () => {
    const folder = folderWith({ "tiny.yaml": tiny.replace(/duration: .*\nstop: .*/, "duration: 10 d") });
    const day = 86_400e9;
    let now = 0;
    const shown: ((time: number, membership: number) => void)[] = [];
    const { promise: both, resolve: bothBegun } = Promise.withResolvers<void>();
    const createSimulator = simulatorWith({
      simulate: async (job, onProgress) => {
        const number = shown.push(onProgress);
        if (number === 1) await both;
        if (number === 2) {
          for (const tick of [1, 2]) {
            now += 60_000;
            shown[0]!(tick * day, 1);
            shown[1]!(tick * 2 * day, 1);
          }
          now += 60_000;
          shown[0]!(3 * day, 1);
          bothBegun();
        }
        return inline.simulate({ ...job, scenario: { ...job.scenario, duration: 1e9 } }, () => {});
      },
    });
    const terminal = { terminalWidth: () => 100, now: () => now, cores: 2, createSimulator };
    const { err } = await gossipsim(folder, ["run", "tiny.yaml", "--no-charts", "--seeds", "3"], terminal);
    const lines = err.split("\r").filter((line) => line.includes("0/3 runs"));
    // The first takes 10 min, the second 5, the third their mean; 3 min have passed, two at a time: 8.25 min.
    expect(lines.at(-1)).toBe("0/3 runs, 8 min left; membership 100 % at 3 d of 10 d (tiny, seed 1)\x1b[K");
  });

  test("expects the other seeds to take as long as the finished ones", async () => {
    let now = 0;
    const simulate: Simulator["simulate"] = (job) => {
      now += 5000;
      return inline.simulate(job, () => {});
    };
    const io = { terminalWidth: () => 100, now: () => now, createSimulator: simulatorWith({ simulate }) };
    const args = ["run", "tiny.yaml", "--no-charts", "--seeds", "4", "-j", "1"];
    const { err } = await gossipsim(folderWith({ "tiny.yaml": tiny }), args, io);
    expect(err.match(/\d\/4 runs, \d+ s/g)).toEqual(["1/4 runs, 15 s", "2/4 runs, 10 s", "3/4 runs, 5 s"]);
  });
});

describe("expectations", () => {
  const promising = (max: string) =>
    `${tiny}expect: { bytes.total: [{ max: ${max} }, { max: ${max}, to: 1 s }], hops: { max: 9 } }\n`;

  test("that are met only appear in the report", { tags: "slow" }, async () => {
    const folder = folderWith({ "a.yaml": promising("1 MiB") });
    const { code, out } = await gossipsim(folder, "run a.yaml --no-charts --verbose");
    expect(code).toBe(0);
    expect(out).toMatch(/\n {2}✓ payload: .*, at most 1 MiB expected/);
    expect(out.match(/[✓✗]/g)).toEqual(["✓", "✓", "✓"]);
  });

  test("that are violated are highlighted, and the command exits with 1", async () => {
    const folder = folderWith({ "a.yaml": promising("100 B"), "b.yaml": named("b") });
    const { code, out, err } = await gossipsim(folder, ["run", "a.yaml", "b.yaml", "--no-charts", "--verbose"]);
    expect(code).toBe(1);
    expect(out).toMatch(/\n {2}✗ payload: 4.03 KiB, at most 100 B expected/);
    expect(out.match(/✗|✓ [\w.]+/g).sort()).toEqual(["✓ hops.max", "✗", "✗"]);
    expect(err).toMatch(/^engine: .*\n$/);
    expect(read(folder, "reports/tiny/summary.md")).toContain(
      "**2 of 3 expectations violated**\n\n- payload bytes sent: ",
    );
  });

  test("that are violated give exit code 1 with --quiet and --json too", { tags: "slow" }, async () => {
    const folder = folderWith({ "a.yaml": promising("100 B") });
    expect(await gossipsim(folder, ["run", "a.yaml", "--no-charts", "--quiet"])).toEqual({ code: 1, out: "", err: "" });
    const { code, out } = await gossipsim(folder, ["run", "a.yaml", "--json"]);
    expect(code).toBe(1);
    const report = JSON.parse(out) as Report;
    expect(report.verdicts.map(({ met }) => met)).toEqual([false, false, true]);
    const [run] = report.runs;
    expect(run!.measurements.expected.map(({ value }) => value)).toEqual(
      report.verdicts.map(({ values }) => values[0]!.value),
    );
  });

  test("a failed run takes precedence over a violated expectation in the exit code", async () => {
    const createSimulator = failingWith(new UserError("out of memory"), ({ seed }) => seed === 2);
    const folder = folderWith({ "a.yaml": promising("100 B") });
    const args = ["run", "a.yaml", "--seeds", "2", "--no-charts", "--quiet"];
    const { code } = await gossipsim(folder, args, { createSimulator });
    expect(code).toBe(2);
  });
});
