import { execFileSync } from "node:child_process";
import { mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { loadScenario } from "../../../src/index.ts";
import { ModuleGraph } from "../../../src/runner/code/module-graph.ts";
import { installedPackages } from "../../../src/tools/programs/program-code.ts";
import { asynchronous, synchronous } from "./awkward-modules.ts";
import { observe } from "./observe.mjs";

const cases = { ...synchronous, ...asynchronous };
const names = Object.keys(cases);
const root = realpathSync(mkdtempSync(join(tmpdir(), "gossipsim-modules-")));
const pathIn = (name: string, file: string) => join(root, String(names.indexOf(name)), file);
let inNode: string[][];

beforeAll(() => {
  const scenario = "{ version: 2, duration: 6 s, nodes: 1, network: { latency: 1 ms }, protocol: { module: ./a.mjs } }";
  for (const [name, files] of Object.entries(cases))
    for (const [key, text] of Object.entries({ ...files, "s.yaml": scenario })) {
      const path = pathIn(name, /^\d$/.test(key) ? `${"abcde"[Number(key)]}.mjs` : key);
      mkdirSync(dirname(path), { recursive: true });
      writeFileSync(path, text as string);
    }
  // Node.js also reports an error of imported CommonJS as an unhandled rejection.
  const args = [
    "--no-warnings",
    "--unhandled-rejections=none",
    join(import.meta.dirname, "observe.mjs"),
    ...names.map((one) => pathIn(one, "a.mjs")),
  ];
  inNode = JSON.parse(execFileSync(process.execPath, args, { encoding: "utf8" }));
});

afterAll(() => rmSync(root, { recursive: true }));

const codeOf = (name: string) => loadScenario(pathIn(name, "s.yaml")).protocol.module;

test.each(Object.keys(synchronous))("a module does what it does in Node.js: %s", async (name) => {
  const graph = new ModuleGraph(codeOf(name), { substitutes: new Map() });
  expect(await observe(() => void graph.evaluate({}))).toEqual(inNode[names.indexOf(name)]);
});

test.each(names)("each process of a program does what it does in Node.js: %s", async (name) => {
  const graph = new ModuleGraph(codeOf(name), installedPackages);
  for (const _ of [1, 2])
    expect(await observe(() => graph.evaluateAsync({}, "a.mjs"))).toEqual(inNode[names.indexOf(name)]);
});

test("every case shows something, and few are errors", () => {
  expect(names.filter((_, index) => inNode[index].length === 0)).toEqual([]);
  expect(inNode.filter((seen) => seen.at(-1).startsWith("throws")).length).toBeLessThan(names.length / 3);
});
