import { closeSync, openSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { append, GrowingFile } from "../../../src/runner/files/growing-file.ts";
import { folderWith } from "../../cli/support.ts";

test("a file that is abandoned after it was finished does not close another one", () => {
  const folder = folderWith();
  const file = new GrowingFile(join(folder, "first"), "first");
  append(file.open, "whole");
  file.finish();
  // The system gives the number of the closed descriptor to one of the next files.
  const others = Array.from({ length: 10 }, (_, index) => openSync(join(folder, `${index}`), "w"));
  file.abandon();
  expect(() => {
    for (const other of others) writeFileSync(other, "open");
  }).not.toThrow();
  for (const other of others) closeSync(other);
});
