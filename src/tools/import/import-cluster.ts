import { basename, dirname, relative, resolve } from "node:path";
import { parseDuration } from "../../kernel/units.ts";
import { SystemError, UserError } from "../../kernel/user-error.ts";
import { visibleText } from "../../report/safe-text.ts";
import { fileReader, withUserErrors } from "../../runner/files/load-scenario.ts";
import { writeReportFile } from "../../runner/files/report-file.ts";
import { shellCommand } from "../../runner/terminal/command-lines.ts";
import { exitCode } from "../../runner/terminal/exit-code.ts";
import type { Io } from "../../runner/terminal/io.ts";
import { defaults } from "../../scenario/defaults.ts";
import { scenarioName } from "../../scenario/scenario-name.ts";
import { parseLatencyTable } from "../../scenario/sites/latency-table.ts";
import { type BundledText, readBundle } from "./bundle.ts";
import { gossipIn } from "./capture/gossip-in.ts";
import { clusterJson } from "./cluster-report/json.ts";
import { clusterInFull, clusterSummary } from "./cluster-report/terminal.ts";
import { asUserError, ObservationError, type ObservedCluster } from "./cockroach/cluster.ts";
import { ClusterObserver, heardInfo } from "./cockroach/observer.ts";
import type { MeasuredSites } from "./cockroach/places.ts";
import { scenarioText } from "./cockroach/scenario.ts";
import { observeText } from "./cockroach/sources.ts";
import {
  cockroachInputs,
  findConfiguration,
  type ImportRequest,
  importConfiguration,
  memberlistInputs,
  outputPath,
  refuseUnknownConfiguration,
} from "./import-configuration.ts";

/** Makes a scenario from the gossip data or the configuration of a real cluster, or prints the data. */
export async function importCluster(request: ImportRequest, io: Io): Promise<number> {
  const { what, out } = request;
  const configuration = await findConfiguration(request, io);
  if (configuration !== null) return importConfiguration(configuration, request, io);
  const cluster = await readCluster(request.files, io);
  if (request.nodes !== null || request.product !== null)
    throw new UserError(
      "--as and --nodes go with configuration files; resize this scenario with --set cluster.nodes=N",
    );
  if (request.cluster !== null) throw new UserError("--cluster goes with configuration files");
  if (what !== "scenario") {
    io.out(what === "json" ? clusterJson(cluster) : clusterInFull(cluster));
    return exitCode.ok;
  }
  const path = outputPath(request, io);
  const rtt = withUserErrors(() => (request.rtt === null ? null : measuredSites(request.rtt, path, io)));
  const source = request.files.map((file) => basename(file)).join(", ");
  const text = asUserError(null, () => scenarioText(cluster, { name: scenarioName(out), source, rtt }));
  writeReportFile(path, out, text);
  io.out(clusterSummary(cluster));
  if (rtt !== null) io.out(visibleText(`\nread ${rtt.reading.join("\n  ")}\n`));
  const assumptions = text.split("\n").filter((line) => /^\s*# assumed:/.test(line)).length;
  const hint = assumptions === 0 ? "" : `; what it assumes is in its comments`;
  io.out(`\nwrote ${out}${hint}; run it with: ${shellCommand(["npx", "gossipsim", "run", out])}\n`);
  return exitCode.ok;
}

async function readCluster(files: readonly string[], io: Io): Promise<ObservedCluster> {
  const observer = new ClusterObserver({ isContinuous: false });
  for (const file of files) await readInto(observer, file, io);
  const cluster = observer.cluster();
  if (cluster.nodes.length === 0 && cluster.infos.length === 0)
    throw new UserError(
      [`${files.join(", ")}: no node and no info in it`, ...cluster.skipped.slice(0, 1)].join("; not used: "),
    );
  return cluster;
}

async function readInto(observer: ClusterObserver, file: string, io: Io): Promise<void> {
  const problems: string[] = [];
  let hasGossip = false;
  for await (const part of readBundle(file, io)) {
    if ("problem" in part) problems.push(part.problem);
    else if ("capture" in part) hasGossip = observeCapture(part.capture, observer) || hasGossip;
    else if (part.isNamed) hasGossip = asUserError(file, () => observeText(part.text, observer)) !== null;
    else hasGossip = observePart(part, observer, problems) || hasGossip;
  }
  if (hasGossip) {
    for (const problem of problems) observer.skip(problem);
    return;
  }
  if (problems.length === 0) await refuseUnknownConfiguration(file, io);
  throw new UserError(
    problems[0] ??
      `${file}: found no gossip of a CockroachDB cluster; expected ${cockroachInputs}; or ${memberlistInputs}`,
  );
}

/** Whether there is gossip among the packets. */
function observeCapture(capture: Buffer, observer: ClusterObserver): boolean {
  const connections = gossipIn(capture);
  for (const { client, server, infos, roundTrip, isOpen } of connections) {
    observer.node(client);
    observer.node({ id: server, address: "" });
    if (isOpen) observer.connection({ client: client.id, server });
    if (roundTrip !== null) observer.roundTrip({ from: client.id, to: server, duration: roundTrip });
    for (const info of infos) observer.info(heardInfo(info));
  }
  return connections.length > 0;
}

/** Whether the text has gossip in it. One damaged file of a bundle does not spoil the others. */
function observePart({ name, text }: BundledText, observer: ClusterObserver, problems: string[]): boolean {
  try {
    return observeText(text, observer) !== null;
  } catch (error) {
    if (!(error instanceof ObservationError)) throw error;
    problems.push(`${name}: ${error.message}`);
    return false;
  }
}

/** The scenario refers to the table by its path relative to the scenario's folder. */
function measuredSites(file: string, scenario: string, io: Io): MeasuredSites & { readonly reading: string[] } {
  let text: string;
  try {
    text = fileReader(io)(file);
  } catch (error) {
    if (error instanceof SystemError) throw error;
    throw new UserError(`${file}: ${error instanceof Error ? error.message : error}`);
  }
  const { names, reading = file, remarks } = parseLatencyTable(file, text, { within: parseDuration(defaults.within) });
  return {
    file: relative(dirname(scenario), resolve(io.cwd, file)).replaceAll("\\", "/"),
    names,
    reading: [reading, ...remarks],
  };
}
