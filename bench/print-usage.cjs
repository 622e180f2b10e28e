// For node --require: prints what the whole process has used, as the last line of its standard error.
const { writeSync } = require("node:fs");
const { isMainThread } = require("node:worker_threads");

if (isMainThread) {
  process.on("exit", () => {
    const { userCPUTime, systemCPUTime, maxRSS } = process.resourceUsage();
    const usage = { cpu: (userCPUTime + systemCPUTime) / 1e6, wall: process.uptime(), mebibytes: maxRSS / 1024 };
    writeSync(2, `\n${JSON.stringify(usage)}\n`);
  });
}
