// What a message costs, against the model in C++ (model.cpp), both in processor time and in turn.
import { execFileSync } from "node:child_process";
import { join } from "node:path";
import { runCase } from "./run-case.mjs";

/** Virtual seconds for each program. Only the small cluster has a bound: the large one depends on who else uses the caches. */
const clusters = [
  { nodes: 30, ours: 400, model: 200, most: 16 },
  { nodes: 195, ours: 3, model: 4, most: null },
];

/** Prints a line for each cluster; false if a bound is checked and not kept, or cannot be checked. Builds the model in `folder`. */
export function compareWithModel({ folder, rounds, small, check }) {
  console.log("\nMicroseconds of processor time for a message, without probes; the best round of each.");
  let isKept = true;
  for (const cluster of small ? clusters.slice(0, 1) : clusters) {
    const program = buildModel(folder, cluster.nodes);
    if (program === null) return !check;
    const most = check ? cluster.most : null;
    let [ours, model] = [Infinity, Infinity];
    const isOver = () => most !== null && ours / model > most;
    for (let round = 0; round < rounds || (round < 4 * rounds && isOver()); round++) {
      ours = Math.min(ours, costOf(runCase("full", cluster.nodes, cluster.ours)));
      model = Math.min(model, costOf(JSON.parse(execFileSync(program, [String(cluster.model)]))));
    }
    const verdict = most === null ? "" : `, at most ${most}: ${isOver() ? "NOT KEPT" : "kept"}`;
    const costs = `gossipsim ${ours.toFixed(2)}, C++ model ${model.toFixed(2)}`;
    console.log(`  ${cluster.nodes} nodes: ${costs}, ratio ${(ours / model).toFixed(1)}${verdict}`);
    if (isOver()) isKept = false;
  }
  return isKept;
}

/** Null without a compiler. */
export function buildModel(folder, nodes) {
  const program = join(folder, `model-${nodes}`);
  try {
    execFileSync("g++", [
      "-O3",
      "-std=c++17",
      `-DNODES=${nodes}`,
      "-o",
      program,
      join(import.meta.dirname, "model.cpp"),
    ]);
    return program;
  } catch (error) {
    if (error.code !== "ENOENT") throw error;
    console.log("  The C++ model needs a compiler: apt-get install --no-install-recommends g++");
    return null;
  }
}

function costOf({ cpu, messages }) {
  return (1e6 * cpu) / messages;
}
