import { Endpoint } from "../../network/endpoint.ts";
import type { StreamEnd, StreamHandler } from "../../network/tcp/stream.ts";
import type { Node, Size, Stream, StreamListener } from "../../protocols/protocol.ts";
import type { Job } from "../job.ts";
import { type Channel, type CodeProcess, refusePromise, TransferJob } from "./jobs.ts";
import type { HostedMessage } from "./message.ts";
import { HostedStream } from "./stream.ts";

export interface StreamProcess extends CodeProcess {
  readonly node: Node | null;
  /** The dialler always sends first, so accepting can wait for that message, which saves an event. */
  readonly defersAccept: boolean;
  sendOver(channel: Channel, to: number, payload: unknown, size: Size | number): void;
  /** What to throw for an error in the protocol's code. */
  failure(error: unknown): unknown;
}

type Step = "accept" | "opened" | "closed" | "close";

/** A step in a stream's life. With a connection for each packet, closures in its place are measurably slower. */
class StepJob implements Job {
  readonly host: StreamProcess;
  readonly cost = 0;
  readonly strand: StreamChannel;
  next: Job | null = null;
  readonly #step: Step;
  readonly #reason: string | null;

  constructor(channel: StreamChannel, step: Step, reason: string | null) {
    this.host = channel.host;
    this.strand = channel;
    this.#step = step;
    this.#reason = reason;
  }

  run(): void {
    if (this.#step === "close") this.strand.transmitEnd(this.#reason);
    else this.strand.notify(this.#step, this.#reason);
  }
}

/** One end of a protocol's TCP connection. Its messages, and its end, take their turn on the processor. */
export class StreamChannel implements Stream, Channel, StreamHandler {
  readonly host: StreamProcess;
  readonly peer: number;
  readonly #end: StreamEnd;
  #listener: StreamListener | null = null;
  #isClosed = false;
  /** What waits for the handshake; null after it. */
  #waiting: (() => void)[] | null = null;

  private constructor(host: StreamProcess, over: Endpoint | StreamEnd) {
    this.host = host;
    this.#end = over instanceof Endpoint ? host.endpoint.dial(over, this) : over;
    this.peer = this.#end.peerHost;
  }

  static dial(host: StreamProcess, target: Endpoint, listener: StreamListener): Stream {
    const channel = new StreamChannel(host, target);
    channel.#listener = listener;
    channel.#waiting = [];
    return new HostedStream(channel);
  }

  static accept(host: StreamProcess, end: StreamEnd): StreamHandler {
    const channel = new StreamChannel(host, end);
    channel.#inTurn("accept", null);
    return channel;
  }

  // For the protocol

  send(message: unknown, size: Size | number): void {
    if (!this.#isClosed) this.host.sendOver(this, this.peer, message, size);
  }

  close(reason: string | null = null): void {
    if (this.#isClosed) return;
    this.#isClosed = true;
    this.host.processor.submitNext(new StepJob(this, "close", reason));
  }

  abort(): void {
    if (this.#waiting === null) {
      this.close();
      return;
    }
    this.#isClosed = true;
    this.host.perform(this.#end.close.bind(this.#end, null), this);
  }

  // For the processor

  transmit(message: HostedMessage): void {
    const { length, compressed, smallWrites } = message.size;
    if (this.#waiting === null) this.#end.send(message, length, compressed, smallWrites, message.payer);
    else this.#waiting.push(this.transmit.bind(this, message));
  }

  transmitEnd(reason: string | null): void {
    if (this.#waiting === null) this.#end.close(reason);
    else this.#waiting.push(this.transmitEnd.bind(this, reason));
  }

  dispatch({ payload }: HostedMessage): void {
    if (this.#isClosed) return;
    try {
      refusePromise(this.#listener?.receive(payload));
    } catch (error) {
      throw this.host.failure(error);
    }
  }

  notify(step: Exclude<Step, "close">, reason: string | null): void {
    if (this.#isClosed) return;
    this.#isClosed = step === "closed";
    try {
      if (step === "accept") this.#offer(this.host.node);
      else if (step === "opened") this.#listener?.opened?.();
      else this.#listener?.closed?.(reason);
    } catch (error) {
      throw this.host.failure(error);
    }
  }

  #offer(node: Node | null): void {
    const listener = node?.accept ? node.accept(new HostedStream(this)) : null;
    if (listener === null) this.close("connection refused");
    else checkListener("accept", listener);
    this.#listener = listener;
  }

  // For the network

  opened(): void {
    const waiting = this.#waiting ?? [];
    this.#waiting = null;
    if (!this.host.defersAccept) this.#end.introduce();
    for (const action of waiting) action();
    this.#inTurn("opened", null);
  }

  received(message: unknown): void {
    TransferJob.receive(this, message as HostedMessage);
  }

  closed(reason: string | null): void {
    this.#inTurn("closed", reason);
  }

  #inTurn(step: Step, reason: string | null): void {
    this.host.processor.submitMessage(new StepJob(this, step, reason), this);
  }
}

export function checkListener(name: string, listener: StreamListener | undefined): void {
  if (typeof listener?.receive === "function") return;
  throw new TypeError(`${name}: expected a listener: { receive(message) { … } }`);
}
