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
      [[ -z $KILL || $* != *$KILL* ]] || kill -s "$SIGNAL" "$PPID"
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

test("the release check goes on after a failure, and prints each step's outcome and time", () => {
  const run = checkout();
  const [passed, failed] = [run("bash .ci/release"), run("FAIL=gate-edits bash .ci/release")];
  expect([passed.status, failed.status]).toEqual([0, 1]);
  expect(failed.ran).toHaveLength(passed.ran.length);
  expect(passed.stdout.match(/^ok +\d+ s {2}\S+$/gm)).toHaveLength(passed.stdout.match(/^== \S+: /gm)!.length);
  expect(failed.stdout.match(/(?<=^FAILED +\d+ s +)\S+/gm)).toEqual(["gate-edits"]);
});

test.each([
  ["interrupted, although its command exits with 0", "KILL=allow-code SIGNAL=INT", "baselines"],
  ["killed in the background", "KILL=gate-edits SIGNAL=KILL", "gate-edits"],
])("a step has not passed if it was %s", (_, variables, step) => {
  const run = checkout();
  expect(run(`bash .ci/release ${step}`).status).toBe(0);
  expect(run(`${variables} bash .ci/release ${step}`).status).not.toBe(0);
});

test("a named step runs alone, after the build", () => {
  const run = checkout();
  expect(run("bash .ci/release baselines")).toMatchObject({
    status: 0,
    ran: [build, "npx gossipsim check --allow-code"],
  });
  expect(run("bash .ci/release base")).toMatchObject({ status: 2, ran: [] });
  expect(run("FAIL=build bash .ci/release")).toMatchObject({ status: 1, ran: [build] });
});

test("the shards of CI together do everything once", () => {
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
