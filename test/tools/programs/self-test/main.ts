// Runs all checks in a thread, as programs run, and fails with the first that does. `build.mjs` makes a script of it.

import { isMainThread, parentPort, Worker } from "node:worker_threads";
import { driveOnLoop } from "../../../../src/tools/programs/native/event-loop.ts";
import { basicChecks } from "./basics.ts";
import { testInternals } from "./checks.ts";
import { featureChecks } from "./features.ts";

function* report() {
  try {
    yield* testInternals({ ...basicChecks, ...featureChecks });
    parentPort.postMessage(null);
  } catch (error) {
    parentPort.postMessage(error.message);
  }
}

if (isMainThread) {
  process.exitCode = 1;
  new Worker(new URL(import.meta.url)).on("message", (failure) => {
    console.log(`Node.js ${process.version}: ${failure ?? "the internals work"}`);
    process.exit(failure === null ? 0 : 1);
  });
} else driveOnLoop(report());
