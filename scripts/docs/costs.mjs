// @ts-check
import { availableParallelism, cpus } from "node:os";
import { join } from "node:path";
import { table } from "./blocks.mjs";
import { gossipsim, inTemporaryFolder } from "./command-line.mjs";
import { repository } from "./outputs.mjs";

/** What is simulated, and the arguments of `run` after `scenarios/`. */
const cases = /** @type {const} */ ([
  ["10 nodes, a cold start", "quickstart.yaml"],
  ["100 nodes of 25.4, 30 s", "releases/settled.yaml --set cluster.nodes=100"],
  ["195 nodes of 25.4 in 13 regions, a cold start", "thirteen-regions.yaml"],
  ["300 nodes of 2.1, a cold start", "hundreds.yaml"],
  ["10,000 nodes, one key, no background traffic", "ten-thousand.yaml"],
]);

/**
 * Time and memory of the command line on this machine, which should be idle.
 *
 * @returns {Promise<import("./outputs.mjs").Output[]>}
 */
export async function costs() {
  const rows = [];
  for (const [what, args] of cases) {
    const { wall, cpu, mebibytes } = await usageOf(args);
    // On an idle machine a run keeps at least one core busy.
    if (wall > 1.25 * cpu + 0.5)
      throw new Error(`the machine is busy: ${args} got ${cpu.toFixed(1)} s of processor time in ${wall.toFixed(1)} s`);
    rows.push([what, `\`${args}\``, `${wall.toFixed(wall < 10 ? 1 : 0)} s`, `${Math.round(mebibytes)} MiB`]);
  }
  const processor = cpus()[0]
    ?.model.replaceAll(/\((?:R|TM)\)/g, "")
    .replaceAll(/\s+/g, " ")
    .trim();
  const machine = `${availableParallelism()} cores (${processor}) with Node.js ${process.versions.node.split(".")[0]}`;
  const method = `One \`gossipsim run\` each, timed as a whole process with all reports and charts, on ${machine}.`;
  return [
    {
      block: "costs",
      text: `${table("llrr", ["cluster", "in `scenarios/`", "time", "peak memory"], rows)}\n\n${method}`,
    },
  ];
}

/**
 * @param {string} args
 * @returns {Promise<{ wall: number, cpu: number, mebibytes: number }>}
 */
function usageOf(args) {
  return inTemporaryFolder(async (out) => {
    const nodeOptions = ["--require", join(repository, "bench/print-usage.cjs")];
    const { err } = await gossipsim(["run", ...`scenarios/${args}`.split(" "), "--out", out], { nodeOptions });
    return JSON.parse(err.trim().split("\n").at(-1) ?? "");
  });
}
