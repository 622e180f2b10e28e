import { cpSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { loadScenario, simulate, simulateAll } from "../../../src/index.ts";
import { runKeys } from "../../../src/runner/jobs/run-key.ts";
import { encodeScenario, readScenario } from "../../../src/tools/queue/scenario-body.ts";
import { folderWith, gossipsim } from "../../cli/support.ts";

const scenario = `name: coded
duration: 7 s
cluster: { nodes: 3 }
network: { sites: { latency: 1 ms } }
protocol: { preset: cockroach-25.4 }
workload:
  - module: ./app.mjs
    options: { name: "n{node}", size: 10 }
`;

const app = `import { limits } from "gossipsim/gossip";
import { padded } from "./lib.ts";
// import "./commented-out.mjs";
let starts = 0;
export default function (node, host) {
  if (++starts > 1 || limits.keyBytes !== 1024) throw new Error("processes share a module");
  node.addInfo(\`name:\${node.id}\`, padded(host.options.name, host.options.size));
}
`;

const library = `import words from "./words.json" with { type: "json" };
export const padded = (text: string, size: number): string => text.padEnd(size, words.fill);
`;

const project = (files: Record<string, string> = {}) =>
  folderWith({ "s.yaml": scenario, "app.mjs": app, "lib.ts": library, "words.json": '{ "fill": "." }', ...files });

const commands = [
  ["run", "s.yaml", "--no-charts", "--no-html"],
  ["check", "s.yaml", "--no-baselines", "--no-html"],
  ["compare", "s.yaml", "s.yaml"],
  ["explain", "s.yaml", "--key", "name:2"],
  ["verify", "s.yaml"],
  ["sweep", "s.yaml", "--set", "sweep={ workload.0.options.size: [10, 20] }", "--no-charts", "--no-html"],
  ["explore", "s.yaml", "--set", "explore={ vary: { workload.0.options.size: [10, 20] } }", "--runs", "2"],
];

test.each(commands)("%s runs a module only with --allow-code", { tags: "slow" }, async (...args) => {
  const refused = await gossipsim(project({ "app.mjs": "process.exit(9)" }), args);
  expect(refused).toMatchObject({ code: 2, out: "" });
  expect(refused.err).toMatch(/^gossipsim: s\.yaml:7:13: .*app\.mjs.*runs only with --allow-code\n$/);
  const { code, err } = await gossipsim(project(), [...args, "--allow-code"]);
  expect({ code, err: code === 0 ? "" : err }).toEqual({ code: 0, err: "" });
});

test("validate and loadScenario read a module without running it, and simulate asks for permission", async () => {
  const folder = project({ "app.mjs": "process.exit(9)" });
  expect(await gossipsim(folder, ["validate", "s.yaml"])).toMatchObject({ code: 0, err: "" });
  const loaded = loadScenario(join(folder, "s.yaml"));
  expect(() => simulate(loaded)).toThrow("runs only with { allowCode: true }");
  await expect(simulateAll(loaded)).rejects.toThrow("runs only with { allowCode: true }");
  const options: unknown[] = [];
  simulate(loaded, { app: (_, host) => void options.push(host.options) });
  expect(options).toContainEqual({ name: "n3", size: 10 });
});

test("the key of a run has the content of every imported file, and not where they lie", () => {
  const folder = project();
  const keyIn = (at: string) => runKeys(loadScenario(join(at, "s.yaml")))(1);
  const [key, elsewhere] = [keyIn(folder), folderWith()];
  cpSync(folder, elsewhere, { recursive: true });
  writeFileSync(join(elsewhere, "app.mjs"), app.replaceAll("\n", "\r\n"));
  expect(keyIn(elsewhere)).toBe(key);
  writeFileSync(join(elsewhere, "words.json"), '{ "fill": "-" }');
  expect(keyIn(elsewhere)).not.toBe(key);
});

test("a scenario from a queue brings its code along", () => {
  const folder = project();
  const loaded = loadScenario(join(folder, "s.yaml"));
  writeFileSync(join(folder, "lib.ts"), "gone");
  const sent = readScenario(encodeScenario(loaded));
  expect(simulate(sent, { seed: 1, allowCode: true }).fingerprint).toBe(
    simulate(loaded, { allowCode: true }).fingerprint,
  );
});

test("a baseline notices that the application sends more, and a report has none of its code", {
  tags: "slow",
}, async () => {
  const folder = project();
  const check = ["check", "s.yaml", "--allow-code", "--no-html"];
  expect((await gossipsim(folder, [...check, "--update"])).code).toBe(0);
  expect((await gossipsim(folder, check)).code).toBe(0);
  writeFileSync(join(folder, "lib.ts"), library.replace("padEnd(size", "padEnd(100 * size"));
  expect(await gossipsim(folder, check)).toMatchObject({
    code: 1,
    out: expect.stringMatching(/different: .*; most in infos \(name\)/),
  });
  await gossipsim(folder, ["run", "s.yaml", "--allow-code", "--no-charts", "--no-html"]);
  const report = readFileSync(join(folder, "reports/coded/report.json"), "utf8");
  expect(["app.mjs", '"key": "name"', "padEnd"].map((text) => report.includes(text))).toEqual([true, true, false]);
});

test.each([
  ["node.addInfo('at', Date.now())", "Date.now reads the real clock"],
  ["node.addInfo('year', new Date().getFullYear())", "new Date() reads the real clock"],
  ["node.subscribe('k', () => performance.now()); node.addInfo('k', 1)", "performance.now reads the real clock"],
  ["node.addInfo('at', Temporal.Now.instant().toString())", "Temporal.Now reads the real clock"],
  ["Math.random() > 2 && node.stop()", "Math.random does not follow the seed"],
])("verify finds %s", async (code, finding) => {
  const folder = project({
    "app.mjs": `export default (node, host) => {\n  new Date(host.now()).toISOString();\n  ${code};\n};`,
  });
  const outcome = await gossipsim(folder, ["verify", "s.yaml", "--allow-code"]);
  expect(outcome).toMatchObject({ code: 1, out: expect.stringMatching(/application: app\.mjs:3: node \d at /) });
  expect(outcome.out).toContain(finding);
});

test.each([
  ["export const app = () => {};", "app.mjs: node 1 at * TypeError: expected an application as the default export"],
  ["\nexport default (node => {", "app.mjs:2: node 1 at * SyntaxError: Unexpected token"],
  ["\n\nimport './lib';", "app.mjs:3: node 1 at * cannot import ./lib: expected the name of a file"],
  ["\nimport 'no-such-package';", "app.mjs:2: node 1 at * Cannot find package 'no-such-package'"],
  ["\nawait 1;", "app.mjs:2: node 1 at * SyntaxError: await is only valid"],
  ["import { padded } from './lib.ts';\nexport default () => padded();", "lib.ts:2: node 1 at * TypeError"],
  [
    "export default () => {\n  setInterval(() => {}, 10);\n};",
    "app.mjs:2: node 1 at * setInterval waits for the real clock",
  ],
])("a wrong module is one line with its place: %s", async (text, message) => {
  const { code, err } = await gossipsim(project({ "app.mjs": text }), ["run", "s.yaml", "--allow-code", "-q"]);
  expect([code, err.split("\n").length]).toEqual([2, 2]);
  for (const part of message.split("*")) expect(err).toContain(part);
});

test.each([
  ["workload.0.module=./missing.mjs", "cannot read missing.mjs: no such file"],
  ["workload.0.module=./s.yaml", "expected a JavaScript or TypeScript file"],
  ["workload.0.options.size=[1]", "expected a text, a number, true or false"],
  ["workload.0.failureTimeout=10ms", "expected at least 300 ms"],
  ["workload=[{ module: app.mjs }, { module: lib.ts }]", "workload.0 is an application already"],
])("validate refuses %s", async (set, message) => {
  const outcome = await gossipsim(project(), ["validate", "s.yaml", "--set", set]);
  expect(outcome).toMatchObject({ code: 2, err: expect.stringContaining(message) });
});

test("a command that gossipsim prints keeps --allow-code", async () => {
  const { err } = await gossipsim(project(), ["check", "s.yaml", "--allow-code"]);
  expect(err).toContain("record it with: npx gossipsim check s.yaml --update --allow-code\n");
});

test("import.meta works in code, and stays as it is in strings, templates and patterns", () => {
  const text = `const own = { import: { meta: "property" } };
export default () => {
  const texts = ["import.meta", \`import.meta \${import . meta.url.slice(-7)}\`, /import.meta/.source, own.import.meta];
  throw new Error(texts.join("|"));
};`;
  const loaded = loadScenario(join(project({ "app.mjs": text }), "s.yaml"));
  expect(() => simulate(loaded, { allowCode: true })).toThrow(
    /app\.mjs:4: .*: import\.meta\|import\.meta app\.mjs\|import\.meta\|property$/,
  );
});
