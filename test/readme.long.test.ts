import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { withBlock } from "../scripts/docs/blocks.mjs";
import { follow } from "../scripts/docs/transcripts.mjs";
import { steps } from "../src/gossip/releases/versions.ts";
import { folderWith, gossipsim, repository } from "./cli/support.ts";
import { namedBlocks } from "./package/support.ts";
import { isRelease } from "./tier.ts";

const read = (page: string) => readFileSync(join(repository, page), "utf8");
const readme = read("README.md");

test.each(["README.md", "docs/tutorial.md"])(
  "the commands of %s work in an empty folder, and print what is shown (npm run docs -- transcripts)",
  async (page) => {
    const outputs = await follow(read(page), folderWith());
    expect(outputs.length).toBe(read(page).match(/^```text$/gm)!.length);
    for (const { block, text } of outputs) expect(withBlock(read(page), block, text)).toBe(read(page));
  },
);

test("its scenario meets its expectation, and shows what the text describes", async () => {
  const folder = folderWith({ "two-regions.yaml": /^```yaml\n([\s\S]*?)^```$/m.exec(readme)![1]! });
  const { code, out } = await gossipsim(folder, ["run", "two-regions.yaml"]);
  expect(code).toBe(0);
  expect(out.replace(/\s+/g, " ")).toMatch(
    /slowest update [\d.]+ s .* cut off .*traffic stayed higher.*✓ median update/,
  );
});

test.runIf(isRelease)("its scenario passes with each of twenty seeds, with and without its fault", async () => {
  const folder = folderWith({ "s.yaml": /^```yaml\n([\s\S]*?)^```$/m.exec(readme)![1]! });
  for (const more of [[], ["--set", "faults="]])
    expect(
      (await gossipsim(folder, ["run", "s.yaml", "--seeds", "20", "--no-html", "--no-charts", ...more])).code,
    ).toBe(0);
});

test("its example of addInfo and getInfo prints what its comment says", () => {
  const input = namedBlocks("README.md").get("spread.mjs")!;
  const out = execFileSync(process.execPath, ["--input-type=module"], { cwd: repository, input, encoding: "utf8" });
  expect(out).toBe(/getInfo.*\/\/ (.*\n)/.exec(input)![1]);
});

test("the figures on fidelity are those of docs/fidelity.md", () => {
  const figures = /^Against .*/m.exec(readme)![0].match(/\d+ (?:%|recorded clusters|to \d+ nodes)/g)!;
  expect(figures.length).toBe(6);
  for (const figure of figures) expect(read("docs/fidelity.md")).toContain(figure);
});

test("it names the first and the last supported release", () => {
  const covered = Object.values(steps).map(({ covers }) => covers.split(" to "));
  expect(readme.replaceAll("\n", " ")).toContain(`versions ${covered[0]![0]} to ${covered.at(-1)!.at(-1)}`);
});

test("it has at most 110 lines", () => expect(readme.split("\n").length).toBeLessThanOrEqual(110));
