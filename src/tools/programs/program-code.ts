import { existsSync, readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { basename, dirname, join, resolve } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { moduleResolve } from "import-meta-resolve";
import { assertDefined } from "../../kernel/assert.ts";
import { second, type Time } from "../../kernel/time.ts";
import { formatDuration } from "../../kernel/units.ts";
import { decodedText } from "../../node/files/read-file.ts";
import { snappy } from "../../node/grpc/snappy.ts";
import type { Program } from "../../protocols/program.ts";
import { failureIn } from "../../runner/code/loader.ts";
import { conditions, ModuleGraph, type PackageSource } from "../../runner/code/module-graph.ts";
import { programDeclarations } from "../../runner/code/user-code.ts";
import { resolvePath } from "../../scenario/file-path.ts";
import { programOfNode } from "../../scenario/protocol/group-programs.ts";
import { protocolModuleOf, writtenOptionsOf } from "../../scenario/protocol/settings.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import type { ModuleCode } from "../../scenario/workload/settings.ts";
import type { ProtocolCode, SystemRun } from "../../simulation/code.ts";
import type { HostedProcess } from "../../simulation/hosted/process.ts";
import type { SystemProtocol } from "../../simulation/system.ts";
import { globalObjectOf } from "./builtins/global-object.ts";
import { deepError, Life, lifeInTurn, outsideTurn, type ProgramCluster, refuseUse } from "./life.ts";
import { SharedLoop } from "./native/event-loop.ts";
import { PublishedValues } from "./published-values.ts";
import { RunningProgram } from "./running-program.ts";

export interface ProgramSetup extends Pick<ProgramCluster, "disks" | "onSend"> {
  /** A test takes the errors of nodes here, so that the others can still be read. Without it they are thrown. */
  readonly onError?: ((error: unknown) => void) | undefined;
}

/** An estimate makes several runs in one thread. */
let runs = 0;

/** A scenario's program as a protocol. The thread's built-ins must have been virtualized. */
export function programCode(scenario: Scenario, setup: ProgramSetup): ProtocolCode {
  const module = assertDefined(protocolModuleOf(scenario) ?? undefined);
  const graph = new ModuleGraph(module, installedPackages);
  const load = async (life: Life): Promise<Program> => {
    const global = globalObjectOf(life);
    const { exports } = await graph.evaluateAsync(
      { global, globalThis: global },
      programOfNode(scenario, life.host.id).entry,
    );
    const program = typeof exports === "function" ? exports : Object(exports).default;
    if (typeof program === "function") return program;
    throw new TypeError("expected a program as the default export: export default async function (host) { … }");
  };
  return {
    protocol: programDeclarations(scenario),
    options: writtenOptionsOf(scenario),
    failure(error, at) {
      const described = failureIn(moduleOfNode(scenario, at?.node ?? 1))(error, at);
      // "fetch failed" says nothing without its cause.
      const [reason = ""] = String(Object(error).cause?.message ?? "").split("\n", 1);
      if (String(Object(error).message).includes(reason)) return described;
      const message = `${described.message}: ${reason}`;
      return Object.assign(described, { message, lines: [message] });
    },
    load: (run) => programProtocol(run, setup, load),
  };
}

/** The scenario's code, with the node's own program as its first file. */
function moduleOfNode(scenario: Scenario, node: number): ModuleCode {
  const { folder, files } = assertDefined(protocolModuleOf(scenario) ?? undefined);
  const { entry } = programOfNode(scenario, node);
  return { folder, files: files.toSorted((a, b) => Number(b.path === entry) - Number(a.path === entry)) };
}

function programProtocol(run: SystemRun, setup: ProgramSetup, load: (life: Life) => Promise<Program>): SystemProtocol {
  const { scenario } = run;
  const lives = new Map<number, Life>();
  const { disks, onSend, onError } = setup;
  const onFailure = (life: Life, thrown: unknown) => {
    const error = blamingAddOn(life, thrown);
    if (onError === undefined) throw error;
    onError(life.host.failure(error));
  };
  const cluster = { run, lives, onSend, onFailure, loop: new SharedLoop(), disks: join(disks, String(++runs)) };
  /** The nodes that have exited with an error, and have not been restarted. */
  const exits = new Map<number, { readonly time: Time; readonly error: unknown }>();
  const optionsOf = (node: number) => programOfNode(scenario, node).options;
  const programs = new Map<number, RunningProgram>();
  const context = { optionsOf, values: new PublishedValues(), hasCalls: false };
  return {
    ...programDeclarations(scenario),
    start(host) {
      const life = new Life(host as HostedProcess, cluster);
      lives.set(host.id, life);
      exits.delete(host.id);
      life.host.onExit = () => {
        if (life.abnormalExit !== null)
          exits.set(host.id, { time: host.now(), error: life.host.failure(life.abnormalExit) });
        cluster.loop.whenFree(() => {
          for (const release of life.resources) release();
        });
        lives.delete(host.id);
        programs.delete(host.id);
      };
      const program = new RunningProgram(life, context, load);
      programs.set(host.id, program);
      return program;
    },
    call: (node, ...call) => assertDefined(programs.get(node)).call(...call),
    stopAtOnce: (node) => programs.get(node)?.stopAtOnce(),
    nativeWork: cluster.loop,
    finish(endTime) {
      // A test sees that a node is down. A gate would only see fewer bytes, and pass.
      for (const { time, error } of exits.values()) if (onError === undefined && time <= endTime) throw error;
      checkStarts(endTime, [...programs.values()], scenario);
    },
  };
}

/** A node that was restarted near the end may still be starting; one that took half the run, or a minute, is stuck. */
function checkStarts(now: Time, programs: readonly RunningProgram[], scenario: Scenario): void {
  const stuck = programs.find(
    ({ node, life }) => node === null && !life.host.isPaused && life.startedAt < Math.max(now / 2, now - 60 * second),
  );
  if (stuck === undefined) return;
  const module = moduleOfNode(scenario, stuck.life.host.id);
  const { path, text } = assertDefined(module.files[0]);
  const line = 1 + text.split("\n").findIndex((one) => /^\s*(?:export default|module\.exports)\b/.test(one));
  const error = new Error(
    `the start never settled: its promise has been pending since ${formatDuration(stuck.life.startedAt)}`,
  );
  error.stack = `${resolvePath(module.folder, path)}:${line || 1}`;
  throw failureIn(module)(error, { node: stuck.life.host.id, time: now });
}

/** The add-on that a package of each process has last asked for. */
const missedAddOns = new WeakMap<Life, { readonly message: string; readonly turn: number }>();

/** Finds files as Node.js does. */
export const installedPackages: PackageSource = {
  resolve(specifier, importer, isImport) {
    const file = outsideTurn(() => locate(specifier, importer, isImport));
    if (!file.endsWith(".node")) return file;
    const [what, life] = [`a native add-on (${basename(file)})`, lifeInTurn()];
    if (life === null || !importer.includes("node_modules")) refuseUse(what);
    // Packages often catch this, and fall back on JavaScript.
    const message = `${what} cannot be simulated`;
    missedAddOns.set(life, { message, turn: life.turns });
    throw deepError(message);
  },
  read: (file) => decodedText(readFileSync(file)),
  substitutes: new Map([["snappy", inlineSnappy]]),
};

/** The library's own add-on has no state, so all nodes can share it, as long as it stays off the thread pool. */
function inlineSnappy(): object {
  const library = outsideTurn(snappy);
  if (library === null) throw new Error("snappy has no build for this machine");
  const { compressSync, uncompressSync } = library;
  return {
    compressSync,
    uncompressSync,
    compress: async (...values: Parameters<typeof compressSync>) => compressSync(...values),
    uncompress: async (...values: Parameters<typeof uncompressSync>) => uncompressSync(...values),
  };
}

/** A loader of add-ons replaces our error by its own, which reads like a broken installation. */
export function blamingAddOn(life: Life, error: unknown): unknown {
  const missed = missedAddOns.get(life);
  if (missed?.turn !== life.turns || !(error instanceof Error) || error.message === missed.message) return error;
  if (!/\n +at .*/.exec(error.stack ?? "")?.[0].includes("node_modules")) return error;
  const explained = new Error(`${missed.message}, and then a package failed: ${error.message}`, { cause: error });
  return Object.assign(explained, { stack: error.stack });
}

function locate(specifier: string, importer: string, isImport: boolean): string {
  try {
    // `require` has the proper error for a built-in module that this Node.js lacks.
    if (specifier.startsWith("node:")) createRequire(importer)(specifier);
    if (!isImport) return createRequire(importer).resolve(specifier);
    return fileURLToPath(moduleResolve(specifier, pathToFileURL(importer), conditions));
  } catch (error) {
    // The command may be installed elsewhere than the program.
    if (specifier === "gossipsim/gossip") return createRequire(import.meta.url).resolve(specifier);
    if (specifier.startsWith("node:") || !/\.[cm]?ts$/.test(importer)) throw error;
    return locateForTypeScript(specifier, importer, error as Error);
  }
}

/** TypeScript names a file by its output, by its folder, or without an extension. */
function locateForTypeScript(specifier: string, importer: string, error: Error): string {
  const sources = [specifier.replace(/(?:\.([cm]?)[jt]s)?$/, ".$1ts"), `${specifier}/index.ts`, `${specifier}.tsx`];
  const source = sources.map((path) => resolve(dirname(importer), path)).find(existsSync);
  if (specifier.startsWith(".") && source !== undefined) return source;
  try {
    return createRequire(importer).resolve(specifier);
  } catch {
    if (!specifier.startsWith("."))
      error.message += "; if it is in the `paths` of tsconfig.json, bundle the program first";
    throw error;
  }
}
