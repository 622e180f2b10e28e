import { join } from "node:path";
import { expect, test } from "vitest";
import { folderWith, repository } from "../../cli/support.ts";
import { run } from "../../package/support.ts";

const scenario = (protocol: string) => `version: 2
duration: 10 s
seeds: 1
protocol: ${protocol}
nodes: 5
network: { latency: 1 ms }
workload: [{ key: k, from: 1, size: 16 B, every: 1 s }]
`;

const noisy = {
  "node_modules/noisy/package.json": '{ "type": "module", "exports": "./index.js" }',
  "node_modules/noisy/index.js": 'console.log("banner"); export const say = (text) => console.info(text);',
};

function check(protocol: string, files: Record<string, string>, env: Record<string, string> = {}) {
  const folder = folderWith({ "s.yaml": scenario(protocol), ...noisy, ...files });
  const args = "check s.yaml --allow-code --no-baselines --no-html --reporter json".split(" ");
  return run(folder, "node", [join(repository, "dist/bundle/gossipsim.js"), ...args], {
    GOSSIPSIM_CACHE: "off",
    ...env,
  });
}

test("what a module and its packages print goes to standard error, and the report stays JSON", async () => {
  const { code, out, err } = await check("{ module: ./a.mjs }", {
    "settings.mjs": "let fanout = 1; function configure(o) { ({ fanout } = o); } export { configure, fanout };",
    "a.mjs": `import { log } from "node:console";
      import { say } from "noisy";
      import { configure, fanout } from "./settings.mjs";
      configure({ fanout: 4 });
      console.log("fanout", fanout);
      export default { name: "push", start: (host) => ({
        publish(item) {
          log("imported"); say("package"); globalThis.console.table([7]);
          for (let to = 2; to <= 1 + fanout; to++) host.send(to, item, { bytes: 100, items: [item] });
        },
        receive: (from, item) => host.deliver(item, from),
      }) };`,
  });
  expect([code, JSON.parse(out).counts.ok]).toEqual([0, 1]);
  for (const text of ["banner", "fanout 4", "imported", "package", "(index)"]) expect(err).toContain(text);
});

test("nothing is lost of what a module prints before it fails", async () => {
  const { err } = await check("{ module: ./a.mjs }", {
    "a.mjs": `const publish = () => { for (let n = 1; n <= 2000; n++) console.log("line", n); throw new Error(); };
      export default { name: "p", start: () => ({ publish, receive() {} }) };`,
  });
  expect(new Set(err.match(/^line \d+$/gm)).size).toBe(2000);
});

const settings = { "b.mjs": "export const fanout = 3;" };
const misspelt = './b.mjs has no export named "fanOut"; did you mean "fanout"?';

test.each([
  ["module: ./a.mjs", { "a.mjs": '\nimport { fanOut } from "./b.mjs";' }, "a.mjs:2:10: ", misspelt],
  ["program: ./a.mjs", { "a.mjs": 'export {\n  fanOut } from "./b.mjs";' }, "a.mjs:2:3: ", misspelt],
  [
    "module: ./a.ts",
    { "a.ts": 'type T = 1;\nimport {\n  type U,\n  fanOut,\n} from "./b.mjs";\nfanOut;' },
    "a.ts:4:3: ",
    misspelt,
  ],
  [
    "module: ./a.mjs",
    { "a.mjs": 'import { say, tell } from "noisy";' },
    "a.mjs:1:15: ",
    'noisy has no export named "tell"',
  ],
  [
    "program: ./a.mjs",
    { "a.mjs": '\nimport "noisy";', "node_modules/noisy/index.js": 'import { joint } from "node:path";' },
    "a.mjs:2:8 (in noisy/index.js:1:10): ",
    'node:path has no export named "joint"',
  ],
])("a missing export is an error with its place: %s, %j", async (protocol, files, place, message) => {
  const { code, out, err } = await check(`{ ${protocol} }`, { ...settings, ...files });
  expect(code).not.toBe(0);
  const text = (out + err).replaceAll('\\"', '"');
  for (const part of [place, `SyntaxError: ${message}`]) expect(text).toContain(part);
});

test.each([
  ["memberlist-lan", ""],
  ["{ module: ./a.mjs }", "acorn"],
  ["{ module: ./a.ts }", "acorn wasm-typescript"],
])("the protocol %s loads only the compilers that it needs", async (protocol, needed) => {
  const text = 'export default { name: "p", start: () => ({ publish() {}, receive() {} }) };';
  const spy = `const Module = require("node:module"), { require: load } = Module.prototype;
    Module.prototype.require = function (name) { load.call(this, "node:fs").writeSync(2, \`<\${name}>\`); return load.call(this, name); };`;
  const { err } = await check(
    protocol,
    { "a.mjs": text, "a.ts": text, "spy.cjs": spy },
    { NODE_OPTIONS: "--require ./spy.cjs" },
  );
  expect(["acorn", "wasm-typescript"].filter((name) => err.includes(`${name}>`)).join(" ")).toBe(needed);
});
