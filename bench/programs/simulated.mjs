// @ts-check
// Simulates one scenario in a process of its own, and prints its bytes and its cost.
const { defineScenario, simulateAll } = await import(new URL("../../dist/bundle/index.js", import.meta.url).href);

const { runs } = await simulateAll(defineScenario(JSON.parse(String(process.argv[2]))), { allowCode: true, jobs: 1 });
const { "bytes.total": payload, "bytes.wire": wire } = runs[0].metrics;
const { userCPUTime, systemCPUTime, maxRSS } = process.resourceUsage();
console.log(JSON.stringify({ payload, wire, seconds: (userCPUTime + systemCPUTime) / 1e6, mebibytes: maxRSS / 1024 }));
