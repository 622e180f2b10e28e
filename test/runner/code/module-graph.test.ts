import { expect, test } from "vitest";
import { ModuleGraph } from "../../../src/runner/code/module-graph.ts";
import { folderWith } from "../../cli/support.ts";

function evaluate(path: string, text: string) {
  const folder = folderWith({
    "node_modules/modern/package.json": JSON.stringify({ type: "module", exports: { import: "./index.js" } }),
    "node_modules/modern/index.js": "export const named = 1; export default 2;",
  });
  return new ModuleGraph({ folder, files: [{ path, text }] }, { substitutes: new Map() }).evaluate({});
}

test("a module can import a package that exports only `import`", async () => {
  const { now, later } = evaluate(
    "a.mjs",
    'import usual, { named } from "modern"; export const now = [named, usual]; export const later = import("modern");',
  );
  expect([now, (await later).default]).toEqual([[1, 2], 2]);
});

test("what a package does not export stays an error", () => {
  expect(() => evaluate("a.cjs", 'require("modern");')).toThrow("exports");
  expect(() => evaluate("a.mjs", 'import "modern/index.js";')).toThrow("is not defined by");
});
