import { expect, test } from "vitest";
import { sampleLines } from "../scripts/mutants/sample.mjs";

const code = (length: number) => Array.from({ length }, (_, index) => `call(${index});`).join("\n");
const sources = new Map([
  ["src/large/old.ts", code(200)],
  ["src/large/inner/new.ts", code(2)],
  ["src/small/old.ts", `// A comment.\n\n${code(1)}`],
]);

test.for(["1", "2", "3"])("seed %s samples every room, and changed files first", (seed) => {
  const sample = (count: number) => sampleLines(sources, { count, seed, changed: new Set(["src/large/inner/new.ts"]) });
  const changed = expect.stringContaining("new.ts");
  expect(sample(4)).toEqual([changed, "src/small/old.ts:3-3", changed, expect.stringContaining("large/old.ts")]);
  expect(new Set(sample(999)).size).toBe(203);
});

const inert = ["const limit = 2 * 3;", "  get(at: Map<A, B>): void {", '  say("a + b"); // c - d', "  assert(a > 0);"];

test.for(["return a + b;", "if (done) stop();", "peer?.close();"])("a room begins with a line like %s", (line) => {
  const source = new Map([["src/room/file.ts", [...inert, `  ${line}`].join("\n")]]);
  for (const seed of "0123456789")
    expect(sampleLines(source, { count: 1, seed, changed: new Set() })).toEqual(["src/room/file.ts:5-5"]);
});
