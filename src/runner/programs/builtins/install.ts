import children from "node:child_process";
import cluster from "node:cluster";
import dgram from "node:dgram";
import dns from "node:dns";
import { createRequire } from "node:module";
import v8 from "node:v8";
import threads from "node:worker_threads";
import type { Resumable } from "../../../kernel/resumable.ts";
import { UserError } from "../../../kernel/user-error.ts";
import { trackContextsOnDemand } from "../async-context.ts";
import { lifeInTurn } from "../life.ts";
import { watchInternalTimers } from "../node-internals.ts";
import { forbid, virtualize, virtualizeValue } from "../patch.ts";
import { basicChecks } from "../self-test/basics.ts";
import { virtualizeBroadcastChannel } from "./broadcast-channel.ts";
import { virtualizeClocks } from "./clocks.ts";
import { virtualizeFetch } from "./fetch.ts";
import { virtualizeFiles } from "./files.ts";
import { virtualizeLocale } from "./locale.ts";
import { virtualizeMachine } from "./machine.ts";
import { separateModuleState } from "./module-state.ts";
import { virtualizeNetwork } from "./network.ts";
import { virtualizeOutput } from "./output.ts";
import { virtualizePerformance } from "./performance.ts";
import { virtualizeProcess } from "./process.ts";
import { virtualizeRandomness } from "./randomness.ts";
import { confineSqlite } from "./sqlite.ts";
import { virtualizeThreadPool } from "./thread-pool.ts";
import { virtualizeTimers } from "./timers.ts";

/**
 * Patches this thread's globals and built-in modules for good. Throws `UserError` if this Node.js fails the checks.
 */
export function* virtualizeBuiltins(checks = basicChecks): Resumable {
  Reflect.set(process, "noDeprecation", true);
  try {
    isolateEventLoop();
    yield* virtualizeNetwork(checks);
    virtualizeThreadPool();
    virtualizeTimers();
    virtualizeLocale();
    virtualizeClocks();
    virtualizeRandomness();
    virtualizeFiles();
    virtualizeMachine();
    virtualizeProcess();
    virtualizeOutput();
    virtualizePerformance();
    virtualizeFetch();
    virtualizeBroadcastChannel();
    confineSqlite();
    separateModuleState();
    trackContextsOnDemand();
    forbidTheRest();
  } catch (error) {
    const cause = `its internals failed the self-test (${Object(error).message})`;
    throw new UserError(`programs cannot run on Node.js ${process.version}: ${cause}; 20, 22, 24 and 26 are tested`);
  }
}

/** When the real loop turns, neither the real clock nor the garbage collector may have a say in what happens. */
function isolateEventLoop(): void {
  watchInternalTimers(() => {
    const life = lifeInTurn();
    if (life !== null) life.usesLoop = true;
  });
  virtualize(FinalizationRegistry.prototype, "register", () => {});
  const targets = new WeakMap<object, unknown>();
  globalThis.WeakRef = new Proxy(WeakRef, {
    construct(Real, values, target) {
      const reference = Reflect.construct(Real, values, target);
      targets.set(reference, values[0]);
      return reference;
    },
  });
}

function forbidTheRest(): void {
  forbid(
    children,
    ["spawn", "spawnSync", "exec", "execSync", "execFile", "execFileSync", "fork"],
    "a child process (child_process.*)",
  );
  forbid(cluster, ["fork"], "a child process (cluster.fork)");
  forbid(process, ["dlopen"], "a native add-on (process.dlopen)");
  forbid(process, ["execve", "abort", "chdir"], "process.*");
  forbid(threads, ["Worker"], "a worker thread");
  // Packages make channels that they never use, and the simulator's own must keep working.
  const { MessageChannel } = threads;
  for (const owner of [threads, globalThis]) {
    virtualize(owner, "MessageChannel", () => {
      const channel = new MessageChannel();
      for (const port of [channel.port1, channel.port2]) forbid(port, ["postMessage"], "a MessageChannel");
      return channel;
    });
  }
  forbid(v8, ["writeHeapSnapshot"], "v8.*");
  forbid(process.report, ["writeReport"], "process.report.*");
  forbid(Atomics, ["wait", "waitAsync"], "Atomics.*");
  forbid(dgram.Socket.prototype, ["addMembership", "addSourceSpecificMembership"], "multicast (*)", "use host.seeds");
  for (const owner of [dns, dns.promises]) forbid(owner, ["lookupService"], "dns.*");
  if (process.features.inspector) forbid(createRequire(import.meta.url)("node:inspector"), ["open"], "the inspector");
  // Libraries keep quiet, or skip their setup, in what they take for somebody's worker.
  virtualizeValue(threads, "isMainThread", () => true);
  for (const name of ["parentPort", "workerData"]) virtualizeValue(threads, name, () => null);
  cluster.setMaxListeners(0);
}
