import { createHash } from "node:crypto";
import { existsSync, readdirSync, readFileSync, realpathSync } from "node:fs";
import { isBuiltin } from "node:module";
import { dirname, join, resolve } from "node:path";
import type { ModuleCode } from "../../scenario/workload/settings.ts";

/**
 * The installed packages that a module's files import, by name: the version, a space, and a digest of the package's
 * code and of the versions of all its dependencies. The code counts because a workspace's package changes without a new
 * version. Runs nothing.
 */
export function packagesOf({ folder, files }: ModuleCode, cwd: string): Record<string, string> {
  const found = new Map<string, string>();
  for (const { path, text } of files) {
    for (const [, name = ""] of text.matchAll(packageImport)) {
      if (found.has(name) || isBuiltin(name) || name === "gossipsim") continue;
      const root = installedAt(name, dirname(resolve(cwd, folder, path)));
      if (root !== null) found.set(name, identityOf(root));
    }
  }
  return Object.fromEntries([...found].sort(([a], [b]) => (a < b ? -1 : 1)));
}

const packageImport = /\b(?:from|import|(?:import|require)\s*\()\s*["']((?:@[\w.-]+\/)?\w[\w.-]*)["'/]/g;

/** `require.resolve` cannot find the folder of a package whose `exports` hide its package.json. */
function installedAt(name: string, from: string): string | null {
  const root = join(from, "node_modules", name);
  if (existsSync(join(root, "package.json"))) return realpathSync(root);
  return dirname(from) === from ? null : installedAt(name, dirname(from));
}

function identityOf(root: string): string {
  try {
    const hash = createHash("sha256").update(dependencyVersions(root).join());
    for (const file of codeFiles(root)) hash.update(readFileSync(file, "utf8").replaceAll("\r\n", "\n"));
    return `${manifestOf(root).version ?? "unversioned"} ${hash.digest("hex").slice(0, 8)}`;
  } catch {
    // If the damage matters, the run reports it with the line of the import.
    return "unreadable";
  }
}

function dependencyVersions(root: string): string[] {
  const roots = new Set([root]);
  const versions = new Set<string>();
  for (const folder of roots) {
    const { name, version, dependencies, peerDependencies } = manifestOf(folder);
    versions.add(`${name}@${version}`);
    for (const dependency of Object.keys({ ...dependencies, ...peerDependencies }))
      roots.add(installedAt(dependency, folder) ?? root);
  }
  return [...versions].sort();
}

function codeFiles(folder: string): string[] {
  return readdirSync(folder, { withFileTypes: true })
    .filter(({ name }) => name !== "node_modules" && !name.startsWith("."))
    .sort((a, b) => (a.name < b.name ? -1 : 1))
    .flatMap((entry) => {
      const path = join(folder, entry.name);
      if (entry.isDirectory()) return codeFiles(path);
      return entry.isFile() && /(?<!\.d)\.[cm]?[jt]s$/.test(entry.name) ? [path] : [];
    });
}

interface Manifest {
  readonly name?: string;
  readonly version?: string;
  readonly dependencies?: object;
  readonly peerDependencies?: object;
}

function manifestOf(root: string): Manifest {
  return JSON.parse(readFileSync(join(root, "package.json"), "utf8").replace(/^\ufeff/, ""));
}
