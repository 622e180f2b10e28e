import { mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test, vi } from "vitest";
import { CodeCache } from "../../../src/runner/threads/code-cache.ts";
import { folderWith } from "../../cli/support.ts";

function project() {
  const folder = folderWith({
    "main.cjs": 'exports.answer = () => require("./part.cjs").part() + require("node:path").basename(__filename);',
    "part.cjs": 'exports.part = () => "old ";',
  });
  const entries = join(folder, "cache");
  const run = (use = "run") => {
    const cache = new CodeCache(entries);
    const answer = (cache.load(join(folder, "main.cjs")) as { answer(): string }).answer();
    cache.save(use);
    return answer;
  };
  return { folder, entries, entry: join(entries, "part.cjs"), run };
}

test("an entry is written once for each kind of work", () => {
  const { entry, run } = project();
  run("first");
  const rewrites = (use: string) => {
    const { ino } = statSync(entry);
    expect(run(use)).toBe("old main.cjs");
    return statSync(entry).ino !== ino;
  };
  expect(["first", "second", "first", "second"].map(rewrites)).toEqual([false, true, false, false]);
});

test.runIf(process.geteuid)("nothing is written into another user's package", () => {
  const { folder, run } = project();
  const user = vi.spyOn(process, "geteuid").mockReturnValue(statSync(folder).uid + 1);
  expect(run()).toBe("old main.cjs");
  user.mockRestore();
  expect(readdirSync(folder).sort()).toEqual(["main.cjs", "part.cjs"]);
});

test("a changed source of the same length does not get the old bytecode", () => {
  const { folder, run } = project();
  run();
  writeFileSync(join(folder, "part.cjs"), 'exports.part = () => "new ";');
  expect(run()).toBe("new main.cjs");
});

test("a truncated or altered entry is replaced", { tags: "slow" }, () => {
  const { entry, run } = project();
  run();
  const whole = readFileSync(entry);
  for (let at = 0; at < whole.length; at += 7) {
    for (const damaged of [whole.subarray(0, at), whole.with(at, whole[at]! ^ 1)]) {
      writeFileSync(entry, damaged);
      expect(run()).toBe("old main.cjs");
      expect(readFileSync(entry).equals(damaged)).toBe(false);
    }
  }
});

test("code runs where the folder cannot be created", () => {
  const { entries, run } = project();
  writeFileSync(entries, "");
  expect(run()).toBe("old main.cjs");
});

test("a failed write leaves no temporary file", () => {
  const { entries, entry, run } = project();
  mkdirSync(entry, { recursive: true });
  expect(run()).toBe("old main.cjs");
  expect(readdirSync(entries).sort()).toEqual(["main.cjs", "part.cjs"]);
});

test("a file that failed to load fails again", () => {
  const folder = folderWith({ "broken.cjs": 'throw new Error("broken");' });
  const cache = new CodeCache(join(folder, "cache"));
  const load = () => cache.load(join(folder, "broken.cjs"));
  expect(load).toThrow("broken");
  expect(load).toThrow("broken");
});

test("the checksum covers the entry as well as the source", () => {
  const { entry, run } = project();
  run("first");
  writeFileSync(entry, readFileSync(entry, "latin1").replace("first", "other"), "latin1");
  run("second");
  expect(readFileSync(entry, "latin1")).toContain('["second"]\n');
});

test("a file runs once, even in a cycle of imports", () => {
  const folder = folderWith({ "a.cjs": 'exports.b = require("./b.cjs");', "b.cjs": 'exports.a = require("./a.cjs");' });
  const a = new CodeCache(join(folder, "cache")).load(join(folder, "a.cjs"));
  expect(a.b.a).toBe(a);
});
