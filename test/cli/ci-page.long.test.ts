import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { XMLValidator } from "fast-xml-parser";
import { expect, test } from "vitest";
import { parse } from "yaml";
import { schemaErrors } from "../report/check-schema.ts";
import { bash, project, regressed } from "./ci-project.ts";
import { folderWith, gossipsim, put, read, repository, tiny } from "./support.ts";

const page = readFileSync(join(repository, "docs/ci.md"), "utf8");

/** The blocks of a language under a heading, in their order. */
function blocks(heading: string, language: string): string[] {
  const section = page.split(/^#{2,3} /m).find((section) => section.startsWith(`${heading}\n`))!;
  return [...section.matchAll(new RegExp(`^\`\`\`${language}\n([\\s\\S]*?)^\`\`\`$`, "gm"))].map(([, code]) => code!);
}

test("its commands for getting started, reading and accepting changes work", { timeout: 600_000 }, () => {
  const folder = project();
  expect(bash(folder, "git init -q").code).toBe(0);
  writeFileSync(join(folder, "gossipsim-1.tgz"), "");
  const [install, check] = blocks("First steps", "sh");
  writeFileSync(join(folder, ".gitignore"), blocks("First steps", "gitignore")[0]!);
  expect(bash(folder, install!)).toMatchObject({ code: 0 });
  expect(read(folder, "node_modules/called")).toBe("npm install --save-dev ./gossipsim-1.tgz\n");
  expect(bash(folder, "git add . && git diff --cached --name-only").out).toBe(
    [
      ".gitignore",
      "gossipsim-1.tgz",
      "package-lock.json",
      "package.json",
      "reports/baselines/gossip.yaml",
      "scenarios/gossip.yaml",
      // For editors; not needed where gossipsim is installed inside the project.
      "scenarios/scenario.schema.json",
      "",
    ].join("\n"),
  );
  expect(bash(folder, check!)).toMatchObject({ code: 0, out: expect.stringMatching(/^ok +gossip/m) });

  const exact = read(folder, "scenarios/gossip.yaml").replace(/^baseline:.*/m, "");
  writeFileSync(join(folder, "scenarios/gossip.yaml"), exact);
  expect(bash(folder, blocks("Accepting a change", "sh")[0]!).code).toBe(0);
  const [ask] = blocks("Exact baselines", "sh");
  const answer = bash(folder, ask!);
  expect(answer.code).toBe(Number(/# exit code (\d)/.exec(ask!)![1]));
  expect(answer.out).toMatch(/^CHANGED +gossip/m);
  expect(answer.out).toContain("most in identity");

  writeFileSync(join(folder, "scenarios/gossip.yaml"), tiny.replace("tiny", "gossip"));
  expect(bash(folder, check!).code).toBe(1);
  expect(bash(folder, blocks("Accepting a change", "sh")[0]!).code).toBe(0);
  expect(bash(folder, `${check!}git diff --cached --stat`)).toMatchObject({
    code: 0,
    out: expect.stringContaining("reports/baselines/gossip.yaml"),
  });
});

test("its worked example fails for the reasons that it gives", () => {
  const folder = project();
  writeFileSync(join(folder, "service.yaml"), blocks("The threshold", "yaml")[0]!);
  expect(blocks("The threshold", "sh").map((commands) => bash(folder, commands))).toMatchObject([
    { code: 1, out: expect.stringContaining("worse by more than 5 %: all nodes, steady") },
    { code: 1, out: expect.stringContaining("published less") },
  ]);
});

test("its expectations and tolerances are valid in a scenario", async () => {
  const written = ["Exact baselines", "Expectations"].flatMap((heading) => blocks(heading, "yaml"));
  expect(written).toHaveLength(2);
  for (const fields of written) {
    const folder = folderWith({
      "tiny.yaml": `${tiny.replace("3 s", "60 s")}workload: [{ key: "load:{node}", from: all, size: 9 B }]\n${fields}`,
    });
    expect(await gossipsim(folder, ["validate", "tiny.yaml"])).toMatchObject({ code: 0, err: "" });
  }
});

test("GitHub Actions: the workflow uses the packaged action with valid inputs", () => {
  const { jobs } = parse(blocks("GitHub Actions", "yaml")[0]!);
  const { files } = JSON.parse(read(repository, "package.json")) as { files: string[] };
  const { inputs } = parse(read(repository, "action.yml")) as { inputs: Record<string, { default: string }> };
  const step = jobs.gossip.steps.find(({ uses }) => uses === "./node_modules/gossipsim")!;
  expect(files).toContain("action.yml");
  expect(Object.keys(inputs)).toEqual(expect.arrayContaining(Object.keys(step.with!)));
  const section = page.slice(page.indexOf("### GitHub Actions"), page.indexOf("### GitLab CI"));
  expect([...section.matchAll(/^\| `([\w-]+)` \|/gm)].map(([, name]) => name)).toEqual(Object.keys(inputs));
});

test("GitLab CI", async () => {
  const folder = await regressed();
  const { gossip } = parse(blocks("GitLab CI", "yaml")[0]!);
  expect(bash(folder, gossip.script.join("\n")).code).toBe(1);
  const report = read(folder, gossip.artifacts.reports.junit);
  expect(XMLValidator.validate(report)).toBe(true);
  expect(report).toContain('<testsuite name="tiny" file="scenarios/tiny.yaml"');
});

test("plain shell", async () => {
  const folder = await regressed();
  expect(bash(folder, blocks("Anywhere else", "sh")[0]!).code).toBe(1);
  const [{ name, headline }] = JSON.parse(read(folder, "out/gossip.json")).scenarios;
  expect(`${name}: ${headline}`).toMatch(/^tiny: different: .* \+.*, .* -/);
  expect(schemaErrors(read(folder, "out/gossip.json"))).toEqual([]);
  expect(readdirSync(join(folder, "out")).sort()).toEqual(["gossip.json", "gossip.xml"]);
});

test("every command mentioned in a sentence exists", async () => {
  const named = [...page.matchAll(/`npx gossipsim ([^`]*)`/g)].map(([, words]) => words!.split(" "));
  expect(named.length).toBeGreaterThan(1);
  for (const words of named) {
    const folder = project(tiny);
    put(folder, { "nightly/large.yaml": tiny });
    await gossipsim(folder, ["check", "nightly", "--update"]);
    expect(await gossipsim(folder, words)).toMatchObject({ code: 0 });
  }
});
