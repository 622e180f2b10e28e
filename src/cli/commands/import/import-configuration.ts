import { existsSync } from "node:fs";
import { basename, resolve } from "node:path";
import { UserError } from "../../../kernel/user-error.ts";
import {
  ConfigurationError,
  type ConfigurationPlace,
  type ConfigurationReader,
  type ConfigurationText,
  type ReadConfiguration,
} from "../../../protocols/configuration.ts";
import { visibleLine, visibleText } from "../../../report/safe-text.ts";
import { exitCode } from "../../../runner/exit-code.ts";
import { readBundle } from "../../../runner/files/bundle.ts";
import { writeReportFile } from "../../../runner/files/report-file.ts";
import type { Io } from "../../../runner/io.ts";
import { shellCommand } from "../../../runner/shell-command.ts";
import { shippedProtocols } from "../../../scenario/protocol/registry.ts";
import { scenarioName } from "../scenario-name.ts";

export interface ImportRequest {
  /** Files, folders and archives. */
  readonly files: readonly string[];
  /** `scenario`: writes one. The others print what is known of the cluster, and write nothing. */
  readonly what: "scenario" | "text" | "json";
  readonly out: string;
  /** A table of round-trip times between sites; null to take those that nodes measured, or to assume some. */
  readonly rtt: string | null;
  readonly force: boolean;
}

export const configurationReaders: readonly ConfigurationReader[] = shippedProtocols.flatMap(
  ({ configuration }) => configuration ?? [],
);

/** Longer texts are logs and dumps. */
const maxLength = 4 * 1024 * 1024;

export interface FoundConfiguration {
  readonly reader: ConfigurationReader;
  readonly texts: readonly ConfigurationText[];
}

/** Null unless all files are texts, and one of them is the configuration of a program that a protocol knows. */
export async function findConfiguration(files: readonly string[], io: Io): Promise<FoundConfiguration | null> {
  const texts: ConfigurationText[] = [];
  for (const file of files) {
    for await (const part of readBundle(file, io)) {
      if (!("text" in part && part.isNamed && part.text.length <= maxLength)) return null;
      texts.push(part);
    }
  }
  const reader = configurationReaders.find((one) => texts.some(({ text }) => one.recognises(text)));
  return reader === undefined ? null : { reader, texts };
}

/** Makes a scenario from the settings of a real program, or prints what it would take from them. */
export async function importConfiguration(
  { reader, texts }: FoundConfiguration,
  { what, out, rtt, force }: ImportRequest,
  io: Io,
): Promise<number> {
  if (rtt !== null) throw new UserError("--rtt: a configuration names no sites; set network.sites in the scenario");
  const read = await reader.read(texts).catch((error: unknown) => {
    throw error instanceof ConfigurationError ? new UserError(visibleLine(error.message)) : error;
  });
  if (what !== "scenario") {
    io.out(what === "json" ? `${JSON.stringify(read, null, 2)}\n` : summaryOf(read));
    return exitCode.ok;
  }
  const path = resolve(io.cwd, out);
  if (!force && existsSync(path)) throw new UserError(`${out} exists already; --force overwrites it`);
  writeReportFile(path, out, scenarioOf(read, scenarioName(out), texts.map(({ name }) => basename(name)).join(", ")));
  io.out(summaryOf(read));
  io.out(
    `\nwrote ${out}; what it assumes is in its comments; run it with: ${shellCommand(["npx", "gossipsim", "run", out])}\n`,
  );
  return exitCode.ok;
}

function summaryOf({ program, preset, settings, unused, unrelated }: ReadConfiguration): string {
  const at = ({ name, file, line }: ConfigurationPlace) => `${name}, ${file}:${line}`;
  const lines = [
    `settings of ${program}, over the preset ${preset}:${settings.length === 0 ? " none that the model has" : ""}`,
    ...settings.map(({ option, value, from }) => `  ${option}: ${value}  (${at(from)})`),
    ...(unused.length + unrelated === 0 ? [] : ["not used:"]),
    ...unused.map((setting) => `  ${at(setting)}: ${setting.reason}`),
    ...(unrelated === 0 ? [] : [`  ${unrelated} ${unrelated === 1 ? "setting" : "settings"} not about gossip`]),
  ];
  return textOf(lines);
}

function scenarioOf(
  { program, preset, settings, unused, assumed }: ReadConfiguration,
  name: string,
  source: string,
): string {
  const lines = [
    `# The gossip settings of ${program}, from ${source}.`,
    `name: ${JSON.stringify(name)}`,
    "duration: 2 min",
    "",
    "protocol:",
    ...assumed.map((assumption) => `  # assumed: ${assumption}`),
    `  preset: ${preset}`,
    ...settings.map(({ option, value, from }) => `  ${option}: ${value}   # ${from.name}`),
    ...unused.map((setting) => `  # not used: ${setting.name}: ${setting.reason}`),
    "",
    "# assumed: all that follows. A configuration says nothing of the cluster's size, its network or its load.",
    "cluster: { nodes: 30, join: { first: 3 }, start: { within: 5 s } }",
    "network: { sites: { latency: 0.5 ms } }",
    "workload:",
    '  - { key: "update:{node}", size: 200 B, from: all, at: 15 s, every: 15 s, phase: random }',
    "faults:",
    "  - { at: 40 s, crash: 30 }",
  ];
  return textOf(lines);
}

/** Names come from the user's files: a line break in one must not end a comment. */
function textOf(lines: readonly string[]): string {
  return lines.map((line) => `${visibleText(line.replaceAll("\n", " "))}\n`).join("");
}
