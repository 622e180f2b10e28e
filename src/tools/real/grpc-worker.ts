import { parentPort, workerData } from "node:worker_threads";
import { assertDefined } from "../../kernel/assert.ts";
import { Waker } from "../../runner/threads/waker.ts";
import { serveRun } from "./serve-run.ts";

// The entry point of a worker thread.
serveRun(assertDefined(parentPort ?? undefined), new Waker(workerData));
