// npm run bench:threads -- FILE [--set path=value …] [--rounds 3]
// The most that one run could gain from two threads on this machine, if its nodes were divided between them (docs/decisions/0028-one-thread.md).
//
// A first run counts the messages that each half of the nodes sends and receives in each conservative window. Then two threads simulate the scenario
// independently, but as if they were these halves: each handles as many messages as its half has in a window, and then waits for the other. They copy no message
// and merge no trace, so a real division would be slower.
import { parseArgs } from "node:util";
import { Worker } from "node:worker_threads";
import { readScenarioFile } from "../dist/files/load-scenario.js";
import { median } from "./gossip/run-case.mjs";
import { wholeNumber } from "./options.mjs";
import { divide } from "./threads/divide.mjs";

const { values: options, positionals } = parseArgs({
  allowPositionals: true,
  options: { set: { type: "string", multiple: true, default: [] }, rounds: { type: "string", default: "3" } },
});
const rounds = wholeNumber("rounds", options.rounds);
const [file = "scenarios/hundreds.yaml"] = positionals;
const scenario = readScenarioFile(file, options.set, { cwd: process.cwd() });
const { lookahead, quotas, crossing } = divide(scenario);
const total = quotas[0].at(-1) + quotas[1].at(-1);
const inWindow = (half, window) => quotas[half][window] - (quotas[half][window - 1] ?? 0);
const critical = quotas[0].reduce((sum, _, window) => sum + Math.max(inWindow(0, window), inWindow(1, window)), 0);
console.log(
  `${quotas[0].length} windows of ${(lookahead / 1e6).toFixed(2)} ms; ${Math.round(100 * crossing)} % of the messages cross; ` +
    `by the balance of the halves, two threads gain at most ${(total / critical).toFixed(2)}`,
);

const results = [];
for (let round = 0; round < rounds; round++) {
  const alone = await wallTime([[total / 2]]);
  const free = await wallTime([[total / 2], [total / 2]]);
  const inStep = await wallTime(quotas);
  results.push({ alone, free: (2 * alone) / free, inStep: (2 * alone) / inStep, share: free / inStep });
}
const shown = (key) => `${median(results, key).toFixed(2)} (${results.map((one) => one[key].toFixed(2)).join(", ")})`;
console.log(`seconds for one half by itself   ${shown("alone")}`);
console.log(`gain of two that never wait      ${shown("free")}`);
console.log(`gain of two that keep in step    ${shown("inStep")}`);
console.log(`the second gain over the first   ${shown("share")}`);

/** Seconds until a thread for each list of quotas is done. */
async function wallTime(lists) {
  const arrivals = new Int32Array(new SharedArrayBuffer(4));
  const startedAt = performance.now();
  const threads = lists.map((own) => {
    const workerData = { scenario, quotas: own, arrivals, threads: lists.length };
    const resourceLimits = { maxYoungGenerationSizeMb: 48 };
    const worker = new Worker(new URL("threads/half.mjs", import.meta.url), { workerData, resourceLimits });
    return new Promise((resolve, reject) => worker.on("exit", resolve).on("error", reject));
  });
  await Promise.all(threads);
  return (performance.now() - startedAt) / 1000;
}
