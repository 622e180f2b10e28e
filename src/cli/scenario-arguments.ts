import type { Options } from "yargs";
import { wrap } from "../report/text-layout.ts";
import { shellCommand } from "../runner/terminal/command-lines.ts";
import type { Io } from "../runner/terminal/io.ts";
import { defaultScenarioFile, defaultsNotice } from "../scenario/default-scenario.ts";
import type { Arguments } from "./command.ts";

/** What the commands that read scenarios have in common. */
export const setOption: Options = {
  type: "array",
  string: true,
  describe: "Override a scenario field, as in protocol.maxHops=4; may be repeated",
};

export const jobsOption: Options = {
  type: "string",
  alias: "j",
  describe: "Parallel runs (default: the number of cores); same results",
};

export const yesOption: Options = {
  type: "boolean",
  describe: "Start a run even if it needs several times this machine's memory",
};

/** The files that were named; the default scenario if there are only values to set or to vary. */
export function filesOrDefault(given: Arguments): readonly string[] {
  const files = given.list("files");
  const hasValues = ["set", "set-both", "vary"].some((option) => given.list(option).length > 0);
  return files.length === 0 && (hasValues || given.flag("print") || given.flag("real")) ? [defaultScenarioFile] : files;
}

/** The fields that people try as options of their own. */
const fieldsByOption = new Map([
  ["nodes", "cluster.nodes"],
  ["overlay", "cluster.overlay"],
  ["topology", "cluster.overlay"],
  ["preset", "protocol.preset"],
  ["protocol", "protocol.preset"],
  ["policy", "protocol.policy"],
  ["latency", "network.sites.latency"],
  ["loss", "network.loss"],
  ["duration", "duration"],
]);

/** Points from `--nodes 50` to `--set cluster.nodes=50`. Null if the option resembles no field. */
export function setHint(option: string, value: unknown): string | null {
  const field = option.includes(".") ? option : fieldsByOption.get(option);
  if (field === undefined) return null;
  return `to change the scenario, use ${shellCommand(["--set", `${field}=${typeof value === "string" ? value : "VALUE"}`])}`;
}

export function announceDefaults(files: readonly string[], given: Arguments, io: Io): void {
  if (files.includes(defaultScenarioFile) && !given.flag("quiet"))
    io.err(`${wrap(defaultsNotice, io.textWidth()).join("\n")}\n`);
}
