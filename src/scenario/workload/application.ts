import { defaultFailureTimeout, leastFailureTimeout } from "../../app/platform.ts";
import { exactDuration } from "../../kernel/units.ts";
import type { Context } from "../context.ts";
import { resolvePath } from "../file-path.ts";
import type { ReadFileAt } from "../named-file.ts";
import type { FieldPath } from "../written.ts";
import { isCodeFile } from "./code-file.ts";
import type { DeclaredWorkload } from "./schema.ts";
import type { ApplicationItem, ModuleCode } from "./settings.ts";

type Declared = Extract<DeclaredWorkload, { module: unknown } | { appKeys: unknown }>;

/** Reads an application's files, and runs nothing. Throws `ScenarioError` when its module cannot be read. */
export function resolveApplication(
  declared: Declared,
  path: FieldPath,
  { readFileAt, context }: { readonly readFileAt: ReadFileAt; readonly context: Context },
): ApplicationItem | readonly [] {
  const { options = {}, failureTimeout = defaultFailureTimeout } = declared;
  const { problems, written } = context;
  if (failureTimeout < leastFailureTimeout) {
    const at = [...path, "failureTimeout"];
    problems.add(at, `expected at least ${exactDuration(leastFailureTimeout)}, found ${written(at)}`);
  }
  if ("appKeys" in declared) return { module: null, keys: declared.appKeys, options, failureTimeout };
  const at = [...path, "module"];
  if (isCodeFile(declared.module)) return { module: codeOf(at, readFileAt), keys: ["*"], options, failureTimeout };
  problems.add(at, `expected a JavaScript or TypeScript file, such as ./app.mjs, found ${written(at)}`);
  return [];
}

/** The module with all that it imports by a relative path, so that their content is part of the scenario. */
function codeOf(at: FieldPath, readFileAt: ReadFileAt): ModuleCode {
  const { file, text } = readFileAt(at);
  const entry = file.slice(file.lastIndexOf("/") + 1);
  const texts = new Map([[entry, text]]);
  for (const [importer, source] of texts) {
    for (const [, specifier = ""] of source.matchAll(relativeImport)) {
      const path = resolvePath(importer, specifier);
      try {
        if (!texts.has(path)) texts.set(path, readFileAt(at, path).text);
      } catch {
        // It may stand in a comment. If not, the module fails when it is loaded, with the place of the import.
      }
    }
  }
  // A checkout on Windows is the same scenario.
  const files = [...texts].map(([path, source]) => ({ path, text: source.replaceAll("\r\n", "\n") }));
  return { folder: file.slice(0, -entry.length), files };
}

const relativeImport = /\b(?:from|import|require\s*\()\s*["'](\.\.?\/[^"'\n]*)["']/g;
