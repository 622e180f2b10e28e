import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { transformSync } from "@swc/wasm-typescript";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { repository, tiny } from "../cli/support.ts";
import { isRelease } from "../tier.ts";
import { applicationBlocks, describeApplications } from "./applications.ts";
import { describeImage } from "./image.ts";
import { describeInstallations } from "./installations.ts";
import { describeLibraryAlone } from "./library-alone.ts";
import { describePrograms } from "./programs.ts";
import { commandIn, filesUnder, install, namedBlocks, pack, run } from "./support.ts";

/**
 * The package as a user gets it from the tarball: its files, the program, the library, and every example of the documentation, each with
 * the test runner that it is for. Dependencies come from the registry, as with `npm ci`.
 */
const folder = mkdtempSync(join(tmpdir(), "gossipsim-package-"));
const project = join(folder, "project");
let tarball: string;
const page = new Map([...namedBlocks("docs/library.md"), ...namedBlocks("docs/api.md")]);
/** The lock file after gossipsim alone was installed. */
let installed: { readonly packages: Readonly<Record<string, { readonly hasInstallScript?: boolean }>> };

beforeAll(async () => {
  tarball = await pack(folder);
  await install(project, { type: "module" }, [tarball], ["vitest", "typescript"]);
  installed = JSON.parse(readFileSync(join(project, "package-lock.json"), "utf8"));
  writeFileSync(join(project, "tiny.yaml"), tiny);
});

afterAll(() => rmSync(folder, { recursive: true, force: true }));

describe("the tarball", () => {
  const root = join(project, "node_modules/gossipsim");

  test("contains only the program, its data and the documentation", () => {
    const built = filesUnder(join(root, "dist")).map((file) => `dist/${file}`);
    expect(built).toEqual(expect.arrayContaining(["dist/bundle/gossipsim.js", "dist/bundle/LICENSES.txt"]));
    expect(built.filter((file) => !/^dist\/(?:bundle\/.*\.c?js|types\/.*\.d\.ts)$/.test(file))).toEqual([
      "dist/bundle/LICENSES.txt",
      "dist/web/engine.js",
      "dist/web/playground.html",
      "dist/web/report.html",
    ]);
    const folders = ["docs", "examples", "fonts", "proto", "scenarios", "schema", "templates"].flatMap((name) =>
      filesUnder(join(repository, name)).map((file) => `${name}/${file}`),
    );
    const pages = [
      "CHANGELOG.md",
      "CONTRIBUTING.md",
      "LICENSE",
      "README.md",
      "SECURITY.md",
      "action.yml",
      "package.json",
      "scripts/gossipsim.mjs",
      // `explain` cites its rules.
      "src/gossip/PROTOCOL.md",
      // The README links to these.
      ...["src/gossip/gossip.ts", "src/kernel/scheduler.ts", "src/network/network.ts"],
    ];
    expect(filesUnder(root)).toEqual([...built, ...folders, ...pages].sort());
  });

  test.each(["README.md", "CONTRIBUTING.md"])("contains every file linked from %s", (name) => {
    const text = readFileSync(join(root, name), "utf8");
    const links = [...text.matchAll(/\]\((?!https?:)([^)#\s]+)/g)].map(([, link]) => link!);
    expect(links.length).toBeGreaterThan(name === "README.md" ? 5 : 3);
    expect(links.filter((link) => !existsSync(join(root, link)))).toEqual([]);
  });

  test("has no install scripts, nor do its dependencies", () => {
    const withScripts = Object.entries(installed.packages).filter(([, { hasInstallScript }]) => hasInstallScript);
    expect(withScripts.map(([name]) => name)).toEqual([]);
  });
});

describe("the program", () => {
  test("suggests `init` first in an empty folder", async () => {
    const { code, out, err } = await run(project, "npx", ["--no-install", "gossipsim"]);
    expect({ code, out, err }).toEqual({ code: 2, out: "", err: expect.stringMatching(/npx gossipsim init /) });
    expect(await run(project, commandIn(project), ["init"])).toMatchObject({ code: 0, err: "" });
    expect((await run(project, commandIn(project), ["check", "--update"])).code).toBe(0);
    expect((await run(project, commandIn(project), ["check"])).code).toBe(0);
  });

  test("runs a scenario and draws its charts", async () => {
    const { code, err } = await run(project, commandIn(project), ["run", "tiny.yaml"]);
    expect({ code, err }).toEqual({ code: 0, err: expect.not.stringContaining("gossipsim: ") });
    expect(filesUnder(join(project, "reports/tiny"))).toEqual(
      expect.arrayContaining(["bandwidth.png", "report.json", "summary.md"]),
    );
  });
});

describe("examples in the documentation", () => {
  const example = (name: string, code = page.get(name)!) => {
    expect(code, `no example ${name}`).toBeDefined();
    writeFileSync(join(project, name), code);
    return name;
  };
  const passes = (outcome: { readonly code: number; readonly out: string; readonly err: string }) =>
    expect(outcome.code, outcome.out + outcome.err).toBe(0);

  test("vitest", async () => {
    passes(
      await run(project, "node", [
        "node_modules/vitest/vitest.mjs",
        "run",
        "--testTimeout",
        "120000",
        example("gossip.test.ts"),
      ]),
    );
  });

  test.runIf(isRelease)("jest", async () => {
    // In a project of its own: npm would remove the links to vitest and TypeScript.
    const withJest = join(folder, "jest");
    await install(withJest, { type: "module" }, [tarball, "jest@30.5.2"]);
    writeFileSync(join(withJest, "jest.config.json"), page.get("jest.config.json")!);
    const { code } = transformSync(page.get("gossip.test.ts")!);
    writeFileSync(join(withJest, "gossip.test.mjs"), code.replace('"vitest"', '"@jest/globals"'));
    const options = { NODE_OPTIONS: "--experimental-vm-modules" };
    passes(await run(withJest, "npx", ["--no-install", "jest", "--testTimeout", "120000"], options));
  });

  test("there are no others", () => {
    expect([...page.keys()].sort()).toEqual([
      "budget.test.mjs",
      "crash.test.mjs",
      "gossip.test.ts",
      "jest.config.json",
      ...applicationBlocks,
    ]);
  });
});

describeApplications(project);
describePrograms(project);
describeInstallations(folder, () => tarball);
describeLibraryAlone(folder);

describe("the library", () => {
  const forever = `
    import { defineScenario, simulateAll } from "gossipsim";
    const scenario = defineScenario({
      name: "forever", duration: "100 d", seeds: 3, measure: { bin: "1 h" },
      cluster: { nodes: 10 }, network: { sites: { latency: "1 ms" } }, workload: [{ use: "cockroach-2.1" }],
    });
    const controller = new AbortController();
    setTimeout(() => controller.abort("enough"), 100);
    await simulateAll(scenario, { jobs: 2, signal: controller.signal }).catch((reason) => console.log(reason));
  `;

  test("stops its runs when the signal is aborted", async () => {
    writeFileSync(join(project, "forever.mjs"), forever);
    expect(await run(project, "node", ["forever.mjs"])).toEqual({ code: 0, out: "enough\n", err: "" });
  });
});

describe("the types", () => {
  const consumer = `
    import * as gossipsim from "gossipsim";
    import { type Metric, type Measurements, type Report, type Run, type Scenario, type ScenarioDefinition } from "gossipsim";
    const definition: ScenarioDefinition = {
      name: "two", duration: "1 s", cluster: { nodes: 2 }, network: { sites: { latency: "1 ms" } }, faults: [{ at: "0.5 s", crash: [1] }],
    };
    export const scenario: Scenario = gossipsim.defineScenario(definition);
    export const run: Run = gossipsim.simulate(scenario, { seed: 1 });
    export const report: Promise<Report> = gossipsim.simulateAll(scenario);
    export const time: number = gossipsim.metricOf(run, "membership.time");
    export const measurements: Measurements = run.measurements;
    export const metrics: readonly Metric[] = gossipsim.metrics;
    // @ts-expect-error: known by their types, not of any
    export const nodes: string = run.measurements.nodes;
    gossipsim.metricOf(run, "slow update (p99)");
    // @ts-expect-error: no such label
    gossipsim.metricOf(run, "median updat");
    // @ts-expect-error: no such metric
    gossipsim.metricOf(run, "bytes.totl");
    const whole = { name: "x", duration: "1 s", cluster: { nodes: 2 }, network: { sites: { latency: "1 ms" } } } as const;
    gossipsim.defineScenario(whole);
    gossipsim.defineScenario({ ...whole, expect: { delivered: { min: "9 %" }, "median update, a:*": { max: "1 s" } } });
    export const mistaken: readonly ScenarioDefinition[] = [
      // @ts-expect-error: a duration has a unit
      { ...whole, duration: 10 },
      // @ts-expect-error: one of several words
      { ...whole, protocol: { highWaterStamps: "some" } },
      // @ts-expect-error: no form of a fault
      { ...whole, faults: [{ at: "1 s", crsh: 1 }] },
      // @ts-expect-error: no form of a join
      { ...whole, cluster: { nodes: 2, join: { rnadom: 1 } } },
      // @ts-expect-error: a whole scenario has a cluster
      { name: "x", duration: "1 s", network: { sites: { latency: "1 ms" } } },
      // @ts-expect-error: an expectation about no metric
      { ...whole, expect: { "bytes.totl": { max: "1 KiB" } } },
      // @ts-expect-error: null takes away only what a file said
      { ...whole, stop: null },
    ];
    gossipsim.defineScenario({
      version: 2, nodes: 20, protocol: "memberlist-lan", stop: "membership",
      network: { latency: "5 ms", loss: 0, host: "10 Mbps" }, workload: [{ key: "config", size: "100 B" }],
    });
    // @ts-expect-error: only 0 needs no unit
    gossipsim.defineScenario({ version: 2, nodes: 20, network: { latency: "5 ms", loss: 1 } });
    // @ts-expect-error: a quantity has a unit
    gossipsim.defineScenario({ ...definition, duration: 1 });
  `;

  test.each([
    ["nodenext", "nodenext"],
    ["bundler", "esnext"],
  ])("compile strictly, those of libraries included, with the resolution %s", async (moduleResolution, module) => {
    const compilerOptions = { strict: true, noEmit: true, skipLibCheck: false, target: "es2025", types: [] };
    const config = { compilerOptions: { ...compilerOptions, module, moduleResolution }, files: ["consumer.ts"] };
    writeFileSync(join(project, "consumer.ts"), consumer);
    writeFileSync(join(project, `tsconfig.${module}.json`), JSON.stringify(config));
    const compiled = await run(project, "node", ["node_modules/typescript/bin/tsc", "-p", `tsconfig.${module}.json`]);
    expect({ code: compiled.code, out: compiled.out }).toEqual({ code: 0, out: "" });
  });

  test("compile in the vitest example", async () => {
    writeFileSync(join(project, "gossip.test.ts"), page.get("gossip.test.ts")!);
    const options = ["--noEmit", "--strict", "--noUncheckedIndexedAccess", "--skipLibCheck", "--module", "nodenext"];
    const compiled = await run(project, "node", ["node_modules/typescript/bin/tsc", ...options, "gossip.test.ts"]);
    expect({ code: compiled.code, out: compiled.out }).toEqual({ code: 0, out: "" });
  });
});

describeImage(folder, () => tarball);
