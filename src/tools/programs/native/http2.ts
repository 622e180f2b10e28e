// Programs get Node's own HTTP/2, without the places where it reads the real clock.

import http2 from "node:http2";
import net from "node:net";
import { Duplex } from "node:stream";
import { type HandleFactory, intercept, replaceIdleTimers } from "../node-internals.ts";
import { type Callback, forbid, virtualize } from "../patch.ts";
import { drainBeforeData, expectNativeWork, guardCallbacks, makeNative, reportPlaintext } from "./stream.ts";

const baseOf = (instance: object): object => Object.getPrototypeOf(Object.getPrototypeOf(instance));

export function virtualizeHttp2(factory: HandleFactory): void {
  // The classes are not exported. This session never connects.
  const socket = Object.assign(new net.Socket(), { _handle: { isStreamBase: true }, connecting: true });
  const session = http2.connect("http://localhost", { createConnection: () => socket });
  const key = Reflect.ownKeys(socket).find((one) => Reflect.get(socket, one) === session);
  if (key === undefined) throw new Error("sessions of HTTP/2 do not mark their sockets");
  adoptSockets(key);
  replaceIdleTimers(factory, baseOf(session), "destroy");
  const streams = baseOf(session.request());
  replaceIdleTimers(factory, streams, "_destroy");
  drainBeforeData(streams);
  guardCallbacks(streams, ["_write", "_writev"]);
  guardCallbacks(baseOf(session), ["ping", "settings"]);
  reportPlaintext(streams, (stream) => (stream as http2.Http2Stream).session?.socket);
  virtualizeRoundTrips(baseOf(session));
  virtualizeResponses(factory, baseOf(session));
  liftResetLimit();
}

/** nghttp2 closes a connection after 1,000 resets, plus 33 for each second of the real clock. */
export function liftResetLimit(): void {
  const limits = { streamResetBurst: 1e9, streamResetRate: 1e9 };
  for (const name of ["createServer", "createSecureServer"]) {
    const real: Callback = virtualize(http2, name, (_, options: object | undefined, listener) =>
      real({ ...options, ...limits }, typeof options === "function" ? options : listener),
    );
  }
}

/** However a session is made, it first marks its socket with this key. */
function adoptSockets(key: PropertyKey): void {
  Object.defineProperty(Duplex.prototype, key, {
    configurable: true,
    set(value) {
      Object.defineProperty(this, key, { value, writable: true });
      expectNativeWork();
      makeNative(this);
    },
  });
}

function virtualizeRoundTrips(sessions: object): void {
  const timed = (callback: unknown, durationIndex: number) => {
    if (typeof callback !== "function") return callback;
    const began = performance.now();
    return (...values: unknown[]) =>
      callback(...values.map((value, index) => (index === durationIndex ? performance.now() - began : value)));
  };
  intercept(sessions, "ping", (_, values) => {
    const callback = timed(values.pop(), 1);
    // The default payload is the time.
    values.splice(0, 1, values[0] ?? BigUint64Array.of(process.hrtime.bigint()), callback);
  });
  intercept(sessions, "settings", (_, values) => values.splice(1, 1, timed(values[1], 2)));
}

/** The first request shows the class of a server's streams. */
function virtualizeResponses(factory: HandleFactory, sessions: object): void {
  // Looked up at each call, since the inherited method gets its guard later.
  Reflect.set(sessions, "emit", function (this: object, ...values: unknown[]) {
    return Object.getPrototypeOf(sessions).emit.apply(this, values);
  });
  intercept(sessions, "emit", (_, [event, stream]) => {
    if (event !== "stream") return;
    Reflect.deleteProperty(sessions, "emit");
    const streams = Object.getPrototypeOf(stream);
    forbid(streams, ["respondWithFile", "respondWithFD"], "HTTP/2's *", "pipe fs.createReadStream");
    intercept(streams, "respond", (_, values) => {
      if (Object(values[1]).sendDate ?? true) values[0] = withDate(values[0] ?? {}, factory.date());
    });
  });
}

export function withDate(headers: object, date: string): object {
  const names = Array.isArray(headers) ? headers.filter((_, index) => index % 2 === 0) : Object.keys(headers);
  if (names.some((name) => /^date$/i.test(name))) return headers;
  return Array.isArray(headers) ? [...headers, "date", date] : { ...headers, date };
}
