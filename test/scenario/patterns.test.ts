import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { analyse } from "scslre";
import { expect, test } from "vitest";
import { repository } from "../cli/support.ts";

/** Patterns of the code that reads what people write, with the file in which each stands. */
const folder = join(repository, "src");
const patterns = readdirSync(folder, { recursive: true, encoding: "utf8" })
  .filter((file) => file.endsWith(".ts") && /^(?:scenario|observed|files|report)[\\/]|^kernel[\\/]units/.test(file))
  .flatMap((file) => {
    const text = readFileSync(join(folder, file), "utf8");
    const literal = /(?<=[(,=:?[]\s*|return )\/(?![/*])((?:\\.|\[(?:\\.|[^\]\\\n])*\]|[^/\\\n[])+)\/([a-z]*)/g;
    return [...text.matchAll(literal)].map(([, source = "", flags = ""]) => ({ file, source, flags }));
  })
  // The first puts commas into numbers that the program itself has written, the second is for folders on the command line.
  .filter(({ source }) => source !== "\\B(?=(?:\\d{3})+$)" && source !== "[/\\\\]+$");

/** Static analysis: the time that a search takes depends on the machine, and shows only what its sample texts provoke. */
function superLinearParts({ source, flags }: { source: string; flags: string }): string[] {
  return analyse({ source, flags }).reports.map(({ type, character }) => `${type} on ${character.literal.source}`);
}

test("there are patterns to test", () => {
  expect(patterns.length).toBeGreaterThan(40);
});

test.each([/^(?:a+)+$/, /^\s*\w*\s*$/, /\s+$/])("%s is known to be super-linear", (pattern) => {
  expect(superLinearParts(pattern)).not.toEqual([]);
});

test.each(patterns)("$file: /$source/ has no super-linear backtracking", (pattern) => {
  expect(superLinearParts(pattern)).toEqual([]);
});
