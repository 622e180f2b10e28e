import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { costSummary } from "../scripts/docs/costs.mjs";
import { publish } from "../scripts/docs/outputs.mjs";
import { folderWith } from "./cli/support.ts";

const page = (text: string) =>
  `before\n<!-- generated: a -->\n${text}<!-- end -->\nbetween\n<!-- generated: b -->\nkept\n<!-- end -->\n`;

function project() {
  const root = folderWith({ "README.md": page("") });
  mkdirSync(join(root, "docs/images"), { recursive: true });
  writeFileSync(join(root, "docs/one.md"), page("old\n"));
  return { root, read: (file: string) => readFileSync(join(root, file), "utf8") };
}

test("a generated block is written to every page that has its markers, and nothing else changes", () => {
  const { root, read } = project();
  const output = { block: "a", text: "costs $1" };
  expect(publish(output, { check: false, root })).toEqual(["README.md (a)", "docs/one.md (a)"]);
  expect([read("README.md"), read("docs/one.md")]).toEqual([page("\ncosts $1\n\n"), page("\ncosts $1\n\n")]);
  expect(publish(output, { check: true, root })).toEqual([]);
});

test("a check names what is out of date, and writes nothing", () => {
  const { root, read } = project();
  expect(publish({ block: "a", text: "new" }, { check: true, root })).toContain("docs/one.md (a)");
  expect(read("docs/one.md")).toBe(page("old\n"));
  expect(publish({ image: "x.png", bytes: Buffer.from("x") }, { check: true, root })).toEqual(["docs/images/x.png"]);
  expect(() => read("docs/images/x.png")).toThrow("ENOENT");
});

test("a block that no page has is an error", () => {
  expect(() => publish({ block: "c", text: "" }, { check: true, root: project().root })).toThrow("generated: c");
});

test("docs/performance.md has the costs that bench/README.md records (npm run docs -- cost-summary)", async () => {
  expect((await costSummary()).flatMap((output) => publish(output, { check: true }))).toEqual([]);
});
