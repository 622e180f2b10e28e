import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { transformSync } from "@swc/wasm-typescript";
import { parse } from "acorn";
import { full } from "acorn-walk";
import { expect, test } from "vitest";
import { ModuleGraph } from "../../../src/runner/code/module-graph.ts";
import { compileTypeScript } from "../../../src/runner/code/typescript.ts";
import { folderWith, repository } from "../../cli/support.ts";

function evaluate(files: Record<string, string>) {
  const code = { folder: folderWith(files), files: Object.entries(files).map(([path, text]) => ({ path, text })) };
  return new ModuleGraph(code, { substitutes: new Map() }).evaluate({});
}

const marked = "exports.__esModule = true; exports.default = 1;";

test.each([
  [
    "enums and namespaces",
    { "a.ts": "enum E { A = 2 } namespace N.M { export const v = E.A; } export default N.M.v;" },
    2,
  ],
  [
    "fields",
    {
      "a.ts":
        "class A { declare a: 1; b?: 1; constructor(readonly c = 1) {} } export default Object.keys(new A()).sort();",
    },
    ["b", "c"],
  ],
  [
    "types that are imported and exported like values",
    {
      "a.ts":
        'import { T, U, v } from "./b.js"; import { X } from "./absent"; export { U }; export default v as T & X;',
      "b.ts": 'export { T, U, v } from "./c";',
      "c.ts": "export type T = 1; export interface U {} export const v = 1;",
    },
    1,
  ],
  [
    "CommonJS",
    {
      "a.ts": 'import b, { sep } from "./b"; import c = require("./c.cts"); export default [b.sep === sep, c];',
      "b.ts": 'import { sep } from "node:path"; module.exports = { sep };',
      "c.cts": "export = typeof __dirname;",
    },
    [true, "string"],
  ],
  [
    "JSON",
    { "a.ts": 'import b, { x } from "./b.json"; export default [b, x];', "b.json": '{ "x": 1 }' },
    [{ x: 1 }, 1],
  ],
  ["__esModule in CommonJS", { "a.ts": 'export { default } from "./b.cjs";', "b.cjs": marked }, 1],
  [
    "__esModule in an ES module",
    { "a.mts": 'import b from "./b.cjs"; export default [b.default, typeof require];', "b.cjs": marked },
    [1, "undefined"],
  ],
  ["spaces in texts", { "a.ts": 'export default ["a  \\\n  b", ` \n  `, /  /.source];' }, ["a    b", " \n  ", "  "]],
  ["a value on the line after return", { "a.ts": "export default (() => { return (\n<number>1\n); })();" }, 1],
])("TypeScript means what tsc makes of it: %s", { tags: "slow" }, (_, files, value) => {
  expect(evaluate(files).default).toEqual(value);
});

test.each(["class A {\n  @d f() {} }", "type T = 1;\nclass A { accessor a = 1; }", "\nexport default <a />;"])(
  "%j must be compiled first",
  { tags: "slow" },
  (text) => {
    const stack = expect.stringMatching(/compile the TypeScript first\n.* a\.ts:2:/);
    expect(() => compileTypeScript({ name: "a.ts", text })).toThrow(expect.objectContaining({ stack }));
  },
);

test("compiled TypeScript is what swc makes of it, and has each `new` on its original line", { tags: "slow" }, () => {
  const folder = join(repository, "src/tools/programs");
  const files = readdirSync(folder, { recursive: true }).filter((name) => name.endsWith(".ts"));
  const treeOf = (code: string) => parse(code, { ecmaVersion: "latest", sourceType: "module", locations: true });
  const shapeOf = (code: string) =>
    JSON.stringify(treeOf(code), (key, value) =>
      /^(?:start|end|loc|value)$/.test(key) && !value?.type && !value?.raw ? undefined : value,
    );
  const linesOf = (code: string) => {
    const lines: number[] = [];
    full(treeOf(code), (node) => node.type === "NewExpression" && lines.push(node.loc.start.line));
    return lines;
  };
  expect(files.length).toBeGreaterThan(30);
  for (const name of files) {
    const text = readFileSync(join(folder, name), "utf8");
    const code = compileTypeScript({ name, text });
    const transform = { verbatimModuleSyntax: false, nativeClassProperties: true };
    expect(shapeOf(code), name).toBe(shapeOf(transformSync(text, { mode: "transform", transform }).code));
    // Stripping types leaves everything in its place.
    expect(linesOf(code), name).toEqual(linesOf(transformSync(text, { mode: "strip-only" }).code));
  }
});
