import { cpSync, existsSync, readdirSync, readFileSync, statSync, symlinkSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { expect, test } from "vitest";
import { sourcesDigest } from "../../scripts/sources.mjs";
import { folderWith, repository, tiny } from "../cli/support.ts";
import { filesUnder, run } from "./support.ts";

const bundle = join(repository, "dist/bundle");
const chunks = readdirSync(bundle).filter((name) => name.endsWith(`.${sourcesDigest()}.cjs`));

/** A copy of the command with an empty code cache, whose entries then show what all threads have loaded. */
function installation() {
  const folder = folderWith({
    "tiny.yaml": tiny,
    "wrong.yaml": "version: 2\ncluster: { nodez: 10 }\n",
    "count.cjs": `let schemas = 0;
      globalThis.__zod_globalConfig = { postProcessor: () => schemas++ };
      process.on("exit", () => schemas > 0 && require("node:fs").writeFileSync("schemas", String(schemas)));`,
  });
  for (const name of ["gossipsim.js", ...chunks]) cpSync(join(bundle, name), join(folder, "dist/bundle", name));
  cpSync(join(repository, "package.json"), join(folder, "package.json"));
  symlinkSync(join(repository, "node_modules"), join(folder, "node_modules"), "junction");
  const cache = join(folder, "dist/code-cache");
  const entries = () => filesUnder(cache).map((file) => join(cache, file));
  const gossipsim = (line: string, variables = {}) =>
    run(folder, "node", ["--require=./count.cjs", "dist/bundle/gossipsim.js", ...line.split(" ")], {
      GOSSIPSIM_CACHE: "off",
      NODE_DISABLE_COMPILE_CACHE: "",
      ...variables,
    });
  return { folder, cache, entries, gossipsim };
}

/** For each large part of the program, a text that only its code contains. */
const parts = {
  scenarios: "function parseFields(",
  pool: 'require("piscina")',
  engine: "function* resumableSeed(",
  charts: "function loadRenderer(",
  page: "function renderPage(",
  exports: "function simulateWriting(",
  gRPC: 'require("node:http2")',
};

const partsIn = (files: readonly string[]) => {
  const texts = files.map((file) => readFileSync(join(bundle, basename(file)), "utf8"));
  return Object.entries(parts).flatMap(([name, mark]) => texts.filter((text) => text.includes(mark)).map(() => name));
};

test("each part can be recognized in the bundle", () => {
  expect([...new Set(partsIn(chunks))]).toEqual(Object.keys(parts));
});

test.each([
  ["--help", 0, []],
  ["run wrong.yaml", 2, ["scenarios"]],
  ["run tiny.yaml --json", 0, ["scenarios", "pool", "engine"]],
])("%s loads only what it needs", async (line, code, needed) => {
  const { entries, gossipsim } = installation();
  expect(await gossipsim(line)).toMatchObject({ code });
  expect(partsIn(entries())).toEqual(needed);
});

test("a valid scenario leaves much of the schema unbuilt", async () => {
  const { folder, gossipsim } = installation();
  const built = async (line: string) => {
    await gossipsim(line);
    return Number(readFileSync(join(folder, "schemas"), "utf8"));
  };
  // An unknown key is looked for everywhere.
  expect(await built("run tiny.yaml --json")).toBeLessThan(0.8 * (await built("run tiny.yaml --set qqqqq=1")));
});

test("the output is the same without a code cache, and with a contended, warm or damaged one", async () => {
  const { cache, entries, gossipsim } = installation();
  const line = "run tiny.yaml --json --quiet";
  const expected = await gossipsim(line, { NODE_DISABLE_COMPILE_CACHE: "1" });
  expect(expected).toMatchObject({ code: 0, err: "" });
  expect(existsSync(cache)).toBe(false);

  expect(await Promise.all([gossipsim(line), gossipsim(line)])).toEqual([expected, expected]);

  // Bytecode that V8 rejects would be written again.
  const times = () => entries().map((file) => statSync(file).mtimeMs);
  const written = times();
  expect(written).not.toEqual([]);
  expect(await gossipsim(line)).toEqual(expected);
  expect(times()).toEqual(written);

  for (const file of entries()) writeFileSync(file, readFileSync(file).fill(0xff, 200));
  expect(await gossipsim(line)).toEqual(expected);
});

test("no files of the bundle require each other, which would leave their exports undefined", () => {
  const checked = new Set<string>();
  const visit = (name: string, path: readonly string[]) => {
    expect(path).not.toContain(name);
    if (checked.has(name)) return;
    const imports = readFileSync(join(bundle, name), "utf8").matchAll(/^(?:\w+ \S+ = )?require\("\.\/(.+)"\);$/gm);
    for (const [, imported] of imports) visit(imported!, [...path, name]);
    checked.add(name);
  };
  for (const name of chunks) visit(name, []);
});

test("a thread's entry loads none of the command's files, which it would compile without the cache", () => {
  const entry = readFileSync(join(bundle, `cached-worker.${sourcesDigest()}.cjs`), "utf8");
  expect(entry).toContain("simulation-worker");
  expect(entry).not.toContain('require("./');
});
