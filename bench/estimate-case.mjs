// node bench/estimate-case.mjs SCENARIO.yaml
// Runs a scenario to its end, and estimates that from its first three seconds. Prints one line of JSON.

import { measure } from "../dist/measure/measure.js";
import { driverOf } from "../dist/runner/drivers.js";
import { extrapolate } from "../dist/runner/extrapolate.js";
import { readScenarioFile } from "../dist/runner/files/load-scenario.js";
import { run } from "../dist/simulation/run.js";

const scenario = readScenarioFile(process.argv[2], [], { cwd: process.cwd() });
const nodes = scenario.cluster.nodes.length;
const start = processorTime();
const samples = [{ passed: 0, time: 0, membership: 0 }];
const onProgress = (time, membership) => samples.push({ passed: processorTime() - start, time, membership });
run(driverOf(scenario), { seed: scenario.seeds[0], probes: measure(driverOf(scenario)).probes, onProgress });
const total = processorTime() - start;
const seen = samples.filter(({ passed }) => passed <= 3000);
// The second half of the time in which everybody knew everybody.
const settled = samples.slice(samples.findLastIndex(({ membership }) => membership < 1) + 1);
const [from, to] = [settled[settled.length >> 1], settled.at(-1)];
console.log(
  JSON.stringify({
    name: scenario.name,
    nodes,
    stamps: scenario.protocol.highWaterStamps,
    total,
    estimate: seen.length < samples.length ? extrapolate(scenario, seen).milliseconds : total,
    settledCost: from === to ? null : ((to.passed - from.passed) * 1e9) / (to.time - from.time) / nodes ** 2,
  }),
);

function processorTime() {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1000;
}
