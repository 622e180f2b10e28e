import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import Papa from "papaparse";
import { describe, expect, test } from "vitest";
import { type OlderRun, writeOlderRuns } from "../../../src/studies/sweep/plan/older-journals.ts";
import type { Plan } from "../../../src/studies/sweep/plan/plan.ts";
import { folderWith, gossipsim } from "../../cli/support.ts";

// A study whose table was saved with a byte order mark, and the two shards that 0.8.0 wrote for it.
const samples = new URL("samples/", import.meta.url);
const files = Object.fromEntries(readdirSync(samples).map((name) => [name, readFileSync(new URL(name, samples))]));
const shards = [1, 2].map((shard) => `marked-sweep.${shard}-of-2.journal`);

const merge = (folder: string, journals: readonly string[]) =>
  gossipsim(folder, ["sweep", "merge", "marked.yaml", ...journals, "--no-charts", "--no-html", "-q"]);
const rowsIn = (folder: string) =>
  Papa.parse(readFileSync(join(folder, "reports/marked-sweep/sweep.csv"), "utf8").trim(), { header: true }).data;
const firstRunOf = (journal: string | Buffer) => JSON.parse(String(journal).split("\n")[1].slice(9));

describe("the shards of a study whose table has a byte order mark", { tags: "slow" }, () => {
  test("merge if 0.8.0 wrote them", async () => {
    expect([...files["rtt.csv"].subarray(0, 3)]).toEqual([0xef, 0xbb, 0xbf]);
    const folder = folderWith(files);
    expect(await merge(folder, shards)).toMatchObject({ code: 0, err: expect.stringContaining("gossipsim 0.8.0") });
    expect(rowsIn(folder).map((row) => [row.fingerprint, row["bytes.wire_bytes"]])).toEqual([
      ["550b74d1e0738bce", "729"],
      ["be94aff1297501ae", "1458"],
    ]);
  });

  test("are refused once the table has other values", async () => {
    const folder = folderWith(files);
    writeFileSync(join(folder, "rtt.csv"), String(files["rtt.csv"]).replace("80", "90"));
    expect(await merge(folder, shards)).toMatchObject({ code: 2, err: expect.stringContaining("hold none") });
  });

  test("merge if this build wrote them, and name their study as 0.8.0 did", async () => {
    const folder = folderWith(files);
    for (const shard of ["1/2", "2/2"]) await gossipsim(folder, ["sweep", "marked.yaml", "--shard", shard, "-q"]);
    const own = shards.map((name) => join("reports", name));
    expect(await merge(folder, own)).toMatchObject({ code: 0, err: "" });
    expect(rowsIn(folder).map((row) => row["cluster.nodes"])).toEqual(["2", "3"]);
    expect(firstRunOf(readFileSync(join(folder, own[0]))).source).toBe(firstRunOf(files[shards[0]]).source);
  });
});

test("the table of older runs has every run's metrics, and a point and seed only where they are known", () => {
  const folder = folderWith();
  const plan = { study: { settingsAt: (point: number) => [`nodes=${point}`] }, command: "" } as unknown as Plan;
  const line = { journal: "j", commit: "c", fingerprint: "f", milliseconds: 5 };
  const runs = [
    { ...line, key: "known", planned: { point: 3, seed: 7 }, metrics: { a: 0 } },
    { ...line, key: "unknown", planned: null, metrics: { b: 2, a: 1 } },
  ] as OlderRun[];
  expect(writeOlderRuns(runs, plan, "sizes", folder)[1]).toContain("point and seed of 1 run are unknown");
  expect(readFileSync(join(folder, "sizes.older-runs.csv"), "utf8").trim().split("\n")).toEqual([
    "journal,commit,key,point,seed,fingerprint,milliseconds,a,b",
    "j,c,known,nodes=3,7,f,5,0,",
    "j,c,unknown,,,f,5,1,2",
  ]);
});
