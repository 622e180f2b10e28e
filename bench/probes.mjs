// @ts-check
// npm run bench:probes [-- --rounds 5]
// What the probes of `gossipsim run` add to the processor time of a simulation. Each run has a process of its own, with and without them in turn.
import { parseArgs } from "node:util";
import { readScenarioFile } from "../dist/files/load-scenario.js";
import { measure } from "../dist/measure/measure.js";
import { run } from "../dist/simulation/run.js";
import { median, runNode } from "./gossip/run-case.mjs";
import { wholeNumber } from "./options.mjs";
import { repository } from "./whole-run.mjs";

const { values: options } = parseArgs({
  options: { rounds: { type: "string", default: "5" }, probes: { type: "string" } },
});

if (options.probes === undefined) compare(wholeNumber("rounds", options.rounds));
else console.log(JSON.stringify({ cpu: timeOfRun(options.probes === "all") }));

/** @type {(count: number) => void} */
function compare(count) {
  const rounds = Array.from({ length: count }, () => {
    const [all, none] = ["all", "none"].map((probes) => runNode("../probes.mjs", "--probes", probes).cpu);
    return { all, none, added: 100 * (all / none - 1) };
  });
  const [all, none] = ["all", "none"].map((key) => median(rounds, key).toFixed(1));
  const each = rounds.map(({ added }) => added.toFixed(0)).join(", ");
  console.log(`100 nodes of 25.4 in 13 regions, 60 s: ${all} s with probes, ${none} s without`);
  console.log(`probes add ${median(rounds, "added").toFixed(0)} % (${each})`);
}

/** @type {(isMeasured: boolean) => number} */
function timeOfRun(isMeasured) {
  const overrides = ["cluster.nodes=100", "stop="];
  const scenario = readScenarioFile("scenarios/thirteen-regions.yaml", overrides, { cwd: repository });
  const probes = isMeasured ? measure(scenario).probes : [];
  const before = process.cpuUsage();
  run(scenario, { seed: 1, probes });
  const { user, system } = process.cpuUsage(before);
  return (user + system) / 1e6;
}
