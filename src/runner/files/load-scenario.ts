import { resolve } from "node:path";
import { SystemError, UserError } from "../../kernel/user-error.ts";
import { readTextFile, sizeLimit } from "../../node/files/read-file.ts";
import { defaultScenario, defaultScenarioFile } from "../../scenario/default-scenario.ts";
import type { ScenarioSource } from "../../scenario/layers.ts";
import { nearestName } from "../../scenario/nearest-name.ts";
import { parseScenario } from "../../scenario/parse.ts";
import type { ResolveOptions } from "../../scenario/resolve.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { ScenarioError } from "../../scenario/scenario-error.ts";
import { isCodeFile } from "../../scenario/workload/code-file.ts";
import { builtInNames, isName, scenarioNamed } from "./named-scenario.ts";
import type { Source } from "./piped.ts";

/** Reads and checks a scenario file. Throws `ScenarioError`, also when the file cannot be read. */
export function readScenarioFile(
  file: string,
  overrides: readonly string[],
  source: Source,
  options?: ResolveOptions,
): Scenario {
  return parseScenario(readSource(file, overrides, source), options);
}

/**
 * Reads a scenario, given by its file or its name, without parsing it. Throws `ScenarioError` when it cannot be read,
 * or `SystemError`.
 */
export function readSource(named: string, overrides: readonly string[], source: Source): ScenarioSource {
  const file = scenarioNamed(named, source.cwd);
  const read = fileReader(source);
  return { file, text: file === defaultScenarioFile ? defaultScenario : readScenario(file, read), read, overrides };
}

/**
 * Returns a function that reads files. It throws an `Error` that says what is wrong, without the path, or a
 * `SystemError` with it.
 */
export function fileReader({ cwd, piped, code, onRead }: Source): (path: string) => string {
  return (path) => {
    if (code === "refused" && isCodeFile(path)) throw new Error("it is code, which runs only with --allow-code");
    onRead?.(path);
    try {
      return piped?.get(path) ?? readTextFile(resolve(cwd, path), sizeLimit.scenario);
    } catch (error) {
      throw error instanceof SystemError ? new SystemError(`${path}: ${error.message}`) : error;
    }
  };
}

function readScenario(file: string, read: (path: string) => string): string {
  try {
    return read(file);
  } catch (error) {
    if (error instanceof SystemError) throw error;
    const isMissing = Object((error as Error).cause).code === "ENOENT";
    const meant = isMissing && isName(file) ? nearestName(file, builtInNames()) : undefined;
    const hint = meant === undefined ? "" : `; did you mean the built-in scenario "${meant}"?`;
    throw new ScenarioError({ file, line: 0, column: 0 }, (error as Error).message + hint);
  }
}

/** Runs `read`, and turns a `ScenarioError` into the `UserError` that a command reports. */
export function withUserErrors<Result>(read: () => Result): Result {
  try {
    return read();
  } catch (error) {
    throw error instanceof ScenarioError ? new UserError(...error.lines) : error;
  }
}
