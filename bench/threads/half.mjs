// A thread of threads.mjs: runs a scenario with all probes, and waits for the other threads whenever it has handled its next quota of messages.
import { workerData } from "node:worker_threads";
import { measure } from "../../dist/measure/measure.js";
import { begin } from "../../dist/simulation/run.js";

const { scenario, quotas, arrivals, threads } = workerData;
/** About 100 µs, which is more than it takes to wake a thread. */
const spins = 10_000;

let handled = 0;
const count = () => handled++;
const probes = [...measure(scenario).probes, { borrowsMessages: true, messageSent: count, messageReceived: count }];
const { scheduler } = begin(scenario, { seed: 1, probes });
let quota = 0;
const isDone = () => handled >= quota;
for (const [window, next] of quotas.entries()) {
  quota = next;
  if (!isDone()) scheduler.run(scenario.duration, isDone);
  meet(threads * (window + 1));
}

/** A barrier: returns once the threads have arrived so many times in all. */
function meet(all) {
  if (Atomics.add(arrivals, 0, 1) + 1 === all) Atomics.notify(arrivals, 0);
  for (let turn = 0, seen = Atomics.load(arrivals, 0); seen < all; seen = Atomics.load(arrivals, 0)) {
    if (++turn > spins) Atomics.wait(arrivals, 0, seen);
  }
}
