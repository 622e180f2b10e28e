// @ts-check
// npm run bench -- probes [--rounds 5 --core 0]
// What the probes of `gossipsim run` add to the processor time of a simulation. The runs with and without them share one core, as in compare.mjs, since
// runs in turn differ by more than the probes cost. This needs `taskset` (Linux); --in-turn does without.

import { execFile } from "node:child_process";
import { fileURLToPath } from "node:url";
import { parseArgs, promisify } from "node:util";
import { assertDefined } from "#built/kernel/assert";
import { measure } from "#built/measure/measure";
import { driverOf } from "#built/runner/drivers";
import { readScenarioFile } from "#built/runner/files/load-scenario";
import { run } from "#built/simulation/run";
import { median, v8Flags } from "./gossip/run-case.mjs";
import { wholeNumber } from "./options.mjs";
import { repository } from "./whole-run.mjs";

/** @type {Record<string, readonly [file: string, ...overrides: string[]]>} */
const cases = {
  "100 nodes in 13 regions, 60 s": ["scenarios/thirteen-regions.yaml", "cluster.nodes=100", "stop="],
  "195 nodes in 13 regions, 60 s": ["scenarios/thirteen-regions.yaml", "stop="],
  "200 nodes in one site, 60 s": ["scenarios/releases/settled.yaml", "cluster.nodes=200", "duration=60s"],
};

const { values: options } = parseArgs({
  options: {
    rounds: { type: "string", default: "5" },
    core: { type: "string", default: "0" },
    "in-turn": { type: "boolean", default: false },
    case: { type: "string" },
    probes: { type: "string" },
  },
});

if (options.case !== undefined) console.log(timeOfRun(options.case, options.probes === "all"));
else for (const name of Object.keys(cases)) await compare(name, wholeNumber("rounds", options.rounds));

/** @type {(name: string, count: number) => Promise<void>} */
async function compare(name, count) {
  const rounds = [];
  while (rounds.length < count) {
    const [all, none] = options["in-turn"]
      ? [await timeOfProcess(name, "all"), await timeOfProcess(name, "none")]
      : await Promise.all([timeOfProcess(name, "all"), timeOfProcess(name, "none")]);
    rounds.push({ none, added: 100 * (all / none - 1) });
  }
  const each = rounds.map(({ added }) => added.toFixed(0)).join(", ");
  const without = median(rounds, "none").toFixed(1);
  console.log(`${name}: probes add ${median(rounds, "added").toFixed(0)} % (${each}) to ${without} s`);
}

/** @type {(name: string, probes: "all" | "none") => Promise<number>} */
async function timeOfProcess(name, probes) {
  const args = [...v8Flags, fileURLToPath(import.meta.url), "--case", name, "--probes", probes];
  const { stdout } = options["in-turn"]
    ? await promisify(execFile)(process.execPath, args)
    : await promisify(execFile)("taskset", ["-c", options.core, process.execPath, ...args]);
  return Number(stdout);
}

/** @type {(name: string, isMeasured: boolean) => number} */
function timeOfRun(name, isMeasured) {
  const [file, ...overrides] = assertDefined(cases[name]);
  const scenario = readScenarioFile(file, overrides, { cwd: repository });
  const probes = isMeasured ? measure(driverOf(scenario)).probes : [];
  const before = process.cpuUsage();
  run(driverOf(scenario), { seed: 1, probes });
  const { user, system } = process.cpuUsage(before);
  return (user + system) / 1e6;
}
