// @ts-check
import { spawnSync } from "node:child_process";
import { repository } from "./outputs.mjs";

/**
 * The tables of fields, presets and metrics. They are snapshots of test/scenario/schema, which reads the sources.
 *
 * @param {{ check: boolean }} options
 * @returns {Promise<never[]>}
 */
export async function reference({ check }) {
  const args = ["node_modules/vitest/vitest.mjs", "run", "test/scenario/schema", ...(check ? [] : ["--update"])];
  const { status, stdout, stderr } = spawnSync(process.execPath, args, { cwd: repository, encoding: "utf8" });
  if (status !== 0) throw new Error(stdout + stderr);
  return [];
}
