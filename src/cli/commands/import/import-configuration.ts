import { existsSync, readdirSync } from "node:fs";
import { basename, join, resolve } from "node:path";
import { UserError } from "../../../kernel/user-error.ts";
import { fileError } from "../../../node/files/file-error.ts";
import {
  ConfigurationError,
  type ConfigurationReader,
  type ConfigurationText,
} from "../../../protocols/configuration.ts";
import { visibleLine } from "../../../report/safe-text.ts";
import { exitCode } from "../../../runner/exit-code.ts";
import { readBundle } from "../../../runner/files/bundle.ts";
import { writeReportFile } from "../../../runner/files/report-file.ts";
import { isFolder } from "../../../runner/files/scenario-files.ts";
import type { Io } from "../../../runner/io.ts";
import { shellCommand } from "../../../runner/shell-command.ts";
import { nearestName } from "../../../scenario/nearest-name.ts";
import { shippedProtocols } from "../../../scenario/protocol/registry.ts";
import { scenarioName } from "../scenario-name.ts";
import { configurationSummary } from "./configuration-summary.ts";
import { deploymentScenario, networkAssumption } from "./deployment-scenario.ts";

export interface ImportRequest {
  /** Files, folders and archives. */
  readonly files: readonly string[];
  /** `scenario`: writes one. The others print what is known of the cluster, and write nothing. */
  readonly what: "scenario" | "text" | "json";
  readonly out: string;
  /** A table of round-trip times between sites; null to take those that nodes measured, or to assume some. */
  readonly rtt: string | null;
  readonly force: boolean;
  /** From `--as` and `--nodes`. */
  readonly product: string | null;
  readonly nodes: number | null;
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
export async function findConfiguration({ files, product }: ImportRequest, io: Io): Promise<FoundConfiguration | null> {
  const texts = await textsOf(
    files.flatMap((path) => configurationFilesIn(path, io)),
    io,
  );
  const reader = configurationReaders.find((one) => texts.some(({ text }) => product !== null || one.recognises(text)));
  return reader === undefined ? null : { reader, texts };
}

/** Makes a scenario from the settings of a real program, or prints what it would take from them. */
export async function importConfiguration(
  configuration: FoundConfiguration,
  request: ImportRequest,
  io: Io,
): Promise<number> {
  const { what, out, rtt, files, product, nodes } = request;
  if (rtt !== null) throw new UserError("--rtt: not with a configuration; set network.sites in the scenario");
  const found = await readConfiguration(configuration, product, nodes);
  const read = { ...found, assumed: [...found.assumed, networkAssumption] };
  if (what !== "scenario") {
    io.out(what === "json" ? `${JSON.stringify(read, null, 2)}\n` : configurationSummary(read));
    return exitCode.ok;
  }
  writeReportFile(
    outputPath(request, io),
    out,
    deploymentScenario(read, scenarioName(out), files.map((file) => basename(file)).join(", ")),
  );
  io.out(configurationSummary(read));
  io.out(`\nwrote ${out}; run it with: ${shellCommand(["npx", "gossipsim", "run", out])}\n`);
  return exitCode.ok;
}

function readConfiguration({ reader, texts }: FoundConfiguration, product: string | null, nodes: number | null) {
  return reader.read(texts, { product, nodes, nearestName }).catch((error: unknown) => {
    throw error instanceof ConfigurationError ? new UserError(visibleLine(error.message)) : error;
  });
}

/** Says why YAML or HCL that nothing recognized is of no use: its syntax error, or else that it shows no product. */
export async function refuseUnknownConfiguration(path: string, io: Io): Promise<void> {
  const files = configurationFilesIn(path, io).filter((name) => /\.(?:ya?ml|hcl)$/i.test(name));
  const texts = await textsOf(files, io);
  if (texts.length === 0) return;
  for (const reader of configurationReaders) await readConfiguration({ reader, texts }, null, null);
  const expected = configurationReaders.map(({ reads }) => reads).join("; or ");
  throw new UserError(`${path}: cannot tell what this configures; expected ${expected}`);
}

/** Where the scenario goes. Not even `--force` replaces a file that it is made from. */
export function outputPath({ out, force, files }: ImportRequest, { cwd }: Io): string {
  const path = resolve(cwd, out);
  if (files.some((file) => resolve(cwd, file) === path))
    throw new UserError(`${out} is a file to import; write the scenario to another with --out`);
  if (!force && existsSync(path)) throw new UserError(`${out} exists already; --force overwrites it`);
  return path;
}

/** Empty unless all files are texts. */
async function textsOf(files: readonly string[], io: Io): Promise<ConfigurationText[]> {
  const texts: ConfigurationText[] = [];
  for (const file of files) {
    for await (const part of readBundle(file, io)) {
      if (!("text" in part && part.isNamed && part.text.length <= maxLength)) return [];
      texts.push(part);
    }
  }
  return texts;
}

/** Like Consul, reads a folder's files in the order of their names. Manifests may lie deeper; a chart is its values. */
function configurationFilesIn(path: string, { cwd }: Io): string[] {
  const folder = resolve(cwd, path);
  if (!isFolder(folder)) return [path];
  if (existsSync(join(folder, "Chart.yaml"))) return [join(path, "values.yaml")];
  try {
    return readdirSync(folder, { recursive: true, encoding: "utf8" })
      .filter(
        (name) =>
          /^[^/\\]+\.(?:hcl|json)$|\.ya?ml$/.test(name) && !/(?:^|[/\\])\./.test(name) && !isFolder(join(folder, name)),
      )
      .sort()
      .map((name) => join(path, name));
  } catch (error) {
    throw fileError(error, path);
  }
}
