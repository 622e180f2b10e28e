import type { Context } from "./context.ts";
import { resolvePath } from "./file-path.ts";
import type { ReadFileAt } from "./named-file.ts";
import { isCodeFile } from "./workload/code-file.ts";
import type { ModuleCode } from "./workload/settings.ts";
import type { FieldPath } from "./written.ts";

/**
 * Reads the module named at `at`, and runs nothing. Null, with a problem, for a file that is no code; throws
 * `ScenarioError` if it cannot be read.
 */
export function moduleAt(
  { at, name, example }: { readonly at: FieldPath; readonly name: string; readonly example: string },
  readFileAt: ReadFileAt,
  { problems, written }: Context,
): ModuleCode | null {
  if (isCodeFile(name)) return codeOf(at, readFileAt);
  problems.add(at, `expected a JavaScript or TypeScript file, such as ${example}, found ${written(at)}`);
  return null;
}

/** The module with all that it imports by a relative path, so that their content is part of the scenario. */
function codeOf(at: FieldPath, readFileAt: ReadFileAt): ModuleCode {
  const { file, text } = readFileAt(at);
  const entry = file.slice(file.lastIndexOf("/") + 1);
  const texts = new Map([[entry, text]]);
  const add = (path: string): boolean => {
    try {
      if (!texts.has(path)) texts.set(path, readFileAt(at, path).text);
      return true;
    } catch {
      return false;
    }
  };
  for (const [importer, source] of texts) {
    for (const [, specifier = ""] of source.matchAll(relativeImport)) {
      // An import without a file may stand in a comment. If not, it fails when it is loaded, with its place.
      filesMeantBy(resolvePath(importer, specifier)).some(add);
    }
  }
  // A checkout on Windows is the same scenario.
  const files = [...texts].map(([path, source]) => ({ path, text: source.replaceAll("\r\n", "\n") }));
  return { folder: file.slice(0, -entry.length), files };
}

const relativeImport = /\b(?:from|import|require)(?:[\s(]|\/\*[^*]*\*\/)*["'`](\.\.?\/[^"'`\n]*)["'`]/g;

/** Imports follow Node's rules and TypeScript's. An add-on is no text, and is refused when it is loaded. */
export function filesMeantBy(path: string): string[] {
  if (path.endsWith(".node")) return [];
  return [
    ...["", ".js", ".json", ".ts", "/index.js", "/index.ts"].map((ending) => path + ending),
    path.replace(/js$/, "ts"),
  ];
}
