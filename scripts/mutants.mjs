// Changes the code in small ways and checks that the tests notice: `npm run mutants -- --help`.
//
// StrykerJS makes the changes and runs the tests that cover each: first the fast ones of the parts, then whole clusters for what has survived. It mutates a
// sample of the lines, since all of them would take hours.

import { spawnSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, relative, resolve } from "node:path";
import { parseArgs } from "node:util";
import { parse } from "yaml";
import { changedSinceRelease, sampleLines } from "./mutants/sample.mjs";
import { root, sourceFiles } from "./sources.mjs";

const tool = join(root, "scripts/mutants");
const minShare = 0.9;

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    lines: { type: "string", default: "100" },
    seed: { type: "string", default: "1" },
    list: { type: "boolean", default: false },
    help: { type: "boolean", default: false },
  },
});
if (values.help) {
  console.log(`npm run mutants -- [--lines N] [--seed K] [--list] [FOLDER OR FILE…]

Mutates N lines (100) of src, or of what is named; another seed (1) chooses others, and --list only prints them.
The rooms take turns, and each begins with the files that have changed since the last release.
Fails when fewer than ${100 * minShare} % of the mutants are noticed, or when one survives that scripts/mutants/survivors.yaml does not explain.`);
  process.exit(0);
}
if (values.list) {
  console.log(sample().join("\n"));
  process.exit(0);
}

const known = parse(readFileSync(join(tool, "survivors.yaml"), "utf8")) ?? [];
const scratch = mkdtempSync(join(tmpdir(), "gossipsim-mutants-"));
process.on("exit", () => rmSync(scratch, { recursive: true, force: true }));

const inParts = mutate(sample(), "unit.config.ts");
const missed = inParts.filter(({ isNoticed }) => !isNoticed);
// Trying a survivor again takes minutes, and cannot kill one that is known to change no result.
const isUnexplained = (/** @type {typeof missed[number]} */ mutant) => reasonOf(mutant) === null;
// Code that runs in a file's set-up, such as the patches of Node.js, was mutated too late for that file's tests.
const ofSetUps = missed.filter(isUnexplained).filter(({ isStatic }) => isStatic);
const fromStart = ofSetUps.length === 0 ? [] : mutate(ofSetUps.map(placeOf), "unit.config.ts", { ignoreStatic: false });
const left = withoutNoticed(missed, fromStart);
const ofNodes = left.filter(isUnexplained).filter(({ file }) => /^src\/(?:gossip|network|kernel|node)\//.test(file));
const inClusters = ofNodes.length === 0 ? [] : mutate(ofNodes.map(placeOf), "clusters.config.ts");
const survivors = withoutNoticed(left, inClusters);
const explained = survivors.map((mutant) => ({ ...mutant, why: reasonOf(mutant) }));
const noticed = inParts.length - survivors.length;
const unexplained = explained.filter(({ why }) => why === null);

for (const { file, line, code, replacement, why } of explained)
  console.log(`${file}:${line}: ${code}  →  ${replacement}\n    ${why ?? "NOT EXPLAINED"}`);
console.log(
  `${inParts.length} mutants: ${inParts.length - left.length} noticed by the tests of the parts, ${left.length - survivors.length} by whole clusters, ` +
    `${survivors.length} survived, of which ${survivors.length - unexplained.length} are explained (${((100 * noticed) / inParts.length).toFixed(1)} % noticed)`,
);
process.exitCode = noticed < minShare * inParts.length || unexplained.length > 0 ? 1 : 0;

function sample() {
  const places = positionals.length > 0 ? positionals.map((place) => relative(root, resolve(root, place))) : ["src"];
  const files = places.flatMap((place) => {
    const found = sourceFiles().filter((file) => `${file}/`.startsWith(`${place}/`) && isMutable(file));
    if (found.length > 0) return found;
    console.error(`${place}: nothing to mutate`);
    return process.exit(2);
  });
  const sources = new Map(files.map((file) => [file, readFileSync(join(root, file), "utf8")]));
  return sampleLines(sources, { count: Number(values.lines), seed: values.seed, changed: changedSinceRelease() });
}

/** The pages run in a browser, where Stryker cannot switch a mutant on. */
function isMutable(file) {
  return /^src\/.+\/.+(?<!\.d)\.ts$/.test(file) && !/\/(?:report\/web|play\/page)\//.test(file);
}

/**
 * Runs Stryker. Mutants that only the loading of a module would show, and those that the compiler refuses, are left out; so are assertions, which
 * hold as long as the rest is right.
 */
function mutate(ranges, vitestConfig, { ignoreStatic = true } = {}) {
  const report = join(scratch, "mutants.json");
  const config = join(scratch, "stryker.json");
  writeFileSync(
    config,
    JSON.stringify({
      mutate: ranges,
      testRunner: "vitest",
      vitest: { configFile: relative(root, join(tool, vitestConfig)) },
      plugins: [join(tool, "node_modules/@stryker-mutator/vitest-runner/dist/src/index.js")],
      coverageAnalysis: "perTest",
      ignoreStatic,
      mutator: { excludedMutations: ["StringLiteral", "ArrayDeclaration", "ObjectLiteral"] },
      // It would be rewritten with an interface that TypeScript 7 does not have, and nothing here reads it.
      tsconfigFile: "none",
      disableTypeChecks: false,
      ignorePatterns: ["/reports/*", "!/reports/baselines", "scripts/mutants/node_modules"],
      tempDirName: join(scratch, "tree"),
      concurrency: 1,
      reporters: ["json", "progress-append-only"],
      jsonReporter: { fileName: report },
      timeoutMS: 120_000,
      dryRunTimeoutMinutes: 120,
      thresholds: { break: null },
    }),
  );
  const stryker = join(tool, "node_modules/@stryker-mutator/core/bin/stryker.js");
  // A mutant of the programs' clean-up may empty the temporary folder, so it gets its own.
  const env = { ...process.env, TMPDIR: mkdtempSync(join(scratch, "tmp-")) };
  const { status } = spawnSync(process.execPath, [stryker, "run", config], { cwd: root, stdio: "inherit", env });
  if (status !== 0) process.exit(1);
  const { files } = JSON.parse(readFileSync(report, "utf8"));
  return Object.entries(files).flatMap(([file, { source, mutants }]) =>
    mutants
      .filter(({ status }) => status !== "Ignored" && status !== "CompileError")
      .map(({ location, replacement, status, static: isStatic }) => ({
        file,
        line: location.start.line,
        location,
        code: textAt(source, location),
        text: source.split("\n")[location.start.line - 1].trim(),
        replacement: replacement.replace(/\s+/g, " "),
        isStatic,
        isNoticed: status !== "Survived" && status !== "NoCoverage",
      }))
      .filter(({ text }) => !text.startsWith("assert(")),
  );
}

function withoutNoticed(mutants, retried) {
  const noticed = new Set(retried.filter(({ isNoticed }) => isNoticed).map(nameOf));
  return mutants.filter((mutant) => !noticed.has(nameOf(mutant)));
}

function textAt(source, { start, end }) {
  const lines = source.split("\n").slice(start.line - 1, end.line);
  lines[lines.length - 1] = lines.at(-1).slice(0, end.column - 1);
  lines[0] = lines[0].slice(start.column - 1);
  return lines.join(" ").replace(/\s+/g, " ");
}

function placeOf({ file, location: { start, end } }) {
  return `${file}:${start.line}:${start.column - 1}-${end.line}:${end.column - 1}`;
}

function nameOf({ file, location, replacement }) {
  return `${placeOf({ file, location })} ${replacement}`;
}

function reasonOf({ file, code, text, replacement }) {
  const isMeant = (one) => (one.code === code && one.to === replacement) || one.line === text;
  return known.find((one) => one.file === file && isMeant(one))?.why ?? null;
}
