// @ts-check
// What the program is built from, and whether that has changed.
import { existsSync, mkdirSync, readdirSync, readFileSync, renameSync, statSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";

// An `import` would also load Web Crypto, in every command.
const { createHash, randomUUID } = process.getBuiltinModule("node:crypto");

export const root = fileURLToPath(new URL("../", import.meta.url));

const buildFiles = [
  ...["package.json", "package-lock.json", "tsconfig.json"],
  ...["build.mjs", "build-engine.mjs", "build-web.mjs", "bundle.mjs", "plain-fields.mjs"].map(
    (name) => `scripts/${name}`,
  ),
];

/**
 * Paths from the root, sorted. Hidden files are those of editors.
 *
 * @returns {string[]}
 */
export function sourceFiles() {
  /** @type {(folder: string) => string[]} */
  const under = (folder) =>
    readdirSync(root + folder, { withFileTypes: true }).flatMap((entry) => {
      if (entry.name.startsWith(".")) return [];
      if (entry.isDirectory()) return under(`${folder}/${entry.name}`);
      return /\.(?:[cm]?[jt]s|json|css|html)$/.test(entry.name) ? [`${folder}/${entry.name}`] : [];
    });
  return under("src").sort();
}

/**
 * @param {readonly string[]} files
 * @returns {string}
 */
export function digestOf(files) {
  const hash = createHash("sha256");
  for (const file of files) hash.update(`${file}\n`).update(readFileSync(root + file));
  return hash.digest("hex").slice(0, 12);
}

/**
 * Digest of the contents of everything that goes into the build. As in git's index, files are read again only when the size or a time of one has
 * changed.
 *
 * @returns {string}
 */
export function sourcesDigest() {
  const found = [...sourceFiles(), ...buildFiles].flatMap((file) => {
    const stat = statSync(root + file, { throwIfNoEntry: false });
    return stat === undefined ? [] : [{ file, line: `${file} ${stat.size} ${stat.mtimeMs} ${stat.ctimeMs}\n` }];
  });
  const stats = found.map(({ line }) => line).join("");
  const index = `${root}dist/sources.txt`;
  const known = attempt(() => readFileSync(index, "utf8"));
  if (known?.slice(13) === stats) return known.slice(0, 12);
  const digest = digestOf(found.map(({ file }) => file));
  attempt(() => replaceFile(index, `${digest}\n${stats}`));
  return digest;
}

/**
 * A reader sees the old file or the new one, never a part.
 *
 * @param {string} path
 * @param {string} content
 * @param {number} [mode]
 * @returns {void}
 */
export function replaceFile(path, content, mode = 0o644) {
  mkdirSync(dirname(path), { recursive: true });
  const temporary = `${root}dist/.${randomUUID()}`;
  writeFileSync(temporary, content, { mode });
  renameSync(temporary, path);
}

/**
 * The index only saves time: it may be missing, and the checkout may be read-only.
 *
 * @template Result
 * @param {() => Result} action
 * @returns {Result | undefined}
 */
function attempt(action) {
  try {
    return action();
  } catch {
    return undefined;
  }
}

/**
 * The absolute path of a file or folder in `src`. Throws if it is missing, so that moving it cannot silently turn off a
 * step of the build.
 *
 * @param {string} name
 * @returns {string}
 */
export function sourcePath(name) {
  const path = join(root, "src", name);
  if (!existsSync(path)) throw new Error(`a build script names src/${name}, which does not exist`);
  return path;
}

/** A digest of the code alone, so that it is the same wherever the package is built. */
export function engineDigest() {
  return digestOf(sourceFiles().filter((file) => file.endsWith(".ts")));
}
