import { existsSync, readdirSync } from "node:fs";
import { basename, join, resolve } from "node:path";
import { UserError } from "../../kernel/user-error.ts";
import { fileError } from "../../node/files/file-error.ts";
import { visibleLine } from "../../report/safe-text.ts";
import { writeReportFile } from "../../runner/files/report-file.ts";
import { isFolder } from "../../runner/files/scenario-files.ts";
import { shellCommand } from "../../runner/terminal/command-lines.ts";
import { exitCode } from "../../runner/terminal/exit-code.ts";
import type { Io } from "../../runner/terminal/io.ts";
import { nearestName } from "../../scenario/nearest-name.ts";
import { scenarioName } from "../../scenario/scenario-name.ts";
import { readBundle } from "./bundle.ts";
import { configurationSummary } from "./configuration-summary.ts";
import { deploymentScenario, networkAssumption } from "./deployment-scenario.ts";
import { ConfigurationError, type ConfigurationText } from "./memberlist/configuration.ts";
import { readMemberlistConfiguration } from "./memberlist/read.ts";
import { isConfiguration } from "./memberlist/recognise.ts";

export interface ImportRequest {
  /** Files, folders and archives. */
  readonly files: readonly string[];
  /** `scenario`: writes one. The others print what is known of the cluster, and write nothing. */
  readonly what: "scenario" | "text" | "json";
  readonly out: string;
  /** A table of round-trip times between sites; null to take those that nodes measured, or to assume some. */
  readonly rtt: string | null;
  readonly force: boolean;
  /** From `--as`, `--cluster` and `--nodes`. */
  readonly product: string | null;
  readonly cluster: string | null;
  readonly nodes: number | null;
}

export const memberlistInputs =
  "the configuration, Helm values, manifests or Compose file of Mimir, Loki, Tempo, Cortex or Consul (name the product with --as)";

export const cockroachInputs =
  'the answer of /_status/gossip/local, a debug zip, the output of "cockroach debug gossip-values", a log, or packets that are not encrypted';

/** A long log or dump may mention anything, so a long text also has to look like a configuration from outside. */
function mayBeConfiguration({ name, text }: ConfigurationText): boolean {
  return (
    text.length <= 4 * 1024 * 1024 || /\.(?:ya?ml|hcl)$/i.test(name) || /\bapiVersion"?:/.test(text.slice(0, 65_536))
  );
}

/** Null unless all files are texts, and one of them is the configuration of a program that uses memberlist. */
export async function findConfiguration(
  { files, product }: ImportRequest,
  io: Io,
): Promise<ConfigurationText[] | null> {
  const texts = await textsOf(
    files.flatMap((path) => configurationFilesIn(path, io)),
    io,
    (text) => product !== null || mayBeConfiguration(text),
  );
  return texts.some(({ text }) => product !== null || isConfiguration(text)) ? texts : null;
}

/** Makes a scenario from the settings of a real program, or prints what it would take from them. */
export function importConfiguration(texts: readonly ConfigurationText[], request: ImportRequest, io: Io): number {
  const { what, out, rtt, files } = request;
  if (rtt !== null) throw new UserError("--rtt: not with a configuration; set network.sites in the scenario");
  const found = readConfiguration(texts, request);
  const read = { ...found, assumed: [...found.assumed, networkAssumption] };
  if (what !== "scenario") {
    io.out(what === "json" ? `${JSON.stringify(read, null, 2)}\n` : configurationSummary(read));
    return exitCode.ok;
  }
  const source = files.map((file) => basename(file)).join(", ");
  writeReportFile(outputPath(request, io), out, deploymentScenario(read, scenarioName(out), source));
  io.out(configurationSummary(read));
  io.out(`\nwrote ${out}; run it with: ${shellCommand(["npx", "gossipsim", "run", out])}\n`);
  return exitCode.ok;
}

type Choices = Pick<ImportRequest, "product" | "cluster" | "nodes">;

function readConfiguration(texts: readonly ConfigurationText[], { product, cluster, nodes }: Choices) {
  try {
    return readMemberlistConfiguration(texts, { product, cluster, nodes, nearestName });
  } catch (error) {
    throw error instanceof ConfigurationError
      ? new UserError(visibleLine(error.message), ...error.details.map((line) => `  ${visibleLine(line)}`))
      : error;
  }
}

/** Says why YAML or HCL that nothing recognized is of no use: its syntax error, or else that it shows no product. */
export async function refuseUnknownConfiguration(path: string, io: Io): Promise<void> {
  const files = configurationFilesIn(path, io).filter((name) => /\.(?:ya?ml|hcl)$/i.test(name));
  const texts = await textsOf(files, io);
  if (texts.length === 0) return;
  const deploysCockroach = ({ text }: ConfigurationText) =>
    /cockroach|\bCrdbCluster\b/i.test(text) || (/^statefulset:/m.test(text) && /^conf:/m.test(text));
  if (texts.some(deploysCockroach))
    throw new UserError(
      `${path}: this deploys CockroachDB, whose gossip is imported from a running cluster: give ${cockroachInputs}. Without a cluster, start from \`gossipsim init\``,
    );
  readConfiguration(texts, { product: null, cluster: null, nodes: null });
  throw new UserError(
    `${path}: cannot tell what this configures; expected ${memberlistInputs}; or, of CockroachDB, ${cockroachInputs}`,
  );
}

/** Where the scenario goes. Not even `--force` replaces a file that it is made from. */
export function outputPath({ out, force, files }: ImportRequest, { cwd }: Io): string {
  const path = resolve(cwd, out);
  if (files.some((file) => resolve(cwd, file) === path))
    throw new UserError(`${out} is a file to import; write the scenario to another with --out`);
  if (!force && existsSync(path)) throw new UserError(`${out} exists already; --force overwrites it`);
  return path;
}

/** Empty unless all files are wanted texts. */
async function textsOf(files: readonly string[], io: Io, isWanted = mayBeConfiguration): Promise<ConfigurationText[]> {
  const texts: ConfigurationText[] = [];
  for (const file of files) {
    for await (const part of readBundle(file, io)) {
      if (!("text" in part && part.isNamed && isWanted(part))) return [];
      texts.push(part);
    }
  }
  return texts;
}

/** Like Consul, reads a folder's files in the order of their names. Manifests may lie deeper; a chart is its values. */
function configurationFilesIn(path: string, { cwd }: Io): string[] {
  const folder = resolve(cwd, path);
  if (!isFolder(folder)) return [path];
  if (existsSync(join(folder, "Chart.yaml"))) return [join(path, "Chart.yaml"), join(path, "values.yaml")];
  try {
    const names = readdirSync(folder, { recursive: true, encoding: "utf8" });
    // Compose mounts Consul's files from any depth.
    const hasCompose = names.some((name) => /^(?:docker-)?compose\b.*\.ya?ml$/.test(name));
    const isWanted = (name: string) =>
      /^[^/\\]+\.(?:hcl|json)$|\.ya?ml$/.test(name) ||
      (hasCompose && /(?:consul|server|client|agent).*\.(?:hcl|json)$/.test(name));
    // So that compose.override.yaml follows compose.yaml, and values-prod.yaml follows values.yaml.
    const stem = (name: string) => name.replace(/\.(ya?ml)$/, " $1");
    return names
      .filter((name) => isWanted(name) && !/(?:^|[/\\])\./.test(name) && !isFolder(join(folder, name)))
      .sort((a, b) => (stem(a) < stem(b) ? -1 : 1))
      .map((name) => join(path, name));
  } catch (error) {
    throw fileError(error, path);
  }
}
