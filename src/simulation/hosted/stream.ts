import type { Endpoint } from "../../network/endpoint.ts";
import type { StreamEnd, StreamHandler } from "../../network/tcp/stream.ts";
import type { Size, Stream, StreamListener } from "../../protocols/protocol.ts";
import { CallbackJob } from "../job.ts";
import { type Channel, type CodeProcess, TransferJob } from "./jobs.ts";
import type { HostedMessage } from "./message.ts";

export interface StreamProcess extends CodeProcess {
  sendOver(channel: Channel, to: number, payload: unknown, size: Size | number): void;
}

/** One end of a protocol's TCP connection. Its messages, and its end, take their turn on the processor. */
export class HostedStream implements Stream, Channel, StreamHandler {
  readonly host: StreamProcess;
  readonly peer: number;
  readonly #end: StreamEnd;
  #listener: StreamListener | null = null;
  #isClosed = false;
  /** What waits for the handshake; null after it. */
  #waiting: (() => void)[] | null = null;

  private constructor(host: StreamProcess, end: (handler: StreamHandler) => StreamEnd) {
    this.host = host;
    this.#end = end(this);
    this.peer = this.#end.peerHost;
  }

  static dialled(host: StreamProcess, target: Endpoint, listener: StreamListener): HostedStream {
    const stream = new HostedStream(host, (handler) => host.endpoint.dial(target, handler));
    stream.#listener = listener;
    stream.#waiting = [];
    return stream;
  }

  /** `accept` returns null if the node takes no connections. */
  static accepted(
    host: StreamProcess,
    end: StreamEnd,
    accept: (stream: Stream) => StreamListener | null,
  ): HostedStream {
    const stream = new HostedStream(host, () => end);
    stream.#inTurn(() => {
      const listener = accept(stream);
      if (listener === null) stream.#close("connection refused");
      else checkListener("accept", listener);
      stream.#listener = listener;
    });
    return stream;
  }

  // For the protocol

  send(message: unknown, size: Size | number): void {
    if (!this.#isClosed) this.host.sendOver(this, this.peer, message, size);
  }

  close(): void {
    this.#close(null);
  }

  abort(): void {
    if (this.#waiting === null) {
      this.close();
      return;
    }
    this.#isClosed = true;
    this.host.perform(() => this.#end.close(), this);
  }

  #close(reason: string | null): void {
    if (this.#isClosed) return;
    this.#isClosed = true;
    this.host.processor.submitNext(
      new CallbackJob(this.host, 0, () => this.#whenOpen(() => this.#end.close(reason)), this),
    );
  }

  // For the processor

  transmit(message: HostedMessage): void {
    if (this.#waiting === null) this.#end.send(message, message.length, message.compressed, message.size.smallWrites);
    else this.#waiting.push(this.transmit.bind(this, message));
  }

  #whenOpen(action: () => void): void {
    if (this.#waiting === null) action();
    else this.#waiting.push(action);
  }

  dispatch({ payload }: HostedMessage): void {
    if (!this.#isClosed) this.host.call(() => this.#listener?.receive(payload));
  }

  // For the network

  opened(): void {
    const waiting = this.#waiting ?? [];
    this.#waiting = null;
    for (const action of waiting) action();
    this.#inTurn(() => {
      if (!this.#isClosed) this.#listener?.opened?.();
    });
  }

  received(message: unknown): void {
    TransferJob.receive(this, message as HostedMessage);
  }

  closed(reason: string | null): void {
    this.#inTurn(() => {
      if (this.#isClosed) return;
      this.#isClosed = true;
      this.#listener?.closed?.(reason);
    });
  }

  #inTurn(code: () => void): void {
    const { host } = this;
    host.processor.submitMessage(new CallbackJob(host, 0, () => host.call(code), this), this);
  }
}

export function checkListener(name: string, listener: StreamListener | undefined): void {
  if (typeof listener?.receive === "function") return;
  throw new TypeError(`${name}: expected a listener: { receive(message) { … } }`);
}
