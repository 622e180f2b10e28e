import { randomBytes } from "node:crypto";
import { copyFileSync, readdirSync, readFileSync, statSync, utimesSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { EntryStore } from "../../../src/runner/cache/entry-store.ts";
import { cacheFolder } from "../../../src/runner/cache/run-cache.ts";
import { folderWith } from "../../cli/support.ts";

const key = (number: number) => `${number}`.padStart(64, "0");

test("the least recently used entries make room, and other files stay", () => {
  const folder = folderWith({ "mine.run": "" });
  utimesSync(join(folder, "mine.run"), 0, 0);
  const stores = [new EntryStore(folder, 500_000), new EntryStore(folder, 500_000)];
  for (let number = 1; number <= 30; number++) {
    const store = stores[number % 2]!;
    expect(store.write(key(number), randomBytes(50_000))).toBeNull();
    utimesSync(join(folder, `${key(number)}.run`), number, number);
    expect(store.read(key(1))).not.toBeNull();
    expect(readdirSync(folder).reduce((sum, name) => sum + statSync(join(folder, name)).size, 0)).toBeLessThan(500_000);
  }
  expect([2, 20, 25, 30].map((number) => stores[0]!.read(key(number)) !== null)).toEqual([false, false, true, true]);
  expect(readdirSync(folder)).toContain("mine.run");
});

test("no flipped byte and no misplaced file gives another value", () => {
  const folder = folderWith();
  const store = new EntryStore(folder);
  const value = { bytes: 12_345, ratio: Number.POSITIVE_INFINITY };
  store.write(key(1), value);
  const file = join(folder, `${key(1)}.run`);
  copyFileSync(file, join(folder, `${key(2)}.run`));
  expect([store.read(key(1)), store.read(key(2))]).toEqual([value, null]);
  const bytes = readFileSync(file);
  for (const [at, byte] of bytes.entries()) {
    writeFileSync(file, bytes.with(at, byte ^ 4));
    expect([value, null]).toContainEqual(store.read(key(1)));
  }
});

test.each([
  [{ HOME: "/h" }, "linux", "/h/.cache/gossipsim"],
  [{ HOME: "/h", XDG_CACHE_HOME: "/x" }, "linux", "/x/gossipsim"],
  [{ HOME: "/h", XDG_CACHE_HOME: "relative", GOSSIPSIM_CACHE: "" }, "linux", "/h/.cache/gossipsim"],
  [{ HOME: "/h" }, "darwin", "/h/Library/Caches/gossipsim"],
  [{ LOCALAPPDATA: "/l" }, "win32", "/l/gossipsim/Cache"],
  [{ HOME: "/h", GOSSIPSIM_CACHE: "here" }, "linux", "/cwd/here"],
  [{ HOME: "/h", GOSSIPSIM_CACHE: "off" }, "linux", null],
  [{}, "linux", null],
])("with %j on %s, the cache is in %s", (env, platform, folder) => {
  expect(cacheFolder({ env, cwd: "/cwd" }, platform)).toBe(folder);
});
