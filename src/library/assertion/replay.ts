import { resolve } from "node:path";
import { UserError } from "../../kernel/user-error.ts";
import { fnv1a } from "../../report/fnv.ts";
import { settingsOf } from "../../report/run/record.ts";
import { hasModule } from "../../runner/code/permission.ts";
import { loadScenarios } from "../../runner/files/load-scenarios.ts";
import { writeReportFile } from "../../runner/files/report-file.ts";
import { scenarioTextIn } from "../../runner/files/scenario-text.ts";
import { runCommand } from "../../runner/terminal/command-lines.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import type { WrittenMapping } from "../../scenario/written.ts";
import type { Origin } from "../scenario-origin.ts";

/**
 * The shell command that repeats a run. Where no file can describe it, as with a function for `app`, the call that
 * does. A scenario without a file gets one.
 */
export function replayCommand(scenario: Scenario, origin: Origin | undefined, seed: number, cwd: string): string {
  const source = origin !== undefined && "tree" in origin ? saved(scenario.name, origin.tree, cwd) : origin;
  if (source === undefined || !describes(source, scenario, cwd))
    return `await assertScenario(scenario, { ...options, seed: ${seed}, baseline: false })`;
  return runCommand(source.file, seed, source.set, ...(hasModule(scenario) ? ["--allow-code"] : []));
}

type FileOrigin = Extract<Origin, { file: string }>;

/** Whether the command line would simulate this very scenario. */
function describes({ file, set }: FileOrigin, scenario: Scenario, cwd: string): boolean {
  return loadScenarios([file], set, { cwd }).loaded.some((one) => settingsOf(one.scenario) === settingsOf(scenario));
}

const folder = "reports/replays";

function saved(name: string, tree: WrittenMapping, cwd: string): FileOrigin | undefined {
  const text = scenarioTextIn(folder, tree, ["The scenario of a failed test."], cwd);
  const file = writeReplayFile(name, "yaml", text, cwd);
  return file === undefined ? undefined : { file, set: [] };
}

/** Returns the file's path; undefined if it cannot be written. */
export function writeReplayFile(name: string, extension: string, text: string, cwd: string): string | undefined {
  // Tests often vary a scenario under one name.
  const file = `${folder}/${name}-${fnv1a(text)}.${extension}`;
  try {
    writeReportFile(resolve(cwd, file), file, text);
    return file;
  } catch (error) {
    // A read-only folder must not hide why the test failed.
    if (error instanceof UserError) return undefined;
    throw error;
  }
}
