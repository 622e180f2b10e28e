// The runtime patches its thread for good. To test it in this thread, note all that it may touch, and put that back.

import { once } from "node:events";
import http2 from "node:http2";
import { createRequire, isBuiltin } from "node:module";
import net from "node:net";
import zlib from "node:zlib";
import type { Resumable } from "../../../src/kernel/resumable.ts";
import { driveOnLoop } from "../../../src/tools/programs/native/event-loop.ts";
import { activeChannels, nodeBinding } from "../../../src/tools/programs/node-internals.ts";

const require = createRequire(import.meta.url);
const modules = `_http_agent async_hooks child_process cluster crypto dgram diagnostics_channel dns dns/promises events fs
  fs/promises http http2 https inspector net os perf_hooks process sqlite stream timers timers/promises tls v8
  worker_threads zlib`;

/** Objects whose classes Node.js does not export. */
async function samples(): Promise<object[]> {
  const server = http2.createServer().listen(0, "127.0.0.1");
  await once(server, "listening");
  const session = http2.connect(`http://127.0.0.1:${server.address().port}`);
  session.request().resume();
  const [stream] = await once(server, "stream");
  stream.respond({}, { endStream: true });
  session.close();
  await new Promise((done) => server.close(done));
  const codecs = Object.keys(zlib).filter((name) => /^create(?:Deflate$|Brotli|Zstd)/.test(name));
  const handles = [...codecs.map((name) => zlib[name]()), new (require("node:dns").Resolver)()].map(
    (one) => one._handle,
  );
  return [session, stream, ...handles, setTimeout(() => {}), setImmediate(() => {})];
}

const ancestorsOf = (object: object): object[] =>
  object ? [object, ...ancestorsOf(Object.getPrototypeOf(object))] : [];
const hidden = (await samples()).flatMap((sample) => ancestorsOf(sample).slice(1));

function owners(): Set<object> {
  const roots = [
    ...modules.split(/\s+/).flatMap((name) => (isBuiltin(`node:${name}`) ? [require(`node:${name}`)] : [])),
    ...["tcp_wrap", "udp_wrap", "pipe_wrap", "process_wrap"].map(nodeBinding),
    { AbortSignal, BigInt, Date, FinalizationRegistry, Number, String },
  ];
  const classes = roots
    .flatMap((root) => Object.entries(Object.getOwnPropertyDescriptors(root)))
    .flatMap(([name, { value }]) => (/^[A-Z]/.test(name) && value?.prototype ? [value, value.prototype] : []));
  const { stdout, stderr, report, hrtime, memoryUsage } = process;
  return new Set([
    ...[globalThis, Atomics, Intl, Math, WebAssembly, crypto, crypto.subtle, performance, activeChannels()],
    ...[stdout, stderr, report, hrtime, memoryUsage, require("node:timers/promises").scheduler],
    ...[roots, classes, hidden].flat(),
  ]);
}

const codeOf = (property?: PropertyDescriptor) =>
  typeof property?.value === "function" ? property.value : (property?.get ?? property?.set);

/** Returns what restores the built-in functions and accessors to those of now. */
export function saveBuiltins(): () => void {
  const [{ noDeprecation }, selectsFamily] = [process, net.getDefaultAutoSelectFamily()];
  process.noDeprecation = true;
  const saved = [...owners()].map((owner) => [owner, { __proto__: null, ...Object.getOwnPropertyDescriptors(owner) }]);
  return () => {
    // Reading it turns the tracking of contexts back on.
    void require("node:async_hooks").AsyncLocalStorage;
    for (const [owner, before] of saved)
      for (const key of new Set([...Reflect.ownKeys(owner), ...Reflect.ownKeys(before)])) {
        if (codeOf(before[key]) === codeOf(Object.getOwnPropertyDescriptor(owner, key))) continue;
        if (key in before) Object.defineProperty(owner, key, before[key]);
        else delete owner[key];
      }
    process.noDeprecation = noDeprecation;
    net.setDefaultAutoSelectFamily(selectsFamily);
  };
}

/** Does the work as a program's thread does: outside any microtask. */
export function onLoop<Result>(work: Resumable<Result>): Promise<Result> {
  const settling = function* (resolve, reject) {
    try {
      resolve(yield* work);
    } catch (error) {
      reject(error);
    }
  };
  return new Promise((resolve, reject) => driveOnLoop(settling(resolve, reject)));
}
