// @ts-check
// The program calls this before every command. A package does not contain it, so only a checkout pays for the check.
import { root, sourcesDigest } from "./sources.mjs";

/**
 * Builds the program if `built`, the digest of the sources in the running bundle, is not that of the present sources.
 *
 * @param {string} built
 * @returns {Promise<"current" | "rebuilt" | "failed">}
 */
export async function rebuildIfStale(built) {
  if (sourcesDigest() === built) return "current";
  return (await rebuild("the sources have changed; rebuilding")) ? "rebuilt" : "failed";
}

/**
 * Builds the program, or says why it cannot.
 *
 * @param {string} notice
 * @returns {Promise<boolean>}
 */
export async function rebuild(notice) {
  if (!hasBundler()) {
    process.stderr.write('gossipsim: the build tools are not installed; run "npm ci --include=dev"\n');
    return false;
  }
  const { spawnSync } = await import("node:child_process");
  process.stderr.write(`gossipsim: ${notice}\n`);
  // Standard input and output belong to the command.
  const { status } = spawnSync(process.execPath, [`${root}scripts/build.mjs`], { stdio: ["ignore", 2, 2] });
  if (status === 0) return true;
  process.stderr.write('gossipsim: the build failed, so nothing was run; correct the error above, or run "npm ci"\n');
  return false;
}

/** @returns {boolean} */
function hasBundler() {
  try {
    import.meta.resolve("rolldown");
    return true;
  } catch {
    return false;
  }
}
