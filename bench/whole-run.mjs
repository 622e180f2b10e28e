// @ts-check
import { execFileSync, spawnSync } from "node:child_process";
import { mkdtempSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

/**
 * @typedef {object} Usage
 * @property {number} cpu Seconds, of all threads.
 * @property {number} wall Seconds.
 * @property {number} mebibytes
 * @property {number} messages 0 for a comparison.
 */

export const repository = join(import.meta.dirname, "..");

/**
 * What `gossipsim run` or `compare` takes as a whole process. Paths in `args` are those of the checkout.
 *
 * @param {readonly string[]} args
 * @param {{ checkout?: string | undefined, node?: string | undefined, command?: string | undefined }} [program]
 * @returns {Usage}
 */
export function wholeRun(args, { checkout = repository, node = process.execPath, command = "run" } = {}) {
  const out = mkdtempSync(join(tmpdir(), "gossipsim-bench-"));
  try {
    const program = ["--require", join(import.meta.dirname, "print-usage.cjs"), "dist/bundle/gossipsim.js"];
    const { error, status, stderr } = spawnSync(node, [...program, command, ...args, "--out", out], {
      cwd: checkout,
      env: { ...process.env, GOSSIPSIM_CACHE: "off" },
      encoding: "utf8",
    });
    if (status !== 0) throw error ?? new Error(stderr);
    const usage = JSON.parse(stderr.trim().split("\n").at(-1) ?? "");
    if (command !== "run") return { ...usage, messages: 0 };
    const [name = ""] = readdirSync(out);
    const [run] = JSON.parse(readFileSync(join(out, name, "report.json"), "utf8")).runs;
    return { ...usage, messages: run.measurements.bytes.messages };
  } finally {
    rmSync(out, { recursive: true });
  }
}

/**
 * Microseconds of processor time for a message in the built C++ model.
 *
 * @param {string} program
 * @returns {number}
 */
export function modelCost(program) {
  const { cpu, messages } = JSON.parse(execFileSync(program, ["4"], { encoding: "utf8" }));
  return (1e6 * cpu) / messages;
}
