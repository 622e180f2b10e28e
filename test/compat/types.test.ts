import { execFileSync, spawnSync } from "node:child_process";
import { cpSync, existsSync, mkdirSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { packageVersion } from "../../src/report/package-folder.ts";
import { metricByName } from "../../src/scenario/metrics/catalog.ts";
import { folderWith, repository } from "../cli/support.ts";
import { releases, samples } from "./samples.ts";
import { type TypeGraph, typeBreaks, typeGraph } from "./type-graph.ts";

function projectOf(files: string[], sources: Record<string, string> = {}): string {
  const compilerOptions = { strict: true, module: "nodenext", lib: ["es2023"], types: [], skipLibCheck: true };
  const config = JSON.stringify({ compilerOptions, files });
  return folderWith({ ...sources, "package.json": '{ "type": "module" }', "tsconfig.json": config });
}

const tsc = join(repository, "node_modules/typescript/bin/tsc");

/** Adds fresh declarations to a project, since those leave out what is private or `@internal`. */
function withDeclarations(folder: string, to = "."): string {
  symlinkSync(join(repository, "node_modules"), join(folder, "node_modules"), "junction");
  const command = [tsc, "-p", "tsconfig.types.json", "--noCheck", "--outDir", join(folder, to)];
  execFileSync(process.execPath, command, { cwd: repository });
  return folder;
}

function publicTypes(): TypeGraph {
  const entries = { "": "index.d.ts", "gossip: ": "node/index.d.ts" };
  return typeGraph(withDeclarations(projectOf(Object.values(entries))), entries);
}

/** The two exceptions of docs/compatibility.md: new metrics, and the version of a format. */
function isOpenEnded(text: string): boolean {
  const added = /\.name gained '(.*)'$/.exec(text)?.[1] ?? "";
  return (
    metricByName.has(added) ||
    /\.name gained .gauge\./.test(text) ||
    /\.format (?:lost|gained) 'gossipsim-[a-z]+\/\d+'$/.test(text)
  );
}

test("released types keep their fields, and the unions that programs receive stay as they are", {
  tags: "slow",
}, () => {
  const present = publicTypes();
  const fileOf = (release: string) => join(samples, release, "types.jsonl");
  const released = releases.filter((release) => release !== packageVersion() && existsSync(fileOf(release)));
  if (process.env.UPDATE_SURFACE === "1") {
    mkdirSync(join(samples, packageVersion()), { recursive: true });
    writeFileSync(fileOf(packageVersion()), present.map((node) => `${JSON.stringify(node)}\n`).join(""));
  }
  expect(released).toEqual(expect.arrayContaining(["ad41d2d9", "53107137", "e7d10cdc"]));
  for (const release of released) {
    const graph = readFileSync(fileOf(release), "utf8")
      .trim()
      .split("\n")
      .map((line) => JSON.parse(line));
    expect(
      typeBreaks(graph, present, ["type Protocol", "type Program", "type Policy", "type GossipPolicy"]).filter(
        (text) => !isOpenEnded(text),
      ),
      release,
    ).toEqual([]);
  }
});

// Each program compiles with the release that names its folder. A change that needs an edit there breaks users.
test("the programs of all releases compile", { tags: "slow" }, () => {
  const folder = withDeclarations(folderWith(), "dist/types");
  cpSync(join(repository, "package.json"), join(folder, "package.json"));
  cpSync(join(repository, "test/compat/programs"), join(folder, "programs"), { recursive: true });
  const { status, stdout } = spawnSync(process.execPath, [tsc, "-p", join(folder, "programs")], { encoding: "utf8" });
  expect({ status, stdout }).toEqual({ status: 0, stdout: "" });
});

// Inferred types take the spelling of today's compiler, which users' compilers may not know.
test("the declarations that programs load use no built-in type newer than TypeScript 5.4", { tags: "slow" }, () => {
  const cwd = withDeclarations(projectOf(["index.d.ts", "node/index.d.ts"]));
  const listed = execFileSync(process.execPath, [tsc, "--listFilesOnly"], { cwd, encoding: "utf8" });
  const own = listed.split("\n").filter((file) => file.endsWith(".d.ts") && !file.includes("node_modules"));
  const newer = /<(?:Shared)?ArrayBuffer(?:Like)?>|\b(?:Map|Set|Array|String)Iterator<|IteratorObject</;
  expect(own.length).toBeGreaterThan(2);
  expect(own.filter((file) => newer.test(readFileSync(file, "utf8")))).toEqual([]);
});

test("a union may grow only where programs pass it in, and may shrink nowhere", { tags: "slow" }, () => {
  const graphWith = (union: string) => {
    const source = `
      export function compare(mode: ${union} | 1): Promise<{ verdict: ${union} | 2 }[]>;
      export function on(listener: (event: { kind: ${union} } | { kind: 3 }) => ${union} | 4): void;
      export interface Plugin { start(state: ${union} | 5): ${union} | 6 }`;
    return typeGraph(projectOf(["a.d.ts"], { "a.d.ts": source }), { "": "a.d.ts" });
  };
  const [narrow, wide] = [graphWith('"same"'), graphWith('"same" | "better"')];
  expect(typeBreaks(narrow, wide, ["type Plugin"]).sort()).toEqual([
    "compare()<0><0>.verdict gained 'better'",
    "on(argument 1)(argument 1).kind gained 'better'",
    "type Plugin.start(argument 1) gained 'better'",
  ]);
  expect(typeBreaks(wide, narrow)).toEqual(Array(6).fill(expect.stringContaining("lost 'better'")));
});
