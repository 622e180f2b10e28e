import type { Options } from "yargs";
import { UserError } from "../kernel/user-error.ts";
import { wrap } from "../report/text-layout.ts";
import type { Io } from "../runner/io.ts";
import { defaultScenarioFile, defaultsNotice } from "../scenario/default-scenario.ts";
import type { Arguments } from "./command.ts";

/** What the commands that read scenarios have in common. */
export const setOption: Options = {
  type: "array",
  string: true,
  describe: "Replace one value of the scenarios, as in protocol.maxHops=4; may be repeated",
};

export const yesOption: Options = {
  type: "boolean",
  describe: "Start even a run that needs several times this machine's memory",
};

export function requireFiles(given: Arguments, command: string): readonly string[] {
  const files = filesOrDefault(given);
  if (files.length > 0) return files;
  throw new UserError(`${command}: expected at least one scenario file; "gossipsim list" shows the built-in ones`);
}

/** The files that were named; the default scenario if there are only values to set or to vary. */
export function filesOrDefault(given: Arguments): readonly string[] {
  const files = given.list("files");
  const hasValues = given.list("set").length + given.list("vary").length > 0;
  return files.length === 0 && (hasValues || given.flag("print")) ? [defaultScenarioFile] : files;
}

export function announceDefaults(
  { files, quiet }: { readonly files: readonly string[]; readonly quiet: boolean },
  io: Io,
): void {
  if (files.includes(defaultScenarioFile) && !quiet) io.err(`${wrap(defaultsNotice, io.textWidth()).join("\n")}\n`);
}
