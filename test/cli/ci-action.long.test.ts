import { mkdirSync, readdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { XMLValidator } from "fast-xml-parser";
import { describe, expect, test } from "vitest";
import { parse, parseAllDocuments } from "yaml";
import { bash, project, regressed } from "./ci-project.ts";
import { gossipsim, read, repository, tiny } from "./support.ts";

async function withModule(): Promise<string> {
  const folder = project(`${tiny}workload: [{ module: ../app.mjs }]\n`);
  writeFileSync(join(folder, "app.mjs"), 'export default (node) => void node.addInfo("hello:" + node.id, 1);');
  await gossipsim(folder, ["check", "--update", "--allow-code"]);
  return folder;
}

/** One seed cannot tell its larger values from noise. */
async function undecided(): Promise<string> {
  const sized = (size: string) =>
    `${tiny}seeds: 1\nbaseline: { threshold: 5 % }\nworkload: [{ key: k, from: 1, at: 0 s, size: ${size} }]\n`;
  const folder = project(sized("1000 B"));
  await gossipsim(folder, ["check", "--update"]);
  writeFileSync(join(folder, "scenarios/tiny.yaml"), sized("1300 B"));
  return folder;
}

const coverage = "Coverage: 91 %";

/** Makes the project's `gh` keep comments in a file, with one of another workflow. Returns a function that reads them. */
function pullRequestIn(folder: string): () => string[] {
  writeFileSync(join(folder, "comments.json"), JSON.stringify([{ id: 1, user: { type: "Bot" }, body: coverage }]));
  writeFileSync(
    join(folder, "node_modules/.bin/gh"),
    `#!/bin/bash
set -eu
case "$*" in
  "api --paginate repos/owner/project/issues/7/comments --jq "*) exec jq -r "$5" comments.json ;;
  "api --silent -X PATCH repos/owner/project/issues/comments/"*) change=".[\${5##*/} - 1].body = \\$body" ;;
  "api --silent repos/owner/project/issues/7/comments -F "*) change='. + [{ id: (length + 1), user: { type: "Bot" }, $body }]' ;;
esac
field="\${!#}"
jq --rawfile body "\${field#body=@}" "$change" comments.json > changed.json
mv changed.json comments.json
`,
  );
  return () => JSON.parse(read(folder, "comments.json")).map(({ body }: { body: string }) => body);
}

describe("the GitHub Action", () => {
  const action = parse(read(repository, "action.yml"));

  /** Runs the steps as GitHub does, for a pull request from the repository itself. Gives the exit code and what would be uploaded. */
  function runAction(
    folder: string,
    given: Readonly<Record<string, string>> = {},
    [index, total] = [0, 1],
    job = "gossip",
  ) {
    const inputs = {
      ...Object.fromEntries(Object.entries(action.inputs).map(([name, input]) => [name, input.default])),
      ...given,
    };
    const contexts: Record<string, string> = {
      ...Object.fromEntries(Object.entries(inputs).map(([name, value]) => [`inputs.${name}`, value])),
      "github.token": "secret",
      "github.workflow": "ci",
      "github.job": job,
      "github.event.pull_request.number": "7",
      "github.event.pull_request.head.repo.full_name": "owner/project",
      "github.repository": "owner/project",
      "strategy.job-index": String(index),
      "strategy.job-total": String(total),
      "runner.temp": join(folder, "temp"),
    };
    const filledIn = (text: string) =>
      text.replaceAll(/\$\{\{ ([\w.-]+) \}\}/g, (_, name: string) => {
        expect(contexts, `no context ${name}`).toHaveProperty([name]);
        return contexts[name]!;
      });
    const isTrue = (condition: string) =>
      condition.split(" && ").every((part) => {
        const [left, right] = part.split(" == ").map((side) => contexts[side] ?? side.replaceAll("'", ""));
        return ["!cancelled()", "always()"].includes(part) || left === right;
      });
    mkdirSync(join(folder, "temp"), { recursive: true });
    let code = 0;
    let out = "";
    const uploaded: string[] = [];
    const cachePaths: string[] = [];
    const artifacts: string[] = [];
    for (const { run, uses, env = {}, ...step } of action.runs.steps) {
      const condition = /^\$\{\{ (.*) \}\}$/.exec(step.if ?? "")?.[1];
      if (condition === undefined ? code !== 0 : !isTrue(condition)) continue;
      if (uses?.startsWith("actions/upload-artifact@")) {
        uploaded.push(filledIn(step.with!.path!));
        artifacts.push(filledIn(step.with!.name!));
      }
      if (uses?.startsWith("actions/cache/")) cachePaths.push(filledIn(step.with!.path!));
      if (run === undefined) continue;
      writeFileSync(join(folder, "outputs"), "");
      const outcome = bash(folder, run, {
        ...Object.fromEntries(Object.entries(env).map(([name, value]) => [name, filledIn(value)])),
        GITHUB_ACTION_PATH: repository,
        GITHUB_WORKSPACE: folder,
        GITHUB_JOB: job,
        GITHUB_REPOSITORY: "owner/project",
        GITHUB_OUTPUT: join(folder, "outputs"),
        GITHUB_STEP_SUMMARY: join(folder, "step-summary.md"),
        RUNNER_TEMP: join(folder, "temp"),
      });
      for (const [, name, value] of read(folder, "outputs").matchAll(/^(\w+)=(.*)$/gm))
        contexts[`steps.${step.id}.outputs.${name}`] = value!;
      code ||= outcome.code!;
      out += outcome.out;
    }
    return { code, out, uploaded, artifacts, cachePaths };
  }

  test("fails on a regression, with an annotation, a step summary, a report and a comment", async () => {
    const folder = await regressed();
    const comments = pullRequestIn(folder);
    const { code, out, uploaded } = runAction(folder, { comment: "true" });
    expect(code).toBe(1);
    expect(out).toContain("::error file=scenarios/tiny.yaml,title=gossipsim%3A tiny changed::");
    expect(read(folder, "step-summary.md")).toContain("gossipsim check failed: 1 changed");
    expect(uploaded).toEqual([join(folder, "temp/gossipsim")]);
    expect(JSON.parse(read(folder, "temp/gossipsim/check.json"))).toMatchObject({ scenarios: [{ name: "tiny" }] });
    expect(XMLValidator.validate(read(folder, "temp/gossipsim/check.xml"))).toBe(true);
    expect(comments()).toEqual([coverage, expect.stringContaining(read(folder, "temp/gossipsim/check.md"))]);
  });

  test("keeps the folder that finished runs go to, also when the check fails", async () => {
    const folder = await regressed();
    const { code, cachePaths } = runAction(folder);
    expect(code).toBe(1);
    expect(cachePaths).toEqual([cachePaths[0], cachePaths[0]]);
    expect(readdirSync(cachePaths[0]!)).not.toEqual([]);
  });

  test("writes a comment only if asked to, and then also if the check ends without a report", async () => {
    const [changed, unrecorded] = [await regressed(), project(tiny)];
    const comments = [changed, unrecorded].map(pullRequestIn);
    expect([runAction(changed).code, runAction(unrecorded, { comment: "true" }).code]).toEqual([1, 2]);
    expect(comments.map((read) => read())).toEqual([
      [coverage],
      [coverage, expect.stringContaining("without a result")],
    ]);
  });

  test.each([
    ["two jobs", [[0, 1], "a"], [[0, 1], "b"]],
    ["two jobs of a matrix", [[0, 2], "a"], [[1, 2], "a"]],
  ] as const)("edits only its own comment, with %s", async (_, first, second) => {
    const folder = await regressed();
    const comments = pullRequestIn(folder);
    const given = { comment: "true", artifact: "same" };
    const failed = expect.stringContaining("check failed");
    const passed = expect.stringContaining("check: 1 ok");
    runAction(folder, given, ...first);
    writeFileSync(join(folder, "scenarios/tiny.yaml"), tiny);
    runAction(folder, given, ...second);
    expect(comments()).toEqual([coverage, failed, passed]);
    runAction(folder, given, ...first);
    expect(comments()).toEqual([coverage, passed, passed]);
  });

  test("gives each job of a matrix an artifact of its own", () => {
    const folder = project();
    const names = [
      runAction(folder),
      runAction(folder, {}, [0, 2]),
      runAction(folder, {}, [1, 2]),
      runAction(folder, { artifact: "mine" }, [1, 2]),
    ].flatMap(({ artifacts }) => artifacts);
    expect(names).toEqual(["gossipsim", "gossipsim-gossip-0", "gossipsim-gossip-1", "mine"]);
  });

  test("and the workflows that we offer use only actions that run on Node.js 24", () => {
    const firstOnNode24 = { cache: 5, checkout: 5, "setup-node": 5, "upload-artifact": 6, "download-artifact": 7 };
    const text = ["action.yml", "docs/ci.md", "templates/sweep/github.yml"]
      .map((file) => read(repository, file))
      .join();
    const used = [...text.matchAll(/uses: actions\/([\w-]+)(?:\/\w+)?@v(\d+)/g)];
    expect(new Set(used.map(([, name]) => name))).toEqual(new Set(Object.keys(firstOnNode24)));
    for (const [, name, major] of used)
      expect(Number(major), name).toBeGreaterThanOrEqual(firstOnNode24[name as keyof typeof firstOnNode24]);
  });

  test("runs a module only with allow-code", async () => {
    const folder = await withModule();
    expect([runAction(folder).code, runAction(folder, { "allow-code": "true" }).code]).toEqual([2, 0]);
  });

  test("fails an undecided scenario only with strict", async () => {
    const folder = await undecided();
    expect([runAction(folder).code, runAction(folder, { strict: "true" }).code]).toEqual([0, 1]);
  });

  test("checks only the given scenarios", async () => {
    const folder = await regressed();
    expect(runAction(folder, { scenarios: "scenarios/missing.yaml" })).toMatchObject({ code: 2 });
    expect(runAction(folder, { scenarios: "scenarios/tiny.yaml" })).toMatchObject({ code: 1 });
  });
});

test("the GitLab component", async () => {
  const [head, jobs] = parseAllDocuments(read(repository, "templates/check/template.yml")).map((document) =>
    document.toJS(),
  );
  const filledIn = (text: string) =>
    text.replaceAll(/\$\[\[ inputs\.([\w-]+) \]\]/g, (_, name: string) => head.spec.inputs[name].default);
  const folder = await regressed();
  expect(bash(folder, filledIn(jobs.gossipsim.script.join("\n"))).code).toBe(1);
  expect(read(folder, "node_modules/called")).toBe("npm ci --cache .npm --prefer-offline\n");
  expect(read(folder, jobs.gossipsim.artifacts.reports.junit)).toContain(
    '<testsuite name="tiny" file="scenarios/tiny.yaml"',
  );
  expect(readdirSync(join(folder, jobs.gossipsim.cache.paths.at(-1)))).not.toEqual([]);
  const noisy = await undecided();
  expect(bash(noisy, filledIn(jobs.gossipsim.script.join("\n"))).code).toBe(0);
  head.spec.inputs.strict.default = true;
  expect(bash(noisy, filledIn(jobs.gossipsim.script.join("\n"))).code).toBe(1);
  head.spec.inputs.strict.default = false;
  const withCode = await withModule();
  expect(bash(withCode, filledIn(jobs.gossipsim.script.join("\n"))).code).toBe(2);
  head.spec.inputs["allow-code"].default = true;
  expect(bash(withCode, filledIn(jobs.gossipsim.script.join("\n"))).code).toBe(0);
});
