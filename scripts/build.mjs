// @ts-check
// Builds the program: dist/bundle and dist/web. `--clean` removes earlier builds, as a package needs it.
//
// Programs may run from the bundle meanwhile, and other builds may run too. So every file but the entry points has the digest of its sources in its
// name, and the entry points are replaced last: a process loads all its code, and that of its threads, from one whole build.

import { readdirSync, rmSync, statSync } from "node:fs";
import { replaceFile, root, sourcesDigest } from "./sources.mjs";

const [{ buildEngine }, { buildPage, buildPlayground }, { bundle }] = await Promise.all([
  import("./build-engine.mjs"),
  import("./build-web.mjs"),
  import("./bundle.mjs"),
]).catch((/** @type {NodeJS.ErrnoException} */ error) => {
  if (error.code !== "ERR_MODULE_NOT_FOUND") throw error;
  console.error(
    "gossipsim: the build needs the devDependencies, which NODE_ENV=production omits; run npm ci --include=dev",
  );
  process.exit(1);
});

const folder = `${root}dist/bundle/`;

/** A long sweep still loads code from its own build when it ends. */
const keptBuilds = process.argv.includes("--clean") ? 1 : 20;

const { web, files } = await buildUnchanged().catch((/** @type {Error} */ error) => {
  // The message shows the place in the sources; the stack would only show the bundler.
  console.error(error.message);
  process.exit(1);
});
for (const [name, content] of Object.entries(web)) replaceFile(`${root}dist/web/${name}`, content);
for (const [name, content] of [...files].sort(([a], [b]) => rankOf(a) - rankOf(b)))
  replaceFile(folder + name, content, name === "gossipsim.js" ? 0o755 : 0o644);
removeOldBuilds();
removeCodeCache();

/**
 * Builds again if a source changes meanwhile, since the result would not be what its digest says.
 *
 * @returns {Promise<{ web: Record<string, string>, files: Map<string, string> }>}
 */
async function buildUnchanged() {
  for (;;) {
    const digest = sourcesDigest();
    const [report, playground, engine, files] = await Promise.all([
      buildPage(),
      buildPlayground(),
      buildEngine(),
      bundle(digest),
    ]);
    if (sourcesDigest() === digest)
      return { web: { "report.html": report, "playground.html": playground, "engine.js": engine }, files };
  }
}

/**
 * The program comes last of all, since it tells whether the build is up to date.
 *
 * @param {string} name
 * @returns {number}
 */
function rankOf(name) {
  return name === "gossipsim.js" ? 2 : buildOf(name) === undefined ? 1 : 0;
}

/**
 * @param {string} name
 * @returns {string | undefined}
 */
function buildOf(name) {
  return /\.([\da-f]{12})\.c?js$/.exec(name)?.[1];
}

/** @returns {void} */
function removeOldBuilds() {
  const others = readdirSync(folder).filter((name) => !files.has(name));
  /** @type {(name: string) => number} */
  const timeOf = (name) => statSync(folder + name, { throwIfNoEntry: false })?.mtimeMs ?? 0;
  const newestFirst = others.map((name) => ({ name, time: timeOf(name) })).sort((a, b) => b.time - a.time);
  const builds = [...new Set(newestFirst.flatMap(({ name }) => buildOf(name) ?? []))].slice(0, keptBuilds - 1);
  for (const name of others) if (!builds.includes(buildOf(name) ?? "")) rmSync(folder + name, { force: true });
}

/** @returns {void} */
function removeCodeCache() {
  try {
    rmSync(`${root}dist/code-cache`, { recursive: true, force: true });
  } catch {
    // A command is writing to it, or another user owns it. Entries of other builds are never read.
  }
}
