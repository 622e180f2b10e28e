import crypto from "node:crypto";
import dgram from "node:dgram";
import diagnostics from "node:diagnostics_channel";
import http from "node:http";
import http2 from "node:http2";
import net from "node:net";
import tls from "node:tls";
import { promisify } from "node:util";
import zlib from "node:zlib";
import { afterEach, beforeAll, expect, test } from "vitest";
import { virtualizeBuiltins } from "../../../../src/tools/programs/builtins/install.ts";
import { blockNativeHandles, nodeBinding, symbolOn } from "../../../../src/tools/programs/node-internals.ts";
import { onLoop, saveBuiltins } from "../patched-thread.ts";
import { basicChecks } from "./basics.ts";
import { testInternals } from "./checks.ts";
import { featureChecks } from "./features.ts";

const checks = { ...basicChecks, ...featureChecks };
const nothing = () => {};
let restore: () => void;
beforeAll(() => {
  restore = saveBuiltins();
});
afterEach(() => restore());

/** The replacement gets a function that calls the real method, the receiver, and the arguments. */
function change(owner: object, name: string, replacement: (real, self, ...values) => unknown = nothing): void {
  const real = owner[name];
  function value(...values) {
    return replacement((...others) => real.apply(this, others.length > 0 ? others : values), this, ...values);
  }
  Object.defineProperty(owner, name, { value, configurable: true });
}

const changeResult = (owner: object, name: string, alter: (result) => void) =>
  change(owner, name, (real) => {
    const result = real();
    alter(result);
    return result;
  });

const [sockets, secure] = [net.Socket.prototype, tls.TLSSocket.prototype];
const ignoring = (key: PropertyKey, value: unknown) => (object: object) =>
  Object.defineProperty(object, key, { get: () => value, set: nothing });
const withoutSessions = () => changeResult(secure, "_wrapHandle", (wrap) => change(wrap, "loadSession"));

/** What another version of Node.js might do, by the check that must notice it. */
const changes: Record<string, Record<string, () => void>> = {
  "draining microtasks": { "nothing is drained": () => change(process, "_tickCallback") },
  "uncaught errors": { "rejections are not reported in the drain": () => change(process, "_tickCallback") },
  "disarming timeouts": {
    "the callback is kept elsewhere": () =>
      change(globalThis, "setTimeout", (real, _, value) =>
        Object.defineProperty(real(), "_onTimeout", { value, configurable: true, writable: true }),
      ),
  },
  diagnostics_channel: {
    "subscribe bypasses the channel": () => change(diagnostics, "subscribe"),
    "unsubscribe bypasses the channel": () => change(diagnostics, "unsubscribe"),
  },
  getRandomValues: {
    "the global object has another": () =>
      Object.defineProperty(globalThis, "crypto", { get: () => ({ getRandomValues: crypto.randomFillSync }) }),
  },
  "promisified timers": {
    "they are bound early": () => {
      change(globalThis, "setTimeout", (real) => real());
      setTimeout[promisify.custom] = nothing;
    },
  },
  "blocking native handles": {
    "a method has another name": () => delete nodeBinding("tcp_wrap").TCP.prototype.connect6,
  },
  listeners: {
    "the port moves": () => change(net.Server.prototype, "_listen2", (real, _, address) => real(address, 0, 4)),
    "the address moves": () => change(net.Server.prototype, "_listen2", (real, _, __, port) => real(null, port, 4)),
  },
  "recognizing Unix sockets": {
    "a server takes another route": () => change(net.Server.prototype, "listen", (_, self) => self),
  },
  "reads and writes": {
    "a blocked write counts as done": () =>
      change(sockets, "_write", (real, _, data, encoding, done) => [real(data, encoding, nothing), done()]),
    "encodings are passed differently": () =>
      change(sockets, "_writev", (real, _, chunks, done) =>
        real(
          chunks.map(({ chunk }) => ({ chunk, encoding: "utf8" })),
          done,
        ),
      ),
  },
  "reading into a given buffer": {
    "it is kept elsewhere": () =>
      change(net, "connect", (real, _, options) => real({ ...options, onread: undefined }).resume()),
  },
  "connecting again": {
    "the peer's name is cached elsewhere": () => changeResult(net, "connect", ignoring("_peername", { port: 7 })),
  },
  "socket options": {
    "keepalive is in milliseconds": () =>
      change(sockets, "setKeepAlive", (real, _, isOn, delay) => real(isOn, delay * 1000)),
  },
  resets: { "they become a close": () => change(sockets, "resetAndDestroy", (_, self) => self.destroy()) },
  "idle timers": { "they are not refreshed": () => change(sockets, "_unrefTimer") },
  datagrams: {
    "the flags differ": () => change(dgram, "createSocket", (real) => real("udp4")),
    "the port moves": () =>
      change(dgram.Socket.prototype, "send", (real, _, data, __, ...rest) => real(data, 8, ...rest)),
  },
  compression: {
    "a codec does not complete at once": () =>
      change(Object.getPrototypeOf(zlib.createBrotliDecompress()._handle), "write"),
  },
  "HTTP's date": { "headers are formatted elsewhere": () => delete http.ServerResponse.prototype._storeHeader },
  "HTTP's agent": {
    "requests look elsewhere": () => change(http, "request", (real, _, options) => real({ ...options, agent: false })),
    "a reused handle is not told": () =>
      changeResult(net, "connect", (socket) => ignoring("asyncReset", undefined)(socket._handle)),
  },
  TLS: {
    "contexts are made elsewhere": () => {
      const secureContext = tls.createSecureContext({ ca: [] });
      change(tls, "connect", (real, _, options) => real({ ...options, secureContext }));
    },
    "the handshake ends elsewhere": () => changeResult(tls, "connect", ignoring("_finishInit", secure._finishInit)),
  },
  "resuming TLS 1.2": { "loadSession does nothing": withoutSessions },
  "resuming TLS 1.3": {
    "loadSession does nothing": withoutSessions,
    "tickets stay on": () => changeResult(tls, "createSecureContext", ({ context }) => change(context, "setOptions")),
    "sessions have another encoding": () => change(secure, "getSession", () => Buffer.of(0x30, 0)),
  },
  "TLS on a socket with unread data": {
    "they take another route": () => changeResult(secure, "_wrapHandle", (wrap) => change(wrap, "receive")),
  },
  "HTTP/2": {
    "native streams take no data": () =>
      changeResult(net, "connect", (socket) => ignoring("consumer", nothing)(socket._handle)),
  },
  "HTTP/2's date": {
    "responses take another route": () =>
      changeResult(http2, "createServer", (server) =>
        server.on("stream", (stream) => change(stream, "respond", (real) => real({ date: "now" }))),
      ),
  },
  "HTTP/2's idle timers": {
    "they are kept elsewhere": () =>
      changeResult(http2, "connect", ignoring(symbolOn(new net.Socket(), "timeout"), null)),
  },
};

test("this Node.js passes the checks of sockets, TLS and HTTP/2", async () => {
  const { fetch, ...others } = checks;
  await expect(onLoop(testInternals(others))).resolves.toBeUndefined();
});

for (const [name, ways] of Object.entries(changes))
  for (const [what, apply] of Object.entries(ways))
    test(`the check of ${name} fails if ${what}`, { tags: name in basicChecks ? [] : "slow" }, async () => {
      const broken = (spy) => {
        apply();
        return checks[name](spy);
      };
      await expect(onLoop(testInternals({ [name]: broken }))).rejects.toThrow(new Error(`not working: ${name}`));
    });

test("every check is broken here, or in script.long.test.ts if that must precede the runtime's loading", () => {
  const unbroken = Object.keys(checks).filter((name) => !(name in changes));
  expect(unbroken).toEqual(["waiting for immediates", "fetch"]);
});

test.each([
  ["_listen2 is missing", () => delete net.Server.prototype._listen2],
  ["immediates cannot be watched", () => change(globalThis, "setImmediate", () => Object.create({ ref: nothing }))],
  ["sessions of HTTP/2 do not mark their sockets", () => change(http2, "connect", () => ({}))],
  ["sockets have no owner_symbol", () => change(net, "Socket")],
])("patching fails if %s", (message, apply) => {
  apply();
  expect(virtualizeBuiltins).toThrow(`its internals have changed (${message})`);
});

test("a check's own error is part of the message", async () => {
  await expect(onLoop(testInternals({ a: () => Promise.reject(new Error("b")) }))).rejects.toThrow("not working: a: b");
});

test("a blocked native handle refuses by name", () => {
  blockNativeHandles((what) => {
    throw new Error(what);
  });
  expect(() => nodeBinding("tcp_wrap").TCP.prototype.bind()).toThrow("a native TCP handle");
});
