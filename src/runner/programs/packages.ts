import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { basename } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { moduleResolve } from "import-meta-resolve";
import type { PackageSource } from "../code/module-graph.ts";
import { deepError, outsideTurn, refuseUse } from "./life.ts";

const conditions = new Set(["node", "import"]);

/** Finds files as Node.js does. */
export const installedPackages: PackageSource = {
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
