import { spawnSync } from "node:child_process";
import { createHash } from "node:crypto";
import { existsSync, mkdirSync, readdirSync, readFileSync, renameSync, utimesSync } from "node:fs";
import { hostname } from "node:os";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { withLock } from "../../src/runner/files/lock.ts";
import { folderWith, gossipsim, mistake, put, tiny } from "./support.ts";

const host = createHash("sha256").update(hostname()).digest("hex").slice(0, 8);
/** The id of a process that has ended. */
const dead = spawnSync(process.execPath, ["-e", ""]).pid;
const run = (folder: string, ...args: string[]) => gossipsim(folder, ["run", "tiny.yaml", "--no-charts", ...args]);

describe("the remains of a killed run", { tags: "slow" }, () => {
  test("are removed by the next run that writes to the same folder; files of live processes are not", async () => {
    const folder = folderWith({ "tiny.yaml": tiny });
    const names = [
      `.tiny.new-${host}-${dead}-0123456789ab`,
      `.tiny.old-${host}-${dead}-0123456789ab`,
      `.tiny.new-${host}-${process.pid}-0123456789ab`,
      ".tiny.new-ffffffff-1-0123456789ab",
      ".tiny.new-notes",
      `.other.new-${host}-${dead}-0123456789ab`,
    ];
    mkdirSync(join(folder, "reports/tiny"), { recursive: true });
    for (const name of names) mkdirSync(join(folder, "reports", name));
    expect((await run(folder)).code).toBe(0);
    expect(readdirSync(join(folder, "reports")).sort()).toEqual([...names.slice(2), "tiny"].sort());
  });

  test("include an earlier report that had been moved aside; it is restored, even if the next run fails", async () => {
    const folder = folderWith({ "tiny.yaml": tiny });
    await run(folder);
    const report = readFileSync(join(folder, "reports/tiny/report.json"), "utf8");
    renameSync(join(folder, "reports/tiny"), join(folder, `reports/.tiny.old-${host}-${dead}-0123456789ab`));
    const createSimulator = () => Promise.reject(new Error("no threads"));
    await gossipsim(folder, ["run", "tiny.yaml"], { createSimulator });
    const failing = { simulate: () => Promise.reject(new Error("it broke")), close: async () => {} };
    await gossipsim(folder, ["run", "tiny.yaml"], { createSimulator: async () => failing as never });
    expect(readFileSync(join(folder, "reports/tiny/report.json"), "utf8")).toBe(report);
  });
});

describe("a lock", () => {
  const lockOf = (folder: string) => join(folder, "x.journal.lock");

  test("tells the second process who holds it, and is removed afterwards", async () => {
    const folder = folderWith();
    const path = join(folder, "x.journal");
    await withLock(path, "x.journal", async () => {
      await expect(withLock(path, "x.journal", async () => {})).rejects.toThrow(
        `x.journal is in use by process ${process.pid} on ${hostname()}; wait for it, or choose another --out`,
      );
    });
    expect(existsSync(lockOf(folder))).toBe(false);
  });

  test.each([
    ["a dead process of this machine", `process ${dead} on ${hostname()}\n`, 0],
    ["another machine that has been silent for minutes", "process 1 on elsewhere\n", 300],
    ["nobody that can be named, minutes ago", "", 300],
  ])("of %s is taken over", async (_, owner, seconds) => {
    const folder = folderWith({ "x.journal.lock": owner });
    const then = Date.now() / 1000 - seconds;
    utimesSync(lockOf(folder), then, then);
    expect(await withLock(join(folder, "x.journal"), "x.journal", async () => "done")).toBe("done");
    expect(readdirSync(folder)).toEqual([]);
  });

  test("keeps a second sweep from repeating the same runs", { tags: "slow" }, async () => {
    const folder = folderWith({ "tiny.yaml": `${tiny}sweep: { cluster.nodes: [2, 3] }\n` });
    put(folder, { "reports/tiny-sweep.journal.lock": "process 1 on elsewhere\n" });
    expect(await mistake(folder, "sweep", "tiny.yaml", "--no-charts", "--quiet")).toBe(
      "gossipsim: reports/tiny-sweep.journal is in use by process 1 on elsewhere; wait for it, or choose another --out\n",
    );
  });
});
