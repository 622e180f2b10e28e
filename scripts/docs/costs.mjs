// @ts-check
import { execFileSync } from "node:child_process";
import { join } from "node:path";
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
