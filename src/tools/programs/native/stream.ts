// Node's TLS and HTTP/2 need a native stream under them. A `JSStream` is one, and passes everything on to our handle.

import { EventEmitter } from "node:events";
import type net from "node:net";
import { getSystemErrorName } from "node:util";
import { lifeInTurn } from "../life.ts";
import { drainMicrotasks, intercept, nodeBinding, StreamHandle, symbolOn } from "../node-internals.ts";
import type { Callback } from "../patch.ts";
import { errno, routeTo } from "../sockets/ports.ts";
import { realImmediate } from "./event-loop.ts";

export interface JsStream {
  /** Absent where Node.js itself has wrapped a stream that is no socket. */
  readonly virtual?: StreamHandle;
  /** The socket that gets read errors, which a `JSStream` cannot carry. */
  reader: net.Socket;
  onwrite(request: object, buffers: Buffer[]): number;
  readBuffer(data: Uint8Array): void;
  emitEOF(): void;
  finishWrite(request: object, status: number): void;
  finishShutdown(request: object, status: number): void;
}

const forwarded = "bind bind6 connect connect6 getsockname getpeername setKeepAlive setNoDelay ref unref close reset";

/** Puts a native stream between a socket and its virtual handle, if it has one. Returns the socket's handle. */
export function makeNative(socket: net.Socket): JsStream {
  const handle = Reflect.get(socket, "_handle");
  if (!(handle instanceof StreamHandle)) return handle;
  const stream = nativeStreamOn(handle, socket, symbolOn(handle, "owner_symbol"));
  Reflect.set(socket, "_handle", Object.assign(stream, { onread: handle.onread, reading: Object(handle).reading }));
  return stream;
}

export function nativeStreamOn(handle: StreamHandle, socket: net.Socket, owner: symbol): JsStream {
  const stream = Reflect.construct(nodeBinding("js_stream").JSStream as new () => JsStream, []);
  const call = (name: string, ...values: unknown[]) => Reflect.get(handle, name)?.apply(handle, values) ?? 0;
  for (const name of forwarded.split(" ")) Reflect.set(stream, name, call.bind(null, name));
  Reflect.set(handle, owner, socket);
  handle.consumer = (result) => {
    if (typeof result !== "number") callNative(() => stream.readBuffer(result));
    else if (result === errno.EOF) callNative(() => stream.emitEOF());
    else stream.reader.destroy(readError(result));
  };
  return Object.assign(stream, {
    [owner]: socket,
    virtual: handle,
    reader: socket,
    isClosing: () => socket.destroyed,
    onreadstart: () => call("readStart"),
    onreadstop: () => call("readStop"),
    onshutdown: (request: object) =>
      call("shutdown", { oncomplete: (status: number) => callNative(() => stream.finishShutdown(request, status)) }),
    onwrite(request: object, buffers: Buffer[]) {
      const oncomplete = (status: number) => callNative(() => stream.finishWrite(request, status));
      const result = handle.write({ oncomplete }, Buffer.concat(buffers));
      if (result === "pending") return 0;
      // On a real socket, HTTP/2 learns at once that a write is done, and TLS in an immediate.
      if (handle.isEncrypted) realImmediate(oncomplete, result);
      else process.nextTick(oncomplete, result);
      return 0;
    },
  });
}

function readError(number: number): Error {
  const code = getSystemErrorName(number);
  return Object.assign(new Error(`read ${code}`), { errno: number, code, syscall: "read" });
}

/** Whether a callback that ran now would be the outermost one under native code. */
let isUnderNative = false;
let guardedEmit: unknown;

function callNative(code: () => void, isNative = true): void {
  const before = isUnderNative;
  isUnderNative = isNative;
  try {
    code();
  } finally {
    isUnderNative = before;
  }
}

/** To be called when the current process begins to use TLS or HTTP/2. */
export function expectNativeWork(): void {
  const life = lifeInTurn();
  if (life === null) return;
  life.usesLoop = true;
  const { prototype } = EventEmitter;
  if (prototype.emit !== guardedEmit) prototype.emit = guarded(prototype.emit as Callback) as () => boolean;
  guardedEmit = prototype.emit;
}

/** Native code expects the event loop to be its caller. Called from JavaScript, it can lose a callback's exception. */
function guarded(callback: Callback): Callback {
  return function (this: unknown, ...values) {
    const life = isUnderNative ? lifeInTurn() : null;
    if (life === null) return callback.apply(this, values);
    let result: unknown;
    const call = () => {
      result = callback.apply(this, values);
    };
    callNative(() => life.guard(call), false);
    return result;
  };
}

/** For methods whose last argument native code calls back. */
export function guardCallbacks(prototype: object, methods: readonly string[]): void {
  for (const name of methods)
    intercept(prototype, name, (_, values) => {
      if (typeof values.at(-1) === "function") values.push(guarded(values.pop() as Callback));
    });
}

/**
 * Native code runs the ticks between its callbacks only if the event loop has called it. Without them, a response that
 * arrives in one read would be over before the code that awaits its headers can begin to read the body.
 */
export function drainBeforeData(streams: object): void {
  const { push } = streams as net.Socket;
  (streams as net.Socket).push = function (chunk, encoding) {
    if (!isUnderNative || chunk === null) return push.call(this, chunk, encoding);
    callNative(drainMicrotasks, false);
    return this.destroyed || push.call(this, chunk, encoding);
  };
}

/** Lets `verify` compare what is written to these streams, before it is encrypted. */
export function reportPlaintext(prototype: object, socketOf: (stream: object) => net.Socket | undefined): void {
  for (const name of ["_write", "_writev"])
    intercept(prototype, name, (stream, [data]) => {
      const life = lifeInTurn();
      if (life?.cluster.onSend === undefined) return;
      // A socket that is still connecting has no peer yet.
      const to = routeTo(life, socketOf(stream)?.remoteAddress ?? "") ?? 0;
      for (const { chunk } of Array.isArray(data) ? data : [{ chunk: data }]) life.sending(to, Buffer.from(chunk));
    });
}
