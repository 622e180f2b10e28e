import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { existsSync, readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { beforeAll, describe, expect, test } from "vitest";
import { Random } from "../../../src/kernel/random.ts";
import { JournalReader } from "../../../src/runner/jobs/journal.ts";
import { sweepFormat } from "../../../src/studies/sweep/plan/sweep-journal.ts";
import { isRelease } from "../../tier.ts";
import { folderWith, repository, tiny } from "../support.ts";

const study = `${tiny}seeds: 24
sweep: { ${isRelease ? "cluster.nodes: [2, 3, 4, 5, 6]" : "protocol.maxHops: [4, 5, 6, 7, 8]"} }
`;
const runs = 120;
const threads = 2;

/** How often in the suite; more with KILLS=200, which takes minutes. */
const kills = Number(process.env.KILLS ?? (isRelease ? 4 : 2));

const journal = "reports/tiny-sweep.journal";
const report = (folder: string) =>
  ["sweep.csv", "sweep.json", "summary.md"].map((file) =>
    readFileSync(join(folder, "reports/tiny-sweep", file), "utf8"),
  );

const command = [join(repository, "dist/bundle/gossipsim.js"), "sweep", "tiny.yaml", "--no-charts"];

function start(folder: string) {
  const args = [...command, ...(isRelease ? [] : ["--no-html"]), "-j", String(threads)];
  const child = spawn(process.execPath, args, { cwd: folder, stdio: ["ignore", "pipe", "pipe"] });
  child.stdout.resume();
  let err = "";
  child.stderr.setEncoding("utf8").on("data", (text: string) => {
    err += text;
  });
  const ended = once(child, "close").then(([code]) => ({ code: code as number | null, err }));
  return { child, ended };
}

/** Finished runs in the journal, and torn lines. */
async function kept(folder: string): Promise<{ readonly runs: number; readonly torn: number }> {
  const reader = await JournalReader.open(join(folder, journal), journal, sweepFormat);
  if (reader === null) return { runs: 0, torn: 0 };
  await reader.close();
  const keys = readFileSync(join(folder, journal), "utf8").matchAll(/^[\da-f]{8} \{"key":"([\da-f]{32})"/gm);
  return {
    runs: new Set([...keys].map(([, key]) => key!).filter((key) => reader.has(key))).size,
    torn: reader.dropped,
  };
}

/** Kills at random moments until everything is done or `most` times; what each left behind. */
async function killing(folder: string, signal: "SIGKILL" | "SIGINT", most: number) {
  const random = new Random(`kills ${signal}`);
  const table: { readonly after: number; readonly before: number; readonly left: number; readonly torn: number }[] = [];
  for (let kill = 0; kill < most; kill++) {
    const before = (await kept(folder)).runs;
    const { child, ended } = start(folder);
    // On a busy machine a timer alone always strikes during start-up, so every other kill first waits for a new run.
    const waitsForRun = kill % 2 === 0;
    while (waitsForRun && child.exitCode === null && (await kept(folder)).runs === before) await sleep(20);
    const after = waitsForRun ? random.below(200) : 200 + random.below(1800);
    const timer = setTimeout(() => child.kill(signal), after);
    const { code } = await ended;
    clearTimeout(timer);
    const { runs: left, torn } = await kept(folder);
    table.push({ after, before, left, torn });
    // Those that stood there stand there still.
    expect(left).toBeGreaterThanOrEqual(before);
    if (code === 0) rmSync(join(folder, "reports"), { recursive: true });
    // Null: ended by the signal, which also happens before the program listens for it and while Node.js shuts down.
    else if (signal === "SIGKILL" || left === before || left === runs) expect([null, 130]).toContain(code);
    else expect(code).toBe(130);
  }
  return table;
}

describe("a sweep that is killed at random moments", () => {
  let undisturbed: string[];

  beforeAll(async () => {
    const folder = folderWith({ "tiny.yaml": study });
    expect((await start(folder).ended).code).toBe(0);
    undisturbed = report(folder);
  });

  test.each(["SIGKILL", "SIGINT"] as const)(
    "by %s goes on where it was, and reports the same",
    async (signal) => {
      const folder = folderWith({ "tiny.yaml": study });
      const table = await killing(folder, signal, kills);
      if (process.env.KILLS !== undefined) console.table(table);
      expect(table[0]!.left).toBeGreaterThan(0);
      expect((await start(folder).ended).code).toBe(0);
      expect((await kept(folder)).runs).toBe(runs);
      expect(report(folder)).toEqual(undisturbed);
      if (signal === "SIGINT") expect(table.reduce((sum, { torn }) => sum + torn, 0)).toBe(0);
    },
    kills * 10_000 + 600_000,
  );

  test("loses at most the runs in progress", async () => {
    const folder = folderWith({ "tiny.yaml": study });
    const { child, ended } = start(folder);
    // A line in the journal is a run that is over for good; those that are not in it were under way, or not begun.
    while (!existsSync(join(folder, journal)) || (await kept(folder)).runs < 20) await sleep(20);
    const seen = (await kept(folder)).runs;
    child.kill("SIGKILL");
    await ended;
    const { runs: left } = await kept(folder);
    expect(left).toBeGreaterThanOrEqual(seen);
    const again = await start(folder).ended;
    expect(again.code).toBe(0);
    expect(again.err).toMatch(new RegExp(`\\nfinished +${left} runs in ${journal}\\n`));
    expect(again.err).toMatch(new RegExp(`\\nto do +${runs - left} runs, about `));
  });

  test.runIf(process.platform === "linux")("by a full disk keeps what was written", async () => {
    const folder = folderWith({ "tiny.yaml": study });
    // No file may be larger than 300 KiB; the journal is to be more than twice that.
    const limited = spawnSync("bash", ["-c", `ulimit -f 300; exec "$@"`, "bash", process.execPath, ...command], {
      cwd: folder,
      encoding: "utf8",
    });
    expect(limited.status).toBe(4);
    expect(limited.stderr).toMatch(
      /\ngossipsim: cannot write to reports\/tiny-sweep\.journal: the file size limit is exceeded\n$/,
    );
    expect(limited.stderr).not.toContain("defect");
    const { runs: left } = await kept(folder);
    expect(left).toBeGreaterThan(20);
    const { code, err } = await start(folder).ended;
    expect(code).toBe(0);
    expect(err).toMatch(new RegExp(`\\nfinished +${left} runs in `));
    expect(report(folder)).toEqual(undisturbed);
  });

  test("refuses a second sweep on the same journal, without affecting the first", async () => {
    const folder = folderWith({ "tiny.yaml": study });
    const { child, ended } = start(folder);
    while ((await kept(folder)).runs === 0) await sleep(20);
    // Stopped, the first cannot be done before the second has started.
    child.kill("SIGSTOP");
    const second = await start(folder).ended;
    child.kill("SIGCONT");
    expect(second.code).toBe(2);
    expect(second.err).toMatch(
      new RegExp(
        `^gossipsim: ${journal} is in use by process ${child.pid} on .*; wait for it, or choose another --out$`,
        "m",
      ),
    );
    expect((await ended).code).toBe(0);
    expect(await kept(folder)).toEqual({ runs, torn: 0 });
    expect(report(folder)).toEqual(undisturbed);
  });
});
