import type { Http2Stream, IncomingHttpHeaders } from "node:http2";
import { MessageReader, type StreamLimits, withHead } from "./message-reader.ts";
import { RpcError, statusCode } from "./rpc-error.ts";
import { compressFrames } from "./snappy-frames.ts";

/** The request header by which a client turns on `onlyIfShorter` at the server. */
export const ifShorterHeader = "compress-if-shorter";

export interface MessageStreamOptions {
  readonly limits: StreamLimits;
  readonly compresses: boolean;
  /** Snappy's framing adds 18 bytes, which a short message does not win back. CockroachDB compresses it anyway. */
  readonly onlyIfShorter: boolean;
  /**
   * A stream is closed when its peer has neither read pending data nor continued an incomplete message for this many
   * milliseconds.
   */
  readonly timeoutMs: number;
  /**
   * Whether this is the side that answers: messages then wait while the peer is slow to read, and the peer has to
   * begin.
   */
  readonly answers: boolean;
  readonly onMessage: (message: Uint8Array) => void;
  /** The peer sent something that ends the stream, or `onMessage` threw. */
  readonly onError: (error: unknown) => void;
}

/**
 * gRPC messages over one stream of HTTP/2. It is blocked while more than the write quota waits to leave; the sender
 * should then stop until `whenFree` calls back, so that a slow reader costs at most one message beyond the quota.
 */
export class MessageStream {
  readonly #stream: Http2Stream;
  readonly #options: MessageStreamOptions;
  readonly #reader: MessageReader;
  #unsent = 0;
  #waiting: (() => void)[] = [];
  #writing: NodeJS.Timeout | null = null;
  #reading: NodeJS.Timeout | null = null;
  #closed = false;

  constructor(stream: Http2Stream, options: MessageStreamOptions) {
    this.#stream = stream;
    this.#options = options;
    this.#reader = new MessageReader(options.limits);
    this.#reader.mayBeCompressed = options.compresses;
    stream.on("response", (headers: IncomingHttpHeaders) => {
      this.#reader.mayBeCompressed = headers["grpc-encoding"] === "snappy";
    });
    stream.on("data", (chunk: Buffer) =>
      this.#guard(() => {
        this.#stopReading();
        this.#reader.push(chunk);
        this.#deliver();
      }),
    );
    if (options.answers) this.#expectMore("no message");
  }

  get isBlocked(): boolean {
    return this.#unsent > writeQuota;
  }

  /** Calls back once, as soon as the stream is not blocked; never when it has closed. */
  whenFree(callback: () => void): void {
    this.#waiting.push(callback);
  }

  /**
   * Calls back once the loops that the last message has woken have had their turn, and the peer has read what they
   * sent; never when it has closed.
   */
  whenAnswered(callback: () => void): void {
    setImmediate(() => {
      if (this.isBlocked) this.whenFree(() => setImmediate(() => this.whenAnswered(callback)));
      else if (!this.#closed) callback();
    });
  }

  /** Whether a part of a message has come. */
  get isInMessage(): boolean {
    return !this.#reader.isEmpty;
  }

  send(message: Uint8Array): void {
    if (this.#closed) return;
    const { compresses, onlyIfShorter } = this.#options;
    const compressed = compresses ? compressFrames(message) : message;
    const isCompressed = compresses && (!onlyIfShorter || compressed.length < message.length);
    const framed = withHead(isCompressed ? compressed : message, isCompressed);
    if (!this.#options.limits.budget.take(framed.length)) {
      const error = new RpcError(statusCode.resourceExhausted, "too much waits for peers that do not read");
      // Later: the sender is in the middle of something.
      setImmediate(() => this.#closed || this.#options.onError(error));
      return;
    }
    this.#unsent += framed.length;
    // In parts, so that progress shows.
    for (let at = 0; at < framed.length; at += writeQuota) {
      const part = framed.subarray(at, at + writeQuota);
      this.#stream.write(part, () => this.#left(part.length));
    }
    if (this.isBlocked) this.#watch();
  }

  /** Delivers nothing any more, and gives back what it has buffered. */
  close(): void {
    if (this.#closed) return;
    this.#closed = true;
    this.#stopWatching();
    this.#stopReading();
    this.#waiting = [];
    this.#reader.clear();
    this.#options.limits.budget.give(this.#unsent);
    this.#unsent = 0;
  }

  #deliver(): void {
    while (!this.#closed && !(this.#options.answers && this.isBlocked)) {
      const message = this.#reader.next();
      if (message === null) {
        if (!this.#reader.isEmpty) this.#expectMore("nothing came in the middle of a message");
        return;
      }
      this.#options.onMessage(message);
    }
    if (this.#closed) return;
    this.#stream.pause();
    this.whenFree(() => {
      this.#stream.resume();
      this.#guard(() => this.#deliver());
    });
  }

  #left(bytes: number): void {
    if (this.#closed) return;
    this.#unsent -= bytes;
    this.#options.limits.budget.give(bytes);
    this.#stopWatching();
    if (this.isBlocked) this.#watch();
    else for (const callback of this.#waiting.splice(0)) callback();
  }

  #watch(): void {
    this.#writing ??= this.#giveUpLater("the peer has read nothing");
  }

  #stopWatching(): void {
    if (this.#writing !== null) clearTimeout(this.#writing);
    this.#writing = null;
  }

  #expectMore(missing: string): void {
    this.#reading ??= this.#giveUpLater(missing);
  }

  #stopReading(): void {
    if (this.#reading !== null) clearTimeout(this.#reading);
    this.#reading = null;
  }

  #giveUpLater(reason: string): NodeJS.Timeout {
    const { timeoutMs, onError } = this.#options;
    return setTimeout(
      () => onError(new RpcError(statusCode.unavailable, `${reason} for ${timeoutMs / 1000} s`)),
      timeoutMs,
    );
  }

  #guard(action: () => void): void {
    if (this.#closed) return;
    try {
      action();
    } catch (error) {
      this.#options.onError(error);
    }
  }
}

/** Bytes that may wait to leave before a stream is blocked: that of Go's gRPC. */
const writeQuota = 65_536;
