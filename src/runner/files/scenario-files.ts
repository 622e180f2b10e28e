import { readdirSync, statSync } from "node:fs";
import { join, resolve } from "node:path";
import { orNull } from "../../kernel/or-null.ts";
import { UserError } from "../../kernel/user-error.ts";
import { fileError } from "../../node/files/file-error.ts";
import { scenarioNamed } from "./named-scenario.ts";

/**
 * Expands folders into the scenario files (`*.yaml`, `*.yml`) below them, sorted by name; keeps files as they are.
 * Throws `UserError`.
 */
export function scenarioFiles(named: readonly string[], cwd: string): string[] {
  return named.flatMap((name) => {
    const path = scenarioNamed(name, cwd);
    if (!isFolder(resolve(cwd, path))) return [name];
    const found = filesIn(path, cwd);
    if (found.length === 0) throw new UserError(`${path}: expected a folder with scenario files (*.yaml), found none`);
    return found;
  });
}

function filesIn(folder: string, cwd: string): string[] {
  try {
    const names = readdirSync(resolve(cwd, folder), { recursive: true, encoding: "utf8" });
    const scenarios = names.map((name) => name.replaceAll("\\", "/")).filter((name) => /\.ya?ml$/.test(name));
    return scenarios.sort().map((name) => join(folder, name).replaceAll("\\", "/"));
  } catch (error) {
    throw fileError(error, folder);
  }
}

/** False also when the path cannot be accessed: reading it gives the error. */
export function isFolder(path: string): boolean {
  return orNull(() => statSync(path))?.isDirectory() ?? false;
}
