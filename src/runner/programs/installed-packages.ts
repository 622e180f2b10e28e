import { existsSync, readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { basename, dirname, resolve } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { moduleResolve } from "import-meta-resolve";
import { snappy } from "../../node/grpc/snappy.ts";
import type { PackageSource } from "../code/module-graph.ts";
import { deepError, type Life, lifeInTurn, outsideTurn, refuseUse } from "./life.ts";

const conditions = new Set(["node", "import"]);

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
  read: (file) => readFileSync(file, "utf8"),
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
