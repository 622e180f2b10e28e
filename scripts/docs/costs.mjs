// @ts-check
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { table } from "./blocks.mjs";
import { repository } from "./outputs.mjs";

/**
 * One round of `npm run bench -- costs` on this machine, which should be idle.
 *
 * @returns {Promise<import("./outputs.mjs").Output[]>}
 */
export async function costs() {
  const args = [join(repository, "bench/costs.mjs"), "--rounds", "1"];
  return [{ block: "costs", text: execFileSync(process.execPath, args, { encoding: "utf8", stdio: "pipe" }) }];
}

/**
 * The columns of bench/README.md's table of whole runs that a user needs, and the machine that measured them.
 *
 * @returns {Promise<import("./outputs.mjs").Output[]>}
 */
export async function costSummary() {
  const page = readFileSync(join(repository, "bench/README.md"), "utf8");
  const [, measured, machine] = /^<!-- generated: costs -->\n\n([\s\S]*?)\n\n(.*), at a load of/m.exec(page) ?? [];
  if (measured === undefined) throw new Error("bench/README.md has no table of whole runs");
  const [head = [], , ...rows] = measured.split("\n").map((line) => line.split("|").map((cell) => cell.trim()));
  const columns = ["cluster", "processor time", "wall time", "peak memory"];
  const cells = rows.map((row) => columns.map((name) => row[head.indexOf(name)] ?? ""));
  return [{ block: "cost-summary", text: `${table("lrrr", columns, cells)}\n\n${machine}.` }];
}
