import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { basename } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { moduleResolve } from "import-meta-resolve";
import { assertDefined } from "../../kernel/assert.ts";
import { second, type Time } from "../../kernel/time.ts";
import { formatDuration } from "../../kernel/units.ts";
import type { Program } from "../../protocols/program.ts";
import { resolvePath } from "../../scenario/file-path.ts";
import { protocolModuleOf, writtenOptionsOf } from "../../scenario/protocol/settings.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import type { ModuleCode } from "../../scenario/workload/settings.ts";
import type { ProtocolCode } from "../../simulation/code.ts";
import type { HostedProcess } from "../../simulation/hosted/process.ts";
import type { SystemProtocol } from "../../simulation/system.ts";
import { failureIn } from "../code/loader.ts";
import type { PackageSource } from "../code/module-graph.ts";
import { ModuleGraph } from "../code/module-graph.ts";
import { programDeclarations } from "../code/user-code.ts";
import { globalObjectOf } from "./builtins/global-object.ts";
import { deepError, Life, outsideTurn, type ProgramCluster, refuseUse } from "./life.ts";
import { PublishedValues } from "./published-values.ts";
import { RunningProgram } from "./running-program.ts";

/** A scenario's program as a protocol. The thread's built-ins must have been virtualized. */
export function programCode(scenario: Scenario, onSend: ProgramCluster["onSend"]): ProtocolCode {
  const module = assertDefined(protocolModuleOf(scenario) ?? undefined);
  const graph = new ModuleGraph(module, installedPackages);
  const load = async (life: Life): Promise<Program> => {
    const global = globalObjectOf(life);
    const { exports } = await graph.evaluateAsync({ global, globalThis: global });
    const program = typeof exports === "function" ? exports : Object(exports).default;
    if (typeof program === "function") return program;
    throw new TypeError("expected a program as the default export: export default async function (host) { … }");
  };
  return {
    protocol: programDeclarations(scenario),
    options: writtenOptionsOf(scenario),
    failure: failureIn(module),
    load: (run) => programProtocol({ run, onSend }, module, load),
  };
}

function programProtocol(
  shared: Omit<ProgramCluster, "lives">,
  module: ModuleCode,
  load: (life: Life) => Promise<Program>,
): SystemProtocol {
  const { scenario } = shared.run;
  const cluster = { ...shared, lives: new Map<number, Life>() };
  const programs = new Map<number, RunningProgram>();
  const context = { options: writtenOptionsOf(scenario), values: new PublishedValues(), hasCalls: false };
  return {
    ...programDeclarations(scenario),
    start(host) {
      const life = new Life(host as HostedProcess, cluster);
      cluster.lives.set(host.id, life);
      life.host.onExit = () => {
        cluster.lives.delete(host.id);
        programs.delete(host.id);
      };
      const program = new RunningProgram(life, context, load);
      programs.set(host.id, program);
      return program;
    },
    call: (node, ...call) => assertDefined(programs.get(node)).call(...call),
    finish: (endTime) => checkStarts(endTime, [...programs.values()], module),
  };
}

/** A node that was restarted near the end may still be starting; one that took half the run, or a minute, is stuck. */
function checkStarts(now: Time, programs: readonly RunningProgram[], module: ModuleCode): void {
  const stuck = programs.find(
    ({ hasStarted, life }) =>
      !hasStarted && !life.host.isPaused && life.startedAt < Math.max(now / 2, now - 60 * second),
  );
  if (stuck === undefined) return;
  const { path, text } = assertDefined(module.files[0]);
  const line = 1 + text.split("\n").findIndex((one) => /^\s*(?:export default|module\.exports)\b/.test(one));
  const error = new Error(
    `the start never settled: its promise has been pending since ${formatDuration(stuck.life.startedAt)}`,
  );
  error.stack = `${resolvePath(module.folder, path)}:${line || 1}`;
  throw failureIn(module)(error, { node: stuck.life.host.id, time: now });
}

const conditions = new Set(["node", "import"]);

/** Finds files as Node.js does. */
const installedPackages: PackageSource = {
  resolve(specifier, importer, isImport) {
    const file = outsideTurn(() => locate(specifier, importer, isImport));
    if (!file.endsWith(".node")) return file;
    const what = `a native add-on (${basename(file)})`;
    // Packages often catch this, and fall back on JavaScript.
    throw importer.includes("node_modules") ? deepError(`${what} cannot be simulated`) : refuseUse(what);
  },
  read: (file) => readFileSync(file, "utf8"),
};

function locate(specifier: string, importer: string, isImport: boolean): string {
  if (!isImport) return createRequire(importer).resolve(specifier);
  try {
    return fileURLToPath(moduleResolve(specifier, pathToFileURL(importer), conditions));
  } catch (error) {
    if (!/\.[cm]?ts$/.test(importer) || !specifier.startsWith(".")) throw error;
    // TypeScript names a file by its output, or without an extension.
    return createRequire(importer).resolve(specifier.replace(/(?:\.([cm]?)[jt]s)?$/, ".$1ts"));
  }
}
