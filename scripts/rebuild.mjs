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
  const { spawnSync } = await import("node:child_process");
  process.stderr.write("gossipsim: the sources have changed; rebuilding\n");
  // Standard input and output belong to the command.
  const { status } = spawnSync(process.execPath, [`${root}scripts/build.mjs`], { stdio: ["ignore", 2, 2] });
  if (status === 0) return "rebuilt";
  process.stderr.write('gossipsim: the build failed, so nothing was run; correct the error above, or run "npm ci"\n');
  return "failed";
}
