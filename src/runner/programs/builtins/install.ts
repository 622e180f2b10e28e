import children from "node:child_process";
import cluster from "node:cluster";
import dgram from "node:dgram";
import dns from "node:dns";
import http2 from "node:http2";
import https from "node:https";
import { createRequire } from "node:module";
import { PassThrough } from "node:stream";
import tls from "node:tls";
import threads from "node:worker_threads";
import { UserError } from "../../../kernel/user-error.ts";
import { refuseUse } from "../life.ts";
import { forbid, virtualize, virtualizeValue } from "../patch.ts";
import { virtualizeClocks } from "./clocks.ts";
import { virtualizeFiles } from "./files.ts";
import { virtualizeMachine, virtualizeProcess } from "./machine.ts";
import { virtualizeNetwork } from "./network.ts";
import { virtualizeRandomness } from "./randomness.ts";
import { virtualizeThreadPool } from "./thread-pool.ts";
import { virtualizeTimers } from "./timers.ts";

/**
 * Patches this thread's globals and built-in modules for good. Throws `UserError` if this Node.js does not allow it.
 */
export function virtualizeBuiltins(): void {
  Reflect.set(process, "noDeprecation", true);
  try {
    virtualizeNetwork();
    virtualizeThreadPool();
    virtualizeTimers();
    virtualizeClocks();
    virtualizeRandomness();
    virtualizeFiles();
    virtualizeMachine();
    virtualizeProcess();
    forbidTls();
    forbidTheRest();
  } catch (error) {
    const cause = `its internals failed the self-test (${Object(error).message})`;
    throw new UserError(`programs cannot run on Node.js ${process.version}: ${cause}; 20, 22 and 24 are tested`);
  }
}

function forbidTls(): void {
  forbid(tls, ["connect", "createServer", "Server"], "TLS (tls.*)", "use plain TCP");
  forbid(https, ["request", "get", "createServer", "Server"], "TLS (https.*)", "use plain HTTP");
  // Some HTTP clients, such as got, wrap a dummy stream when they are loaded, only to get at a class of Node.js.
  const { TLSSocket } = tls;
  virtualize(tls, "TLSSocket", (_, stream) =>
    stream instanceof PassThrough ? new TLSSocket(stream) : refuseUse("TLS (tls.TLSSocket)", "use plain TCP"),
  );
  forbid(TLSSocket.prototype, ["connect", "write", "end"], "TLS (TLSSocket.*)", "use plain TCP");
}

function forbidTheRest(): void {
  forbid(http2, ["connect", "createServer", "createSecureServer"], "HTTP/2 (http2.*)");
  forbid(
    children,
    ["spawn", "spawnSync", "exec", "execSync", "execFile", "execFileSync", "fork"],
    "a child process (child_process.*)",
  );
  forbid(cluster, ["fork"], "a child process (cluster.fork)");
  forbid(process, ["dlopen"], "a native add-on (process.dlopen)");
  forbid(process, ["kill", "abort", "chdir"], "process.*");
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
  forbid(threads.BroadcastChannel.prototype, ["postMessage"], "a BroadcastChannel");
  forbid(Atomics, ["wait", "waitAsync"], "Atomics.*");
  forbid(dgram.Socket.prototype, ["addMembership", "addSourceSpecificMembership"], "multicast (*)", "use host.seeds");
  for (const owner of [dns, dns.promises]) forbid(owner, ["lookupService"], "dns.*");
  if (process.features.inspector) forbid(createRequire(import.meta.url)("node:inspector"), ["open"], "the inspector");
  // Their connections and timers would be shared by all nodes.
  for (const name of ["fetch", "WebSocket", "EventSource"].filter((one) => one in globalThis)) {
    Object.defineProperty(globalThis, name, {
      value: function refused() {
        refuseUse(`the global ${name}`, `use the undici package's: globalThis.${name} = undici.${name}`);
      },
      writable: true,
    });
  }
  // Libraries keep quiet, or skip their setup, in what they take for somebody's worker.
  virtualizeValue(threads, "isMainThread", () => true);
  for (const name of ["parentPort", "workerData"]) virtualizeValue(threads, name, () => null);
  cluster.setMaxListeners(0);
}
