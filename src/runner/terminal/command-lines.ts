import { defaultScenarioFile } from "../../scenario/default-scenario.ts";
import type { Io } from "./io.ts";

/** The command that repeats runs of a scenario with these seeds. */
export function runCommand(
  file: string,
  seed: number | readonly number[],
  overrides: readonly string[],
  ...more: string[]
) {
  return scenarioCommand("run", file, [...seedOptions([seed].flat()), ...setOptions(overrides), ...more]);
}

/** The command that repeats a sweep; `seeds` is null when the scenario sets them. */
export function sweepCommand(
  file: string,
  seeds: readonly number[] | null,
  overrides: readonly string[],
  ...more: string[]
) {
  return scenarioCommand("sweep", file, [...seedOptions(seeds), ...setOptions(overrides), ...more]);
}

/** A command that repeats runs needs the same permission to run their modules. */
export function codeOption({ code }: Pick<Io, "code">): string[] {
  return code === "allowed" ? ["--allow-code"] : [];
}

function scenarioCommand(command: "run" | "sweep", file: string, options: readonly string[]): string {
  return shellCommand(["npx", "gossipsim", command, ...fileArguments([file]), ...options]);
}

export function setOptions(overrides: readonly string[]): string[] {
  return overrides.flatMap((override) => ["--set", override]);
}

/** A single number after --seeds would be a count. */
export function seedOptions(seeds: readonly number[] | null): string[] {
  if (seeds === null) return [];
  return seeds.length === 1 ? ["--seed", String(seeds[0])] : ["--seeds", seeds.join(",")];
}

/** The default scenario is run by naming no file. */
export function fileArguments(files: readonly string[]): string[] {
  return files.filter((file) => file !== defaultScenarioFile);
}

/** Joins words into a command line, quoted for a POSIX shell. */
export function shellCommand(words: readonly string[]): string {
  return words.map(quoted).join(" ");
}

function quoted(word: string): string {
  return /^[\w./@+=:,%-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`;
}
