#!/usr/bin/env node
import { existsSync } from "node:fs";
import * as nodeModule from "node:module";

// Node.js 22.1 and newer cache compiled code: before anything else is loaded.
(nodeModule as { readonly enableCompileCache?: () => void }).enableCompileCache?.();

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
  const cwd = workingDirectory();
  if (cwd === null) {
    process.stderr.write("gossipsim: the working directory does not exist any more\n");
    process.exitCode = 4;
    return;
  }
  const { processIo } = await import("./process-io.ts");
  const io = processIo(cwd);
  const { main } = await import("./cli.ts");
  process.exitCode = await main(process.argv.slice(2), io);
}

function workingDirectory(): string | null {
  try {
    return process.cwd();
  } catch {
    return null;
  }
}
