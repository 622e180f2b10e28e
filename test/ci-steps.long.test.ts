import { execSync, spawnSync } from "node:child_process";
import {
  appendFileSync,
  chmodSync,
  cpSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { folderWith, repository } from "./cli/support.ts";

const testFiles = {
  "test/fast.test.ts": "// See docs/guide.md.",
  "test/worlds.long.test.ts": "",
  "test/endless-loop.long.test.ts": "",
  "test/guide.test.ts": 'read("docs/guide.md");',
  "test/pages/indirect.test.ts": "",
};

/** The real scripts in a small repository, where each program only logs its arguments, and fails if they match $FAIL. */
function checkout() {
  const bin = folderWith({
    fake: `#!/bin/bash
      [ "$1" != --version ] || exit 0
      echo "\${0##*/} $*" >> "$LOG"
      [[ -z $EDIT || $* != *$EDIT* ]] || echo edit >> "\${EDITED:-source}"
      [[ -z $UNDO || $* != *$UNDO* ]] || : > source
      [[ -z $KILL || $* != *$KILL* ]] || kill -s "$SIGNAL" "$PPID"
      [[ -z $FAIL || $* != *$FAIL* ]] || { echo "a test of $FAIL" >> "$FAILED_TESTS"; exit 1; }`,
  });
  chmodSync(join(bin, "fake"), 0o755);
  for (const name of ["npm", "npx", "node", "valkey-server"]) symlinkSync("fake", join(bin, name));
  const cwd = folderWith({ source: "" });
  cpSync(join(repository, ".ci"), join(cwd, ".ci"), { recursive: true });
  writeFileSync(join(cwd, ".ci/release-times.txt"), "tune 7 s  - - elsewhere\n");
  appendFileSync(join(cwd, ".ci/steps.sh"), "install_tools() { :; }\n");
  for (const name of ["node-versions", "other-runtimes"]) cpSync(join(bin, "fake"), join(cwd, `test/${name}.sh`));
  for (const folder of ["scenarios", "docs", "src/report", "test/pages", "scripts/mutants"])
    mkdirSync(join(cwd, folder), { recursive: true });
  for (const [file, text] of Object.entries(testFiles)) writeFileSync(join(cwd, file), text);
  writeFileSync(join(cwd, "test/pages/support.ts"), 'read("README.md");');
  for (const name of readdirSync("scripts/mutants").filter((file) => file.endsWith(".config.ts")))
    cpSync(`scripts/mutants/${name}`, join(cwd, "scripts/mutants", name));
  for (const name of "abc") writeFileSync(join(cwd, `scenarios/${name}.yaml`), `name: ${name}\n`);
  const env = { PATH: `${bin}:${process.env.PATH}`, LOG: join(bin, "log") };
  execSync("git init -q && git add . && git -c user.name=a -c user.email=a@example.com commit -qm a", { cwd, env });
  return (command: string) => {
    writeFileSync(env.LOG, "");
    const { status, stdout } = spawnSync("bash", ["-c", command], { cwd, env, encoding: "utf8" });
    return { status, stdout, ran: readFileSync(env.LOG, "utf8").split("\n").filter(Boolean) };
  };
}

const build = "npm run build";
const list = "bash .ci/release --list";
const dueIn = ({ stdout }: { stdout: string }) => stdout.match(/(?<=^to do +)\S+/gm) ?? [];

test("the release check repeats only what has not passed for this tree", () => {
  const run = checkout();
  const first = run("FAIL=gate-edits bash .ci/release");
  expect(first.status).toBe(1);
  expect(dueIn(run(list))).toEqual(["gate-edits"]);
  expect(run("bash .ci/release")).toMatchObject({ status: 0, ran: [build, "node bench/gate-edits.mjs"] });
  expect(run("bash .ci/release")).toMatchObject({ status: 0, ran: [build] });
  expect(run("touch untracked; bash .ci/release --list").stdout).not.toMatch(/^ok/m);
  expect(run("rm untracked; bash .ci/release --fresh").ran).toHaveLength(first.ran.length);
});

test("an edit makes only the steps that depend on it due", () => {
  const run = checkout();
  const all = dueIn(run(list));
  const parts = run("bash .ci/release").ran.filter((line) => /vitest run(?!.*queue)/.test(line));
  const filesOf = (line: string) => line.split(" ").slice(3).sort();
  expect(parts.flatMap(filesOf).sort()).toEqual(Object.keys(testFiles).sort());
  expect(filesOf(parts[0])).toEqual(["test/guide.test.ts", "test/pages/indirect.test.ts"]);

  const dueAfter = (edit: string) => dueIn(run(`${edit}; ${list}; git checkout -q .; git ls-files -o | xargs rm -f`));
  const [manual, part, mutants] = [
    "tests-manual",
    expect.stringMatching(/^tests-\d/),
    ["mutants-core", "mutants-other"],
  ];
  expect(dueAfter("touch CHANGELOG.md")).toEqual([manual]);
  expect(dueAfter("touch docs/guide.md")).toEqual([manual, "docs"]);
  expect(dueAfter("touch scripts/mutants/survivors.yaml")).toEqual([manual, ...mutants]);
  expect(dueAfter("echo >> test/fast.test.ts")).toEqual([manual, part, ...mutants]);
  expect(dueAfter("echo >> test/endless-loop.long.test.ts")).toEqual([manual, part, ...mutants]);
  for (const name of ["distributions.long", "slow-links.long"])
    expect(dueAfter(`touch test/${name}.test.ts`), name).toEqual([manual, part, ...mutants]);
  // The mutants' configurations contain these words, but run none of these tests.
  for (const name of ["package/package.long", "compat/fast", "node.long", "loop.long"])
    expect(dueAfter(`mkdir -p test/package test/compat; touch test/${name}.test.ts`), name).toEqual([manual, part]);
  expect(dueAfter("chmod -x test/other-runtimes.sh")).toContain("other-runtimes");
  for (const edit of ["touch src/report/rule.ts", "mv source docs", "echo >> .ci/release", "export WORLDS=1"])
    expect(dueAfter(edit), edit).toEqual(all);
  expect(run("echo >> test/worlds.long.test.ts; bash .ci/release").ran).toEqual([
    build,
    parts[0],
    parts.find((line) => line.includes("worlds")),
  ]);
});

test.each([
  ["interrupted, although its command exits with 0", "KILL=allow-code SIGNAL=INT", "baselines"],
  ["killed in the background", "KILL=gate-edits SIGNAL=KILL", "gate-edits"],
  ["run on the build of an edit that was undone", "EDIT=build UNDO=allow-code", "baselines"],
])("a step has not passed if it was %s", (_, variables, step) => {
  const run = checkout();
  expect(run(`bash .ci/release ${step}`).status).toBe(0);
  expect(run(`${variables} bash .ci/release ${step}`).status).not.toBe(0);
  expect(dueIn(run(list))).toContain(step);
});

test("an edit during the check fails the earlier steps that depend on it, and no others", () => {
  const run = checkout();
  expect(run("EDIT=allow-code EDITED=CHANGELOG.md bash .ci/release").status).toBe(1);
  expect(dueIn(run(list))).toEqual(["tests-manual"]);
});

test("the times of passed steps are recorded with the machine", () => {
  const { stdout } = checkout()("FAIL=docs bash .ci/release baselines docs >&2; cat .ci/release-times.txt");
  expect(stdout).toMatch(/^(#.*\n)+tune +7 s +- +- +elsewhere\nbaselines +\d+ s {2}\w{12} \w{8} {2}\d+ cores, .*\n$/);
});

test("another clone repeats only what the committed record does not cover", () => {
  const run = checkout();
  const commit = "git -c user.name=a -c user.email=a@example.com commit -qam b";
  const dueInClone = (edit = ":") =>
    dueIn(run(`${commit}; git clone -q . .git/clone; cd .git/clone; ${edit}; ${list}; rm -rf "$PWD"`));
  run("bash .ci/release baselines");
  run("FAIL=gate-edits bash .ci/release");
  expect(dueInClone()).toEqual(["gate-edits"]);
  expect(dueInClone("touch CHANGELOG.md")).toEqual(["tests-manual", "gate-edits"]);
  run("FAIL=allow-code bash .ci/release baselines gate-edits");
  expect(dueInClone()).toEqual(["baselines"]);
  expect(dueInClone("export WORLDS=1")).toContain("tune");
});

test("a named step always runs, and its last result counts", () => {
  const run = checkout();
  const passed = () => run("bash .ci/release --list").stdout.match(/(?<=^ok .* s +)\S+/gm);
  expect(run("bash .ci/release baselines")).toMatchObject({
    status: 0,
    ran: [build, "npx gossipsim check --allow-code"],
  });
  expect(passed()).toEqual(["baselines"]);
  expect(run("FAIL=allow-code bash .ci/release baselines mutants").status).toBe(1);
  expect(passed()).toEqual(["mutants-core", "mutants-other"]);
  expect(run("bash .ci/release base")).toMatchObject({ status: 2, ran: [] });
  expect(run("FAIL=build bash .ci/release")).toMatchObject({ status: 1, ran: [build] });
  expect(run("EDIT=allow-code bash .ci/release baselines").status).toBe(1);
  expect(passed()).toBeNull();
});

test("the shards of CI together do everything once, and CI remembers nothing", () => {
  const run = checkout();
  const [whole, ...halves] = ["", "1/2", "2/2"].map((shard) => run(`bash .ci/run ${shard}`).ran);
  const dealt = (ran: string[]) =>
    ran
      .filter((line) => !/npm ci|gossipsim compare|--shard/.test(line))
      .flatMap((line) => line.match(/scenarios\/\w\.yaml/g) ?? line)
      .sort();
  expect(dealt(halves.flat())).toEqual(dealt(whole));
  const tests = (ran: string[], shard: string) => ran.filter((line) => line.endsWith(`--shard=${shard}`)).length;
  expect([tests(whole, "1/1"), tests(halves[0], "1/2"), tests(halves[1], "2/2")]).toEqual([3, 3, 3]);
  const failed = run("FAIL=lint bash .ci/run");
  expect(failed).toMatchObject({ status: 1, ran: { length: whole.length } });
  expect(failed.stdout).toMatch(/== failed tests\na test of lint\nFAILED \(\d+ s\)\n$/);
  expect(run("bash .ci/run 3/2")).toMatchObject({ status: 2, ran: [] });
});
