import { workerData } from "node:worker_threads";
import { toThread } from "../../runner/threads/thread-error.ts";
import { Waker } from "../../runner/threads/waker.ts";
import type { FormatAnswer, FormatRequest, FormatWorkerData } from "./format-thread.ts";
import { formatInThisThread } from "./formatted-files.ts";

// The entry point of the thread that `FormatThread` starts.
const { files, port, waker: memory } = workerData as FormatWorkerData;
const waker = new Waker(memory);
const made = formatInThisThread(files);
let hasFailed = false;

port.on("message", (request: FormatRequest) => {
  const page = request.type === "read" ? request.page.memory : null;
  let error: unknown = null;
  try {
    if (!hasFailed && request.type === "read") made.read(request.page);
    if (!hasFailed && request.type === "finish") made.finish();
  } catch (thrown) {
    hasFailed = true;
    error = toThread(thrown);
  }
  port.postMessage({ memory: page, error } satisfies FormatAnswer, page === null ? [] : [page]);
  waker.wake();
  if (request.type !== "read") port.close();
});
