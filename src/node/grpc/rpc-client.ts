import { type ClientHttp2Session, type ClientHttp2Stream, connect, type IncomingHttpHeaders } from "node:http2";
import { connect as connectTcp, isIP, type Socket } from "node:net";
import type { Duplex } from "node:stream";
import { checkServerIdentity, connect as connectTls } from "node:tls";
import { closeTexts } from "../../gossip/peers/close-reason.ts";
import { formatAddress, type HostPort, parseAddress } from "./address.ts";
import { afterReading } from "./after-reading.ts";
import { clockPayload } from "./clock-check.ts";
import type { TlsIdentity } from "./credentials.ts";
import { keepAlive, sessionOptions } from "./keepalive.ts";
import { isLocalFailure } from "./local-failure.ts";
import type { OnLimit } from "./log.ts";
import { MemoryBudget, MessageReader, type StreamLimits, withHead } from "./message-reader.ts";
import { ifShorterHeader, MessageStream } from "./message-stream.ts";
import { readResponse, readStatus, type Status, statusCode, statusOf } from "./rpc-error.ts";
import { snappy } from "./snappy.ts";
import { acceptedEncodings, compressFrames } from "./snappy-frames.ts";

export interface ClientOptions {
  /** Null: without TLS. */
  readonly identity: TlsIdentity | null;
  /** Whether what is sent is compressed by snappy, where the machine can. Servers answer likewise. */
  readonly compresses: boolean;
  readonly limits: StreamLimits;
  /** Milliseconds until the connection must be up. The peer has six times as long to read what it is sent. */
  readonly timeoutMs: number;
  /** Bytes that the server may send ahead of what has been read. */
  readonly window: number;
  /** The name that the server's certificate must have; by default the dialled host. */
  readonly serverName?: string | undefined;
  /** As in `keepAlive`; without it, silence is not watched. */
  readonly silenceMs?: number | undefined;
  readonly onLimit?: OnLimit | undefined;
  /** Makes what the connection runs over; without it a TCP connection. */
  readonly dial?: () => Duplex;
}

export const defaultClientOptions: ClientOptions = {
  identity: null,
  compresses: true,
  limits: { maxMessage: 64 * 1024 * 1024, budget: new MemoryBudget(256 * 1024 * 1024) },
  timeoutMs: 10_000,
  window: 2 * 1024 * 1024,
};

export interface ClientHandler {
  /** TCP has connected; TLS may still fail. */
  reached?(): void;
  /** The connection is up: from now on it takes calls. */
  connected(): void;
  /** The server has sent an HTTP/2 PING frame. */
  pinged?(): void;
  /** The connection failed or was lost. Called once, and not after `close`. */
  disconnected(reason: string): void;
}

export interface RpcReplyHandler {
  received(message: Uint8Array): void;
  /** `reason` is null when the server ended the stream without an error; not called after `close`. */
  closed(reason: string | null): void;
}

/** A connection to a gRPC server. The handler is never called before the constructor has returned. */
export class RpcClient {
  /** Whether the connection has failed for want of a local resource. */
  hasFailedLocally = false;
  readonly #options: ClientOptions;
  readonly #handler: ClientHandler;
  readonly #address: string;
  #compresses: boolean;
  #session: ClientHttp2Session | null = null;
  #socket: Socket | null = null;
  readonly #streams: ClientStreamOfMessages[] = [];
  #hasTlsReply = false;
  #closed = false;

  constructor(address: string, options: ClientOptions, handler: ClientHandler) {
    this.#options = options;
    this.#handler = handler;
    this.#address = address;
    this.#compresses = options.compresses && snappy() !== null;
    try {
      this.#connect();
    } catch (error) {
      this.hasFailedLocally = isLocalFailure(error);
      setImmediate(() => this.#fail((error as Error).message));
    }
  }

  /** Whether the other end has sent anything at all, in whatever protocol. */
  get hasReply(): boolean {
    return this.#hasTlsReply || (this.#socket?.bytesRead ?? 0) > 0;
  }

  #connect(): void {
    const target = parseAddress(this.#address);
    if (target === null) throw new Error("not an address");
    const { identity, dial, timeoutMs, window, serverName = target.host, silenceMs } = this.#options;
    const scheme = identity === null ? "http" : "https";
    const settings = { enablePush: false, initialWindowSize: window };
    const socket = dial === undefined ? openSocket(target, identity, serverName).on("error", () => {}) : null;
    this.#socket = socket;
    const reached = () => this.#closed || this.#handler.reached?.();
    socket?.once("connect", reached);
    // A reset right after the TCP handshake can take the place of that event.
    socket?.once("error", (error: NodeJS.ErrnoException) => {
      const { code, syscall } = error;
      this.hasFailedLocally = isLocalFailure(error);
      if (code === "ECONNRESET" && syscall === "connect") reached();
      // OpenSSL has read an alert, or something that it does not accept.
      if (syscall === undefined && code !== undefined && !/^(?:ECONNRESET|ERR_HTTP2)/.test(code))
        this.#hasTlsReply = true;
    });
    socket?.once("secureConnect", () => {
      this.#hasTlsReply = true;
    });
    const createConnection = dial ?? (() => socket as Socket);
    const session = connect(`${scheme}://${formatAddress(target)}`, { ...sessionOptions, settings, createConnection });
    this.#session = session;
    const timer = setTimeout(() => this.#fail(`no connection within ${timeoutMs / 1000} s`), timeoutMs);
    session.on("connect", () => {
      clearTimeout(timer);
      if (this.#closed || session.destroyed) return;
      session.setLocalWindowSize(Math.max(65_535, 2 * window));
      if (silenceMs !== undefined) keepAlive(session, silenceMs, (reason) => this.#fail(reason));
      this.#handler.connected();
    });
    session.on("ping", () => this.#handler.pinged?.());
    session.on("error", ({ message }) => this.#fail(message));
    session.on("close", () => {
      clearTimeout(timer);
      this.#fail(closeTexts.lost);
    });
  }

  /**
   * Resolves to the answer. Rejects with the server's message, or when there is no answer within `timeout`
   * milliseconds.
   */
  async call(path: string, request: Uint8Array, timeout: number): Promise<Uint8Array> {
    const wasCompressed = this.#compresses;
    try {
      return await this.#callOnce(path, request, timeout);
    } catch (error) {
      if (wasCompressed === this.#compresses || this.#closed) throw error;
      return this.#callOnce(path, request, timeout);
    }
  }

  /** A server that lacks snappy lists what it accepts, or only answers UNIMPLEMENTED. */
  #negotiate(headers: IncomingHttpHeaders): void {
    const accepted = headers["grpc-accept-encoding"];
    const isRefused =
      accepted === undefined ? readStatus(headers)?.code === statusCode.unimplemented : !accepted.includes("snappy");
    if (isRefused) this.#compresses = false;
  }

  #callOnce(path: string, request: Uint8Array, timeout: number): Promise<Uint8Array> {
    return new Promise((resolve, reject) => {
      const stream = this.#request(path, { "grpc-timeout": `${timeout}m` });
      const reader = new MessageReader(this.#options.limits);
      let response: Uint8Array | null = null;
      let status: Status | null = null;
      const timer = setTimeout(() => {
        status ??= { code: statusCode.deadlineExceeded, message: `no answer within ${timeout / 1000} s` };
        stream.close(cancelled);
        reject(new Error(status.message ?? ""));
      }, timeout);
      stream.on("error", ({ message }: Error) => {
        status ??= { code: statusCode.unavailable, message };
      });
      stream.on("response", (headers) => {
        status ??= readResponse(headers);
        reader.mayBeCompressed = headers["grpc-encoding"] === "snappy";
        this.#negotiate(headers);
      });
      stream.on("trailers", (headers) => {
        status ??= readStatus(headers);
      });
      stream.on("data", (chunk: Buffer) => {
        try {
          reader.push(chunk);
          response ??= reader.next();
        } catch (error) {
          status ??= statusOf(error);
          afterReading(() => stream.close(cancelled));
        }
      });
      stream.on("close", () => {
        clearTimeout(timer);
        reader.clear();
        if (response !== null && status?.code === statusCode.ok) resolve(response);
        else reject(new Error(status?.message ?? this.#silence));
      });
      stream.end(withHead(this.#compresses ? compressFrames(request) : request, this.#compresses));
    });
  }

  /** Sends an HTTP/2 PING frame. `keepAlive` notices if no answer comes. */
  ping(): void {
    if (this.#session?.destroyed === false) this.#session.ping(clockPayload(), () => {});
  }

  /** Opens a stream of messages. `onlyIfShorter` is as in `MessageStreamOptions`, for both directions. */
  open(path: string, handler: RpcReplyHandler, { onlyIfShorter = false } = {}): ClientStreamOfMessages {
    const options = { ...this.#options, compresses: this.#compresses, onlyIfShorter, address: this.#address };
    const headers = onlyIfShorter ? { [ifShorterHeader]: "1" } : {};
    const stream = new ClientStreamOfMessages(this.#request(path, headers), options, handler);
    this.#streams.push(stream);
    return stream;
  }

  /** Closes the connection with all its calls and streams. */
  close(): void {
    if (this.#closed) return;
    this.#closed = true;
    for (const stream of this.#streams.splice(0)) stream.close();
    afterReading(() => {
      this.#session?.destroy();
      // The session would wait for the socket to connect and to drain, which a silent peer never lets it.
      setImmediate(() => this.#socket?.destroy());
    });
  }

  #request(path: string, more: Readonly<Record<string, string>>): ClientHttp2Stream {
    if (this.#session === null) throw new Error("a call without a connection");
    const stream = this.#session.request({
      ":method": "POST",
      ":path": path,
      "content-type": "application/grpc",
      te: "trailers",
      ...(this.#compresses ? { "grpc-encoding": "snappy" } : {}),
      "grpc-accept-encoding": acceptedEncodings(),
      ...more,
    });
    // Reported by "close", or by the session.
    stream.on("error", () => {});
    return stream;
  }

  /** In TLS 1.3 a client learns only from the end of the connection that its certificate is refused. */
  get #silence(): string {
    return this.#options.identity === null ? "no answer" : "no answer; the peer may have refused the certificate";
  }

  #fail(reason: string): void {
    if (this.#closed) return;
    this.close();
    this.#handler.disconnected(reason);
  }
}

function openSocket({ host, port }: HostPort, identity: TlsIdentity | null, name: string): Socket {
  if (identity === null) return connectTcp({ host, port });
  return connectTls({
    host,
    port,
    ...identity,
    ALPNProtocols: ["h2"],
    ...(isIP(name) === 0 ? { servername: name } : {}),
    checkServerIdentity: (_, certificate) => checkServerIdentity(name, certificate),
  });
}

/** The client's end of a stream of messages. */
export class ClientStreamOfMessages {
  readonly #stream: ClientHttp2Stream;
  readonly #messages: MessageStream;
  #closed = false;

  constructor(
    stream: ClientHttp2Stream,
    options: ClientOptions & { readonly address: string; readonly onlyIfShorter: boolean },
    handler: RpcReplyHandler,
  ) {
    this.#stream = stream;
    let status: Status | null = null;
    const ended = () => {
      if (this.#closed) return;
      this.close();
      if (status?.code === statusCode.resourceExhausted) options.onLimit?.(String(status.message), options.address);
      const isOk = status?.code === statusCode.ok;
      handler.closed(isOk ? null : (status?.message ?? closeTexts.lost));
    };
    this.#messages = new MessageStream(stream, {
      limits: options.limits,
      compresses: options.compresses,
      onlyIfShorter: options.onlyIfShorter,
      timeoutMs: 6 * options.timeoutMs,
      answers: false,
      onMessage: (message) => handler.received(message),
      onError: (error) => {
        status = statusOf(error);
        ended();
      },
    });
    // The server is done when it has sent a status. Its stream stays half open until this side ends it too.
    let isRead = false;
    stream.on("response", (headers) => {
      status = readResponse(headers);
      if (status !== null) ended();
    });
    stream.on("trailers", (headers) => {
      status ??= readStatus(headers);
      if (isRead && status !== null) ended();
    });
    stream.on("end", () => {
      isRead = true;
      if (status !== null) ended();
    });
    stream.on("close", ended);
  }

  /** As `RpcStream.isBlocked`. */
  get isBlocked(): boolean {
    return this.#messages.isBlocked;
  }

  whenFree(callback: () => void): void {
    this.#messages.whenFree(callback);
  }

  send(message: Uint8Array): void {
    this.#messages.send(message);
  }

  close(): void {
    if (this.#closed) return;
    this.#closed = true;
    this.#messages.close();
    afterReading(() => this.#stream.destroyed || this.#stream.close(cancelled));
  }
}

/** HTTP/2's error code for a stream that is not needed any more. */
const cancelled = 8;
