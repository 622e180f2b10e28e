import type { IncomingHttpHeaders, ServerHttp2Stream } from "node:http2";
import { closeCodeOf, closeTexts, isRoutine } from "../../gossip/peers/close-reason.ts";
import { afterReading } from "./after-reading.ts";
import type { Log, OnLimit } from "./log.ts";
import { MessageReader, type StreamLimits, withHead } from "./message-reader.ts";
import { ifShorterHeader, MessageStream } from "./message-stream.ts";
import { isGrpcType, RpcError, type Status, statusCode, statusHeaders, statusOf } from "./rpc-error.ts";
import { snappy } from "./snappy.ts";
import { acceptedEncodings, compressFrames } from "./snappy-frames.ts";

/** The server's end of a stream of messages. */
export interface RpcStream {
  /** Host and port of the peer. */
  readonly peer: string;
  /** The peer is slow to read: send nothing until `whenFree` calls back. */
  readonly isBlocked: boolean;
  whenFree(callback: () => void): void;
  send(message: Uint8Array): void;
  /** Ends the stream; `reason` is null when nothing is wrong. */
  close(reason: string | null): void;
  /** Ends the stream as if `RpcStreamHandler.received` had thrown this. */
  fail(error: unknown): void;
}

export interface RpcStreamHandler {
  /** What it throws ends the stream. */
  received(message: Uint8Array): void;
  /** The peer has ended the stream, or it broke; not called after `RpcStream.close`. */
  closed(reason: string | null): void;
}

/** The methods of a server, by path, such as `/cockroach.rpc.Heartbeat/Ping`. */
export interface RpcMethods {
  /** Returns the response; throws an `RpcError` to refuse. */
  readonly unary: Readonly<Record<string, (request: Uint8Array, peer: string) => Uint8Array>>;
  readonly streams: Readonly<Record<string, (stream: RpcStream) => RpcStreamHandler>>;
}

export interface CallOptions {
  readonly methods: RpcMethods;
  readonly limits: StreamLimits;
  /** Milliseconds that a peer may take to send a request, or to read what it is sent. */
  readonly timeoutMs: number;
  readonly log: Log;
  readonly onLimit?: OnLimit | undefined;
}

export interface OpenCall {
  /** Ends a stream with the status UNAVAILABLE, since the server is about to close. */
  shutDown(): void;
}

/** Answers one call of a peer, compressed if it came compressed. */
export function answerCall(
  stream: ServerHttp2Stream,
  headers: IncomingHttpHeaders,
  peer: string,
  options: CallOptions,
): OpenCall {
  const call = new Call(stream, peer, options);
  const { unary, streams } = options.methods;
  const path = headers[":path"] ?? "";
  const encoding = headers["grpc-encoding"] ?? "identity";
  const answer = Object.hasOwn(unary, path) ? unary[path] : undefined;
  const open = Object.hasOwn(streams, path) ? streams[path] : undefined;
  call.compresses = encoding === "snappy" && snappy() !== null;
  // An HTTP status, so that a client that does not know gRPC takes no refusal for a success.
  if (!isGrpcType(headers["content-type"] ?? "")) call.refuse(unimplemented("not a gRPC call"), 415);
  else if (headers[":method"] !== "POST") call.refuse(unimplemented("not a POST"), 405);
  else if (encoding !== "identity" && !call.compresses) call.refuse(unimplemented(`unknown compression ${encoding}`));
  else if (answer !== undefined) call.answer(answer);
  else if (open !== undefined) call.open(open, ifShorterHeader in headers);
  else call.refuse(unimplemented(`unknown method ${path}`));
  call.endAfter(timeoutOf(headers["grpc-timeout"]));
  return call;
}

const millisecondsPer: Readonly<Record<string, number>> = { H: 3_600_000, M: 60_000, S: 1000, m: 1, u: 1e-3, n: 1e-6 };

/** The milliseconds of a `grpc-timeout` header; NaN without a valid one. */
function timeoutOf(header: unknown): number {
  const [, digits, unit = ""] = /^(\d{1,8})([HMSmun])$/.exec(String(header)) ?? [];
  return Number(digits) * Number(millisecondsPer[unit]);
}

class Call implements OpenCall {
  readonly #stream: ServerHttp2Stream;
  readonly #peer: string;
  readonly #options: CallOptions;
  compresses = false;
  shutDown: () => void = () => {};
  #status: Status | null = null;
  #breakage: string = closeTexts.lost;
  #expire = (error: RpcError): void => this.refuse(error);

  constructor(stream: ServerHttp2Stream, peer: string, options: CallOptions) {
    this.#stream = stream;
    this.#peer = peer;
    this.#options = options;
    // What breaks a connection is reported once, by its session.
    stream.on("error", ({ message }) => {
      if (closeCodeOf(message) === "keepaliveTimeout") this.#breakage = message;
    });
  }

  /** Ends the call at its caller's deadline, if it has one that a timer can hold. */
  endAfter(milliseconds: number): void {
    if (!(milliseconds < 2 ** 31)) return;
    const expire = () => this.#status ?? this.#expire(new RpcError(statusCode.deadlineExceeded, "deadline exceeded"));
    const timer = setTimeout(expire, milliseconds).unref();
    this.#stream.on("close", () => clearTimeout(timer));
  }

  /** Ends the call with an error before it has an answer. */
  refuse(error: unknown, httpStatus = 200): void {
    const status = statusOf(error);
    this.#logEnd("call refused", status);
    if (this.#stream.headersSent || this.#stream.destroyed || this.#stream.closed) return;
    this.#stream.respond({ ...this.#headers(), ":status": httpStatus, ...statusHeaders(status) }, { endStream: true });
    afterReading(() => this.#stream.close());
  }

  answer(method: (request: Uint8Array, peer: string) => Uint8Array): void {
    const stream = this.#stream;
    const reader = new MessageReader({ ...this.#options.limits, maxMessage: maxRequest });
    reader.mayBeCompressed = this.compresses;
    stream.setTimeout(this.#options.timeoutMs, () => stream.close());
    stream.on("close", () => reader.clear());
    stream.on("end", () => {
      if (stream.headersSent || stream.closed) return;
      this.refuse(reader.isEmpty ? unimplemented("the call has no request") : truncated());
    });
    stream.on("data", (chunk: Buffer) => {
      if (stream.headersSent) return;
      try {
        reader.push(chunk);
        const request = reader.next();
        if (request === null) return;
        const response = method(request, this.#peer);
        this.#respond();
        this.#status = { code: statusCode.ok, message: null };
        stream.end(withHead(this.compresses ? compressFrames(response) : response, this.compresses));
      } catch (error) {
        this.refuse(error);
      }
    });
  }

  open(method: (stream: RpcStream) => RpcStreamHandler, onlyIfShorter: boolean): void {
    const stream = this.#stream;
    if (stream.destroyed || stream.closed) return;
    const { limits, timeoutMs } = this.#options;
    const fail = (error: unknown): void => ended(statusOf(error).message, statusOf(error));
    const messages = new MessageStream(stream, {
      limits,
      compresses: this.compresses,
      onlyIfShorter,
      timeoutMs,
      answers: true,
      onMessage: (message) => handler.received(message),
      onError: fail,
    });
    const ended = (reason: string | null, status: Status = { code: statusCode.ok, message: null }) => {
      if (this.#end(messages, status)) handler.closed(reason);
    };
    stream.on("end", () =>
      messages.whenAnswered(() => (messages.isInMessage ? ended("truncated", truncated()) : ended(null))),
    );
    stream.on("close", () => ended(this.#breakage));
    this.#expire = (error) => ended(error.message, error);
    this.shutDown = () => ended(serverEnds.message, serverEnds);
    this.#respond();
    const handler = method({
      peer: this.#peer,
      get isBlocked() {
        return messages.isBlocked;
      },
      whenFree: (callback) => messages.whenFree(callback),
      send: (message) => messages.send(message),
      fail,
      close: (reason) =>
        this.#end(messages, { code: reason === null ? statusCode.ok : statusCode.unknown, message: reason }),
    });
  }

  /** False if it had ended already. */
  #end(messages: MessageStream, status: Status): boolean {
    if (this.#status !== null) return false;
    this.#status = status;
    if (status.message !== null && status !== serverEnds) this.#logEnd("stream ended", status);
    messages.close();
    const stream = this.#stream;
    if (stream.destroyed) return true;
    stream.end();
    // The remaining data is not needed, but has to be read so that the peer can finish.
    stream.resume();
    stream.setTimeout(this.#options.timeoutMs, () => stream.close());
    return true;
  }

  /** Sends the headers; the trailers follow at the end, with the status. */
  #respond(): void {
    const stream = this.#stream;
    stream.respond(this.#headers(), { waitForTrailers: true });
    stream.on("wantTrailers", () => {
      if (!stream.destroyed && !stream.closed) stream.sendTrailers(statusHeaders(this.#status ?? serverEnds));
    });
  }

  #headers(): Readonly<Record<string, string | number>> {
    return {
      ":status": 200,
      "content-type": "application/grpc",
      "grpc-accept-encoding": acceptedEncodings(),
      ...(this.compresses ? { "grpc-encoding": "snappy" } : {}),
    };
  }

  #logEnd(event: string, { code, message }: Status): void {
    if (code === statusCode.resourceExhausted) this.#options.onLimit?.(String(message), this.#peer);
    this.#options.log(isRoutine(message) ? "info" : "warning", event, { peer: this.#peer, reason: message });
  }
}

/** Bytes of a request that gets one answer. Pings take about sixty. */
const maxRequest = 65_536;

const serverEnds: Status = { code: statusCode.unavailable, message: "the server ends" };

function truncated(): RpcError {
  return new RpcError(statusCode.internal, "the request ends in the middle of a message");
}

function unimplemented(message: string): RpcError {
  return new RpcError(statusCode.unimplemented, message);
}
