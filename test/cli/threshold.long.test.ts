import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, test, vi } from "vitest";
import {
  type App,
  compareWithBaseline,
  comparisonInWords,
  loadScenario,
  metricOf,
  simulate,
  simulateAll,
} from "../../src/index.ts";
import { isRelease } from "../tier.ts";
import { folderWith, gossipsim, put } from "./support.ts";

const scenario = `name: app
duration: 5 s
cluster: { nodes: 3, join: { first: 2 } }
network: { sites: { latency: 1 ms }, transport: { compression: none } }
workload: [{ module: ./app.mjs }]
`;
const gated = `${scenario}baseline: { threshold: 5 % }\n`;
const baseline = "reports/baselines/app.yaml";

const appWith = (line = "") => `export default (node, host) => {
  let size = 1000;
  ${line}
  host.after(1200 + host.random() * 200, () => host.every(200, () => node.addInfo("load:" + node.id, "x".repeat(size))));
};`;

function project(text = gated, app = appWith()) {
  const folder = folderWith({ "scenario.yaml": text, "app.mjs": app });
  return {
    folder,
    cli: (command: string) => gossipsim(folder, [...command.split(" "), "--allow-code", "--no-html"]),
    read: (file: string) => readFileSync(join(folder, file), "utf8"),
    write: (file: string, content: string) => put(folder, { [file]: content }),
  };
}

test("a threshold passes refactorings and improvements, and fails regressions, also in the library", async () => {
  // Dissemination times are noisy here, and take many more seeds than bytes do.
  const onBytes = gated.replace("5 %", "5 %, metrics: [bytes.wire, bytes.total, dissemination.delivered]");
  const { cli, read, write, folder } = project(isRelease ? gated : onBytes);
  expect((await cli("check --update")).out).toMatch(
    /recorded \d+0 seeds; reliably detects a regression of [\d.]+ % in bytes\.wire/,
  );
  const recorded = read(baseline);
  await cli("check --update --jobs 2");
  expect(read(baseline)).toBe(recorded);

  const [loaded, file] = [loadScenario(join(folder, "scenario.yaml")), join(folder, baseline)];
  for (const [line, code, verdict, words] of [
    ["host.random();", 0, "tolerated", /^ok .*changed since the baseline: module app\.mjs\n/ms],
    ["size = 700;", 0, "tolerated", /^improved .*accept: npx gossipsim check scenario\.yaml --update/ms],
    ["if (node.id === 3) return;", 1, "changed", /published less.*accept: /s],
    ["size = 1200;", 1, "changed", /^FAILED .*worse by more than 5 %.*most in infos \(load\)/ms],
  ] as const) {
    write("app.mjs", appWith(line));
    expect(await cli("check")).toMatchObject({ code, out: expect.stringMatching(words) });
    const app = new Function(appWith(line).replace("export default", "return"))();
    expect(compareWithBaseline(await simulateAll(loaded, { app, baseline: file }), file).verdict).toBe(verdict);
  }
  const oneSeed = await simulateAll(loaded, { app() {} });
  expect(() => compareWithBaseline(oneSeed, file)).toThrow("simulateAll(scenario, { baseline: file })");
  expect((await cli('check --set faults=[{"at":"2s","partition":[[3],[1,2]]}]')).code).toBe(1);
});

test("a recording says why it takes more seeds", async () => {
  const { cli } = project(
    gated.replace("5 s", "2 s").replace("5 %", "5 %, metrics: [bytes.total]"),
    'export default (node, host) => node.addInfo("k" + node.id, "x".repeat(9000 + 4000 * host.random()));',
  );
  const { err, out } = await cli("check --update");
  expect(err).toContain(`app: recording ${/recorded (\d+)/.exec(out)![1]} seeds because of the noise in bytes.total`);
});

test("a cluster that is down fails, and so do runs that end early", async () => {
  const { cli, write } = project(`${gated}seeds: 5`);
  await cli("check --update");
  expect(await cli('check --set faults=[{"at":"3s","crash":"1-3"}]')).toMatchObject({
    code: 1,
    out: expect.stringMatching(/^FAILED.*every node is down/s),
  });
  write("app.mjs", appWith("host.after(0, () => null.field);"));
  expect((await cli("check")).out).toMatch(/\d+ of \d+ runs failed\n.*\n {2}seed 2: app\.mjs:3: /);
});

test("a rare regression fails in every report, and its command replays it", async () => {
  const { cli, read, write } = project();
  await cli("check --update");
  write("app.mjs", appWith("if (node.id === 1 && host.random() < 0.15) size = 6000;"));
  const reporters = ["junit", "github", "markdown", "html"];
  const { code, out } = await cli(
    `check ${[...reporters, "json"].map((name) => `--reporter ${name}=${name}`).join(" ")}`,
  );
  expect(code).toBe(1);
  const command = /replay: npx gossipsim (.*) --allow-code/.exec(out)![1];
  for (const name of reporters) expect(read(name)).toContain(command);
  await cli(`${command} --no-charts`);
  const [{ outliers }] = JSON.parse(read("json")).scenarios[0].baseline.gate.metrics;
  expect(JSON.parse(read("reports/app/report.json")).runs[0].metrics["bytes.wire"]).toBe(outliers[0].value);
});

test("noise is reported at the recording, and an undecided check is ok in no report", async () => {
  const noisy = "size += Math.round(300 * host.random());";
  const { cli, read, write } = project(`${gated.replace("5 %", "0.1 %")}seeds: 2`, appWith(noisy));
  expect((await cli("check --update")).out).toMatch(/recorded 2 seeds.*\n {2}too noisy for the threshold: bytes\.wire/);
  write("app.mjs", appWith(`host.random(); ${noisy}`));
  const { code, out } = await cli("check --reporter github --reporter junit=junit --reporter json=json");
  expect(code).toBe(0);
  expect(out).toMatch(/^UNDECIDED .*^::warning /ms);
  expect(read("junit")).toContain('<skipped message="undecided');
  expect(JSON.parse(read("json")).counts).toMatchObject({ ok: 0, undecided: 1 });
  expect((await cli("check -q")).err).toBe("gossipsim: app is undecided\n");
});

test("an exact check suggests the threshold for noise alone, and names what changed", async () => {
  const app = `import value from "@acme/size/index.js";\n${appWith("size = value;")}`;
  const { cli: inFolder, write, folder } = project(scenario, app);
  // Packages are resolved from the real working directory, which is not the project's here.
  const cli = (command: string) => inFolder(command.replace("check", `check ${folder}/scenario.yaml`));
  const install = (name: string, manifest: object) =>
    write(`node_modules/${name}/package.json`, JSON.stringify({ name, ...manifest }));
  install("@acme/size", { version: "1.0.0", dependencies: { inner: "*" } });
  install("inner", { version: "1.0.0" });
  write("node_modules/@acme/size/index.js", "module.exports = 1000;");
  await cli("check --update");

  write("app.mjs", app.replace("let size", "host.random(); let size"));
  install("inner", { version: "1.0.1" });
  const noise = await cli("check");
  expect(noise).toMatchObject({ code: 1, out: expect.stringContaining("baseline: { threshold: 5 % }") });
  expect(noise.out).toContain("baseline: module app.mjs; package @acme/size (its files or dependencies)\n");

  write("app.mjs", app.replace("= value", "= 1300"));
  expect((await cli("check")).out).not.toContain("threshold");
  write("app.mjs", app);
  install("@acme/size", { version: "2.0.0" });
  expect((await cli("check --set duration=4s")).out).toContain(
    "baseline: settings (duration); package @acme/size (1.0.0 → 2.0.0)\n",
  );
});

test.each([
  [scenario, gated, "recorded with too few seeds for a threshold"],
  [`${gated}seeds: 1`, scenario, "recorded for a threshold"],
  [`${gated}seeds: 1`, gated.replace("5 %", "5 %, metrics: [hops.max]"), "recorded without hops.max"],
])("a baseline that does not fit is refused %#", async (before, after, message) => {
  const { cli, write } = project(before);
  await cli("check --update");
  write("scenario.yaml", after);
  expect(await cli("check")).toMatchObject({ code: 2, err: expect.stringContaining(message) });
  write("scenario.yaml", `${after}seeds: [7, 8]`);
  expect([(await cli("check --update")).code, (await cli("check")).code]).toEqual([0, 0]);
});

test.each([
  ["threshold: 0 %", "must be above 0 %"],
  ["threshold: 5 %, tolerance: 1 %", "found both"],
  ["metrics: [bytes.wire]", "needs a threshold"],
  ["threshold: 5 %, metrics: [bytes.wir]", 'did you mean "bytes.wire"'],
  ["threshold: 5 %, metrics: [dissemination.t99]", "needs a statistic"],
  ["threshold: 5 %, metrics: [bound.bytes]", "cannot get worse"],
])("baseline: { %s } is refused", async (fields, message) => {
  const { code, err } = await project(`${scenario}baseline: { ${fields} }`).cli("check");
  expect([code, err]).toEqual([2, expect.stringMatching(new RegExp(`scenario.yaml:6:.*${message}`))]);
});

describe("an exception in a callback", () => {
  const throwing = 'node.subscribe("load:", () => null.field);';
  beforeEach(() => void vi.spyOn(process, "emitWarning").mockImplementation(() => {}));
  afterEach(() => void vi.restoreAllMocks());

  test("fails run and check with its line, node and time, unless it is handled or expected", async () => {
    const { cli, write } = project(scenario, appWith(throwing));
    for (const command of ["run scenario.yaml --no-charts", "check --no-baselines", "check --update"])
      expect(await cli(command)).toMatchObject({
        code: 1,
        out: expect.stringMatching(/app\.mjs:3: node \d at [\d.]+ s: TypeError/),
      });
    expect((await cli("check --update")).err).toContain(
      "app is broken, and was not recorded; if that is intended, add `expect: { app.errors",
    );
    const withLimit = (max: number) => cli(`check --no-baselines --set expect={"app.errors":{"max":${max}}}`);
    expect([(await withLimit(1)).code, (await withLimit(1000)).code]).toEqual([1, 0]);
    write("app.mjs", appWith(`${throwing} node.on("error", () => {});`));
    expect((await cli("check --update")).code).toBe(0);
  });

  const boom = () => {
    throw new Error("boom");
  };
  const reportOf = (app: App) => {
    const { folder } = project(`${scenario}faults: [{ at: 3 s, stop: 3, drain: 1 s }]`);
    return simulateAll(loadScenario(join(folder, "scenario.yaml")), { app });
  };

  test.each<[string, number, App]>([
    ["a leave listener", 2, (node) => void node.on("leave", boom)],
    ["a callback of ready", 3, (node) => void node.ready().then(boom)],
    ["the error listener", 2, (node) => void [node.on("leave", boom), node.on("error", boom)]],
  ])("is counted in %s", async (_, count, app) => {
    expect(await reportOf(app)).toMatchObject({
      runs: [{ metrics: { "app.errors": count } }],
      verdicts: [{ met: false }],
    });
  });

  // Tests written for 0.2 assert in timers, and would pass in silence if this became a verdict.
  test.each<[string, App]>([
    ["after", (_, host) => void host.after(100, boom)],
    ["every", (_, host) => void host.every(100, boom)],
    ["the clean-up function", () => boom],
  ])("ends the run in %s", (_, app) => expect(reportOf(app)).rejects.toThrow(/node \d at .*boom/));

  test("is counted each time, and is a verdict of the library", async () => {
    const { folder, cli } = project(`${gated}seeds: 1`);
    await cli("check --update");
    const loaded = loadScenario(join(folder, "scenario.yaml"));
    const onJoin =
      (callback: () => void): App =>
      (node) =>
        void node.on("join", callback);
    const thrower = vi.fn(() => {
      throw new Error("broken");
    });
    const report = await simulateAll(loaded, { app: onJoin(thrower) });
    expect(thrower.mock.calls.length).toBeGreaterThan(3);
    expect(metricOf(report.runs[0]!, "app.errors")).toBe(thrower.mock.calls.length);
    expect(report.verdicts).toMatchObject([
      { met: false, finding: expect.stringMatching(/^threshold\.long\.test\.ts:\d+: node/) },
    ]);
    const comparison = compareWithBaseline(report, join(folder, baseline));
    expect([comparison.verdict, comparisonInWords(comparison)]).toEqual(["changed", expect.stringContaining("broken")]);
    expect(() => simulate(loaded, { app: onJoin(() => assert.equal(1, 2)) })).toThrow(/node \d at .*AssertionError/);
  });
});
