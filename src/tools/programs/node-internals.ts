// Node's undocumented internals are used only here and in native/; test/tools/programs/self-test checks each.
//
// Programs get Node's own `net`, `dgram` and `http`. Only the libuv handles under the sockets are replaced, so argument
// checks, events, buffering and error messages are the real ones.

import dgram from "node:dgram";
import diagnostics from "node:diagnostics_channel";
import dns from "node:dns";
import http from "node:http";
import { createRequire } from "node:module";
import net from "node:net";
import { constants } from "node:os";
import zlib from "node:zlib";
import { currentContext } from "./async-context.ts";

type Members = Record<PropertyKey, unknown>;
type Method = (...values: unknown[]) => unknown;

const hidden = process as unknown as { _tickCallback(): void; binding(name: string): Members };

export function nodeBinding(name: string): Members {
  return hidden.binding(name);
}

/** The source of the undici behind the global `fetch`. */
export function undiciSource(): string {
  return hidden.binding("natives")["internal/deps/undici/undici"] as string;
}

/** The object on which `http` looks for its `globalAgent`. */
export function agentModule(): object {
  return createRequire(import.meta.url)("_http_agent");
}

/** A diagnostics channel takes this prototype with its first subscriber, and every subscription goes through it. */
export function activeChannels(): object {
  const sample = diagnostics.channel(Symbol("sample"));
  sample.subscribe(() => {});
  return Object.getPrototypeOf(sample);
}

/** For the flags with which a UDP handle is bound. */
export function reusesAddress(flags: number): boolean {
  return (flags & Reflect.get(constants, "UV_UDP_REUSEADDR")) !== 0;
}

/** Runs all pending ticks and microtasks. Inside a microtask, V8 silently does nothing. */
export function drainMicrotasks(): void {
  hidden._tickCallback();
}

/** A pending connect, write or shutdown. `status` is 0 or a negative error number. */
export interface HandleRequest {
  oncomplete(status: number, ...more: unknown[]): void;
}

/** What a handle fills in for `getsockname` and `getpeername`. */
export type SocketName = Partial<net.AddressInfo>;

/** What Node.js calls on every handle. A simulated process lives until a fault ends it, so references do nothing. */
export class BaseHandle {
  readonly fd = -1;
  context = currentContext();
  /** An HTTP agent gives the socket to another request. */
  asyncReset(): void {
    this.context = currentContext();
  }
  getProviderType(): number {
    return 0;
  }
  getAsyncId(): number {
    return 0;
  }
  ref(): void {}
  unref(): void {}
  hasRef(): boolean {
    return true;
  }
}

type WriteResult = number | HandleRequest;

let streamWrap: Members | undefined;

/** Handles pass numbers to `net` through one shared array. */
function setStreamState(field: string, value: number): void {
  streamWrap ??= hidden.binding("stream_wrap");
  (streamWrap.streamBaseState as Int32Array)[streamWrap[field] as number] = value;
}

/** Translates between `net.Socket` and a stream of bytes. */
export abstract class StreamHandle extends BaseHandle {
  bytesRead = 0;
  bytesWritten = 0;
  onread: ((buffer?: ArrayBufferLike) => Uint8Array | undefined) | undefined;
  /** Takes all reads in place of the socket, once TLS or HTTP/2 runs on it. */
  consumer: ((result: Uint8Array | number) => void) | undefined;
  /** Ciphertext does not follow the seed, so `verify` compares only its length. */
  isEncrypted = false;
  #userBuffer: Uint8Array | undefined;

  /** Returns an error number, 0 when all is written, or "pending" if it will complete the request later. */
  abstract write(request: HandleRequest, data: Buffer): number | "pending";

  protected get maxRead(): number {
    return this.#userBuffer?.length ?? 65536;
  }

  /** Hands over bytes that have a buffer of their own, or an error number. */
  protected emitRead(result: Uint8Array | number): void {
    if (typeof result !== "number") this.bytesRead += result.length;
    this.context.runInAsyncScope(this.consumer ?? this.#passToSocket, this, result);
  }

  #passToSocket(result: Uint8Array | number): void {
    const data = typeof result === "number" ? undefined : result;
    setStreamState("kReadBytesOrError", data?.length ?? (result as number));
    setStreamState("kArrayBufferOffset", 0);
    this.#userBuffer?.set(data ?? []);
    this.#userBuffer = this.onread?.(data?.buffer) ?? this.#userBuffer;
  }

  useUserBuffer(buffer: Uint8Array): void {
    this.#userBuffer = buffer;
  }

  writeBuffer(request: HandleRequest | null, data: Uint8Array): WriteResult {
    return this.#write(request, Buffer.from(data));
  }

  writeUtf8String(request: HandleRequest | null, text: string): WriteResult {
    return this.#write(request, Buffer.from(text));
  }

  writeLatin1String(request: HandleRequest | null, text: string): WriteResult {
    return this.#write(request, Buffer.from(text, "latin1"));
  }

  writeAsciiString(request: HandleRequest | null, text: string): WriteResult {
    return this.writeLatin1String(request, text);
  }

  writeUcs2String(request: HandleRequest | null, text: string): WriteResult {
    return this.#write(request, Buffer.from(text, "ucs2"));
  }

  /** Unless all are buffers, each chunk is followed by its encoding. */
  writev(request: HandleRequest | null, chunks: readonly (string | Buffer)[], allBuffers: boolean): WriteResult {
    const buffers = chunks.flatMap((chunk, index) => {
      if (!allBuffers && index % 2 === 1) return [];
      return [typeof chunk === "string" ? Buffer.from(chunk, chunks[index + 1] as BufferEncoding) : chunk];
    });
    return this.#write(request, Buffer.concat(buffers));
  }

  /** Node.js 26 passes no request, and expects one back if the write is pending. */
  #write(given: HandleRequest | null, data: Buffer): WriteResult {
    const request: HandleRequest = given ?? Object({ writeStatus: null });
    const result = this.write(request, data);
    this.bytesWritten += data.length;
    setStreamState("kBytesWritten", data.length);
    setStreamState("kLastWriteWasAsync", Number(result === "pending"));
    if (result !== "pending") return result;
    if (given !== null) return 0;
    setStreamState("kLastWriteErr", 0);
    return request;
  }
}

export function symbolOn(object: object, description: string): symbol {
  const symbol = Object.getOwnPropertySymbols(object).find((one) => one.description === description);
  if (symbol === undefined) throw new Error(`sockets have no ${description}`);
  return symbol;
}

/** Calls `before` ahead of a method. */
export function intercept(owner: object, name: string, before: (self: Members, values: unknown[]) => void): void {
  const real = (owner as Members)[name] as Method;
  if (typeof real !== "function") throw new Error(`${name} is missing`);
  (owner as Members)[name] = function (this: Members, ...values: unknown[]) {
    before(this, values);
    return real.apply(this, values);
  };
}

export interface HandleFactory {
  tcp(): StreamHandle;
  listener(address: string, port: number): BaseHandle;
  udp(): BaseHandle;
  /** For a path or a file descriptor in place of a port. */
  pipe(): never;
  idleTimer(milliseconds: number, fire: () => void): { refresh(): unknown; close(): unknown };
  /** For the header of that name. */
  date(): string;
  /** Returns how to complete work that was done at once, or null for real work. */
  threadPool(): ((complete: () => void) => void) | null;
}

/** Makes all sockets and compression streams of this thread use the factory's handles. */
export function replaceHandles(factory: HandleFactory): void {
  // A socket shows what it does to a handle that it is given.
  const sample: Members = {};
  const socket = new net.Socket(Object({ handle: sample, manualStart: true }));
  const owner = symbolOn(sample, "owner_symbol");
  replaceClientHandles(factory, socket, (self) => ({ [owner]: self, onread: sample.onread }));
  // `resetAndDestroy` takes nothing but a TCP handle.
  Object.defineProperty(hidden.binding("tcp_wrap").TCP, Symbol.hasInstance, {
    configurable: true,
    value: (handle: unknown) => handle instanceof StreamHandle || Object(handle).virtual instanceof StreamHandle,
  });
  replaceIdleTimers(factory, net.Socket.prototype, "_destroy");
  inlineCompression(factory);
  replaceDateHeader(factory);
  intercept(net.Server.prototype, "_listen2", (server, [address, port, family, , fd]) => {
    if (family === -1 || typeof fd === "number") factory.pipe();
    server._handle = factory.listener(String(address ?? "0.0.0.0"), Number(port ?? 0));
  });
  // Sending and connecting bind first, so no native handle is ever used.
  intercept(dgram.Socket.prototype, "bind", (self) => {
    const state = self[symbolOn(self, "state symbol")] as { handle: { lookup: unknown } | null };
    if (state.handle === null || state.handle instanceof BaseHandle) return;
    state.handle = Object.assign(factory.udp(), { [owner]: self, lookup: state.handle.lookup });
  });
}

function replaceClientHandles(factory: HandleFactory, sample: net.Socket, wiring: (socket: Members) => object): void {
  const asyncId = symbolOn(sample, "async_id_symbol");
  const buffer = symbolOn(sample, "kBuffer");
  const nextBuffer = symbolOn(sample, "kBufferGen");
  const normalized = Reflect.get(net, "_normalizeArgs") as (values: unknown[]) => [Members];
  intercept(net.Socket.prototype, "connect", (self, values) => {
    const [options] = Array.isArray(values[0]) ? values[0] : normalized(values);
    if (options.path) factory.pipe();
    if (self._handle && !self.destroyed) return;
    const handle = Object.assign(factory.tcp(), wiring(self));
    (self._undestroy as Method)();
    Object.assign(self, { _handle: handle, _peername: null, _sockname: null, [asyncId]: 0 });
    if (self[nextBuffer]) self[buffer] = (self[nextBuffer] as Method)();
    if (self[buffer]) handle.useUserBuffer(self[buffer] as Uint8Array);
  });
}

/** A socket, or a session or stream of HTTP/2, refreshes whichever timer it finds on itself, on each read and write. */
export function replaceIdleTimers(factory: HandleFactory, prototype: object, destructor: string): void {
  const key = symbolOn(new net.Socket(), "timeout");
  const clear = (socket: object) => {
    Reflect.get(socket, key)?.close();
    Reflect.set(socket, key, null);
  };
  intercept(prototype, destructor, clear);
  const real = (prototype as net.Socket).setTimeout;
  (prototype as net.Socket).setTimeout = function (this: net.Socket, milliseconds, listener) {
    clear(this);
    real.call(this, milliseconds, listener);
    clear(this);
    const isSet = milliseconds > 0 && !this.destroyed;
    return Object.assign(this, { [key]: isSet ? factory.idleTimer(milliseconds, () => this.emit("timeout")) : null });
  };
}

/** Node's own modules keep the real timers. Their timeouts are disarmed, and their immediates are reported. */
export function watchInternalTimers(onImmediate: () => void): void {
  const nothing = () => {};
  const [timeout, immediate] = [setTimeout(nothing), setImmediate(nothing)];
  clearTimeout(timeout);
  Object.defineProperty(Object.getPrototypeOf(timeout), "_onTimeout", {
    configurable: true,
    get: () => nothing,
    set: nothing,
  });
  let isReported = false;
  intercept(Object.getPrototypeOf(immediate), "ref", () => {
    isReported = true;
    onImmediate();
  });
  setImmediate(nothing);
  if (!isReported) throw new Error("immediates cannot be watched");
}

const blockedMethods = new WeakSet<object>();

export function isBlockedMethod(method: object): boolean {
  return blockedMethods.has(method);
}

/** The second line of defence: the native handles of this thread, by whatever route a program gets at them. */
export function blockNativeHandles(refuse: (what: string) => never): void {
  const prototypeOf = (binding: string, name: string) => (hidden.binding(binding)[name] as Method).prototype;
  const opening = /^(?:open|bind|listen|connect|send)6?$/;
  const block = (what: string, owner: Members, pattern: RegExp) => {
    const blocked = () => refuse(what);
    blockedMethods.add(blocked);
    for (const name of Object.getOwnPropertyNames(owner)) if (pattern.test(name)) owner[name] = blocked;
  };
  block("a native TCP handle", prototypeOf("tcp_wrap", "TCP"), opening);
  block("a native UDP handle", prototypeOf("udp_wrap", "UDP"), opening);
  block("a Unix socket", prototypeOf("pipe_wrap", "Pipe"), opening);
  block("a child process", prototypeOf("process_wrap", "Process"), /^spawn$/);
  const resolver = Object.getPrototypeOf(Reflect.get(new dns.Resolver(), "_handle"));
  block("a DNS query other than dns.lookup", resolver, /^query|^getHostByAddr$/);
}

/** Makes compression streams work at once. */
function inlineCompression(factory: HandleFactory): void {
  const callbacks = new WeakMap<object, Method>();
  for (const name of ["Deflate", "BrotliCompress", "BrotliDecompress", "ZstdCompress", "ZstdDecompress"]) {
    const sample = Reflect.get(zlib, `create${name}`)();
    const handles = Object.getPrototypeOf(sample._handle);
    const { write } = handles;
    sample.close();
    intercept(handles, "init", (self, values) =>
      callbacks.set(self, values.find((one) => typeof one === "function") as Method),
    );
    handles.write = function (...values: unknown[]) {
      const later = factory.threadPool();
      if (later === null) return write.apply(this, values);
      this.writeSync(...values);
      later(() => callbacks.get(this)?.call(this));
    };
  }
}

/** `http` reads the real clock for its `Date` header, unless the headers that it is about to format have one. */
function replaceDateHeader(factory: HandleFactory): void {
  intercept(http.ServerResponse.prototype, "_storeHeader", (self, values) => {
    const response = self as unknown as http.ServerResponse;
    if (!response.sendDate) return;
    const given = values[1] ?? {};
    const isOwn = given === self[symbolOn(self, "kOutHeaders")];
    const isFlat = Array.isArray(given) && !Array.isArray(given[0]);
    const flat = isFlat ? given : (isOwn || Array.isArray(given) ? Object.values(given) : Object.entries(given)).flat();
    if (!flat.some((name, index) => index % 2 === 0 && /^date$/i.test(name)))
      values[1] = [...flat, "Date", factory.date()];
  });
}
