// @ts-check
// npm run bench -- protocols [CASE …]
// What whole runs of other protocols cost, beside the C++ model of a message (gossip/model.cpp), which stands for the machine's speed.
import { mkdtempSync, rmSync } from "node:fs";
import { availableParallelism, loadavg, tmpdir } from "node:os";
import { join } from "node:path";
import { buildModel } from "./gossip/against-model.mjs";
import { modelCost, wholeRun } from "./whole-run.mjs";

/**
 * The most processor time in seconds, given the model's microseconds here, and the most memory in MB.
 *
 * @type {Record<string, { goal: string, seconds: (model: number, messages: number) => number, megabytes?: number }>}
 */
const cases = {
  push: { goal: "4 × the model", seconds: (model, messages) => (4 * model * messages) / 1e6, megabytes: 400 },
  "memberlist-256": {
    goal: "a tenth of the real library's",
    // On a virtual clock it took 32 s, on a machine where the C++ model took 0.55 µs for a message.
    seconds: (model) => (32 / 10) * (model / 0.55),
  },
  "memberlist-2000": { goal: "real time", seconds: () => 60, megabytes: 1000 },
};

const chosen = process.argv.length > 2 ? process.argv.slice(2) : Object.keys(cases);
const folder = mkdtempSync(join(tmpdir(), "gossipsim-bench-"));
try {
  const program = buildModel(folder, 195);
  if (program === null) process.exitCode = 1;
  else for (const name of chosen) measure(name, program);
} finally {
  rmSync(folder, { recursive: true });
}

/** @type {(name: string, program: string) => void} */
function measure(name, program) {
  const wanted = cases[name];
  if (wanted === undefined) throw new Error(`unknown case ${name}; expected ${Object.keys(cases).join(", ")}`);
  const before = modelCost(program);
  const args = [`bench/protocols/${name}.yaml`, "--allow-code", "--no-charts", "--no-html", "-j", "1"];
  const { cpu, mebibytes, messages } = wholeRun(args);
  const model = (before + modelCost(program)) / 2;
  const [seconds, megabytes, each] = [wanted.seconds(model, messages), mebibytes * 1.048576, (1e6 * cpu) / messages];
  /** @type {(isReached: boolean) => string} */
  const verdict = (isReached) => (isReached ? "reached" : "NOT reached");
  const memory = wanted.megabytes ? `; goal ${wanted.megabytes} MB: ${verdict(megabytes <= wanted.megabytes)}` : "";
  console.log(
    `${name}: ${messages.toLocaleString("en")} messages; load ${loadavg()[0]?.toFixed(1)} on ${availableParallelism()} cores`,
  );
  console.log(
    `  ${cpu.toFixed(1)} s of processor time; goal ${seconds.toFixed(1)} s (${wanted.goal}): ${verdict(cpu <= seconds)}`,
  );
  console.log(`  ${each.toFixed(2)} us a message, ${(each / model).toFixed(1)} × the model's ${model.toFixed(2)} us`);
  console.log(`  ${megabytes.toFixed(0)} MB${memory}`);
}
