import { execSync, spawnSync } from "node:child_process";
import { appendFileSync, chmodSync, cpSync, mkdirSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { folderWith, repository } from "./cli/support.ts";

/** The real scripts in a small repository, where each program only logs its arguments, and fails if they match $FAIL. */
function checkout() {
  const bin = folderWith({
    fake: `#!/bin/bash
      [ "$1" != --version ] || exit 0
      echo "\${0##*/} $*" >> "$LOG"
      [[ -z $EDIT || $* != *$EDIT* ]] || echo edit >> source
      [[ -z $FAIL || $* != *$FAIL* ]] || { echo "a test of $FAIL" >> "$FAILED_TESTS"; exit 1; }`,
  });
  chmodSync(join(bin, "fake"), 0o755);
  for (const name of ["npm", "npx", "node", "valkey-server"]) symlinkSync("fake", join(bin, name));
  const cwd = folderWith({ source: "" });
  cpSync(join(repository, ".ci"), join(cwd, ".ci"), { recursive: true });
  appendFileSync(join(cwd, ".ci/steps.sh"), "install_tools() { :; }\n");
  for (const name of ["node-versions", "other-runtimes"]) cpSync(join(bin, "fake"), join(cwd, `test/${name}.sh`));
  mkdirSync(join(cwd, "scenarios"));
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

test("the release check repeats only what has not passed for this tree", () => {
  const run = checkout();
  const first = run("FAIL=gate-edits bash .ci/release");
  expect(first.status).toBe(1);
  expect(run("bash .ci/release --list").stdout.match(/(?<=^to do +)\S+/gm)).toEqual(["gate-edits"]);
  expect(run("bash .ci/release")).toMatchObject({ status: 0, ran: [build, "node bench/gate-edits.mjs"] });
  expect(run("bash .ci/release")).toMatchObject({ status: 0, ran: [build] });
  expect(run("touch untracked; bash .ci/release --list").stdout).not.toMatch(/^ok/m);
  expect(run("rm untracked; bash .ci/release --fresh").ran).toHaveLength(first.ran.length);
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
