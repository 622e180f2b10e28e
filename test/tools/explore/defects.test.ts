import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { defects } from "./defects.ts";

// Only a sample of the defects is hunted, so one that no longer applies would go unnoticed.
test("each defect changes exactly one place of its source file", () => {
  const sourceOf = (file: string) => readFileSync(new URL(`../../../src/${file}`, import.meta.url), "utf8");
  const stale = defects.filter(({ file, from }) => sourceOf(file).split(from).length !== 2);
  expect(stale).toEqual([]);
});
