import { spawnSync } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { sourcesDigest } from "../scripts/sources.mjs";
import { tier } from "./tier.ts";

const repository = fileURLToPath(new URL("../", import.meta.url));

/** Builds the program once, before any test file: each that starts it would otherwise rebuild it. */
export default function build(): void {
  // Only the long tests start the program from single modules, which take most of the time.
  // Checking them would take four times as long, and is left to `npm run types`.
  if (tier !== "fast") runScript("build:modules", "--noCheck");
  if (!isBuilt()) runScript("build:program");
}

function runScript(script: string, ...options: string[]): void {
  const { status } = spawnSync("npm", ["run", script, "--silent", "--", ...options], {
    cwd: repository,
    stdio: "inherit",
    shell: process.platform === "win32",
  });
  if (status !== 0) throw new Error(`npm run ${script} failed, so the tests would run an old program`);
}

/** Installing builds the program too. */
function isBuilt(): boolean {
  const program = join(repository, "dist/bundle/gossipsim.js");
  return existsSync(program) && readFileSync(program, "utf8").includes(sourcesDigest());
}
