#!/usr/bin/env node
import { existsSync } from "node:fs";
import { fileURLToPath } from "node:url";
import v8 from "node:v8";
import { setEnvironmentData } from "node:worker_threads";
import { orNull } from "../kernel/or-null.ts";
import { CodeCache, codeCacheKey } from "../runner/threads/code-cache.ts";
import type * as Program from "./run-process.ts";
import { tuneV8 } from "./tune-v8.ts";

// Node.js would exit with 1, which means that an expectation was violated.
process.on("uncaughtException", (error: unknown) => {
  process.stderr.write(`${error instanceof Error ? error.stack : String(error)}\n\ngossipsim: internal error\n`);
  process.exit(3);
});

/** The digest of the sources, which scripts/bundle.mjs puts into the bundle. */
declare const bundledSources: string | undefined;

const build = await checkBuild();
if (build === "current") await runCommand();
else if (build === "failed") process.exitCode = 3;
// This file has been replaced, and under another address it is loaded anew.
else await import(new URL(`?${process.hrtime.bigint()}`, import.meta.url).href);

/** A checkout never runs a bundle that differs from its sources. An installed package has no such script. */
async function checkBuild(): Promise<"current" | "rebuilt" | "failed"> {
  const script = new URL("../../scripts/rebuild.mjs", import.meta.url);
  if (typeof bundledSources === "undefined" || !existsSync(script)) return "current";
  const { rebuildIfStale } = await import(script.href);
  return rebuildIfStale(bundledSources);
}

async function runCommand(): Promise<void> {
  // Before anything else is loaded: yargs asks for it at once.
  const cwd = orNull(() => process.cwd());
  if (cwd === null) {
    process.stderr.write("gossipsim: the working directory does not exist any more\n");
    process.exitCode = 4;
    return;
  }
  tuneV8();
  if (typeof bundledSources === "undefined") await (await import("./run-process.ts")).runProcess(cwd);
  else await runBundle(bundledSources, cwd);
}

async function runBundle(digest: string, cwd: string): Promise<void> {
  const folder = codeCacheFolder(digest);
  if (folder !== undefined) setEnvironmentData(codeCacheKey, folder);
  const cache = new CodeCache(folder);
  const program = cache.load(fileURLToPath(new URL(`./run-process.${digest}.cjs`, import.meta.url))) as typeof Program;
  cache.save(await program.runProcess(cwd));
}

/** The cache is beside the bundle, so whoever can write it could also change the program. */
function codeCacheFolder(digest: string): string | undefined {
  const { env, versions, platform, arch } = process;
  if (env.NODE_DISABLE_COMPILE_CACHE || env.NODE_V8_COVERAGE || versions.bun || versions.deno) return undefined;
  const runtime = [versions.node, platform, arch, v8.cachedDataVersionTag()].join("-");
  return fileURLToPath(new URL(`../code-cache/${digest}/${runtime}`, import.meta.url));
}
