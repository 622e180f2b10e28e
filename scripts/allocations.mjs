// npm run allocations -- scenarios/thirteen-regions.yaml 1.6 [--set path=value …]
// Which functions allocate how much for each message, over the first virtual seconds of a scenario. Unlike times, these numbers do not depend on what else
// the machine does.

import { Session } from "node:inspector/promises";
import { parseArgs } from "node:util";
import { measure } from "../dist/measure/measure.js";
import { driverOf } from "../dist/runner/drivers.js";
import { readScenarioFile } from "../dist/runner/files/load-scenario.js";
import { run } from "../dist/simulation/run.js";

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { set: { type: "string", multiple: true, default: [] } },
});
const [file = "scenarios/thirteen-regions.yaml", seconds = "1"] = positionals;
const scenario = { ...readScenarioFile(file, values.set, { cwd: process.cwd() }), duration: Number(seconds) * 1e9 };
const measured = measure(driverOf(scenario));
let messages = 0;
const counter = {
  borrowsMessages: true,
  messageSent() {
    messages++;
  },
};

const session = new Session();
session.connect();
await session.post("HeapProfiler.startSampling", {
  samplingInterval: 16_384,
  includeObjectsCollectedByMajorGC: true,
  includeObjectsCollectedByMinorGC: true,
});
run(driverOf(scenario), { seed: 1, probes: [...measured.probes, counter] });
const { profile } = await session.post("HeapProfiler.stopSampling");

const bytes = new Map();
add(profile.head, "");
const total = [...bytes.values()].reduce((sum, size) => sum + size, 0);
console.log(
  `${Math.round(total / messages).toLocaleString("en")} bytes for each of ${messages.toLocaleString("en")} messages\n`,
);
for (const [name, size] of [...bytes].sort((a, b) => b[1] - a[1]).slice(0, 30))
  console.log(`${String(Math.round(size / messages)).padStart(6)}  ${name}`);

/** What the engine's own functions allocate counts for their callers. */
function add({ callFrame, selfSize, children }, caller) {
  const { functionName, url, lineNumber } = callFrame;
  const name = url === "" ? caller : `${functionName}  ${url.split("/").slice(-2).join("/")}:${lineNumber + 1}`;
  bytes.set(name, (bytes.get(name) ?? 0) + selfSize);
  for (const child of children) add(child, name);
}
