import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { type OlderRun, writeOlderRuns } from "../../../src/studies/sweep/plan/older-journals.ts";
import type { Plan } from "../../../src/studies/sweep/plan/plan.ts";
import { folderWith } from "../../cli/support.ts";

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
