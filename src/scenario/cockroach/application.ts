import { exactDuration } from "../../kernel/units.ts";
import { defaultFailureTimeout, leastFailureTimeout } from "../../node/app/platform.ts";
import type { Context } from "../context.ts";
import { moduleAt } from "../module-code.ts";
import type { ReadFileAt } from "../named-file.ts";
import type { DeclaredWorkload } from "../workload/schema.ts";
import type { ApplicationItem } from "../workload/settings.ts";
import type { FieldPath } from "../written.ts";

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
  const named = { at: [...path, "module"], name: declared.module, example: "./app.mjs" };
  const module = moduleAt(named, readFileAt, context);
  return module === null ? [] : { module, keys: ["*"], options, failureTimeout };
}
