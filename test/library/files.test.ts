// The functions of the library that read a user's files.
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { compareWithBaseline, parseScenario, simulateAll, tune } from "../../src/index.ts";
import { folderWith, gossipsim, tiny } from "../cli/support.ts";
import { starFolder } from "../tools/tune/support.ts";

test("a report equals the baseline of its own seed, also once an editor has added a byte order mark", async () => {
  const folder = folderWith({ "tiny.yaml": tiny });
  await gossipsim(folder, ["check", "tiny.yaml", "--update", "--no-html"]);
  const baseline = join(folder, "reports/baselines/tiny.yaml");
  const report = await simulateAll(parseScenario(tiny), { jobs: 1 });
  expect(compareWithBaseline(report, baseline).verdict).toBe("same");
  writeFileSync(baseline, `\uFEFF${readFileSync(baseline, "utf8")}`);
  expect(compareWithBaseline(report, baseline).verdict).toBe("same");
});

test("tune searches with the given seed, as the command does", async () => {
  const folder = starFolder();
  const args = "--allow-code --no-charts --json --minimize bytes.total --runs 30 --confirm 2 --seed 7";
  const { out } = await gossipsim(folder, ["tune", join(folder, "s.yaml"), ...args.split(" ")]);
  const options = { allowCode: true, minimize: "bytes.total", runs: 30, confirm: 2, seed: 7, jobs: 1 };
  expect(await tune(join(folder, "s.yaml"), options)).toEqual(JSON.parse(out));
});
