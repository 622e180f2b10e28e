import type { ClientStream, ClientStreamHandler, ServerStream, ServerStreamHandler } from "../gossip/environment.ts";
import type { Gossip } from "../gossip/gossip.ts";
import { type MessageId, noMessage } from "../gossip/store/records/message-records.ts";
import type { Records } from "../gossip/store/records/records.ts";
import {
  copyMessage,
  type Request,
  type RequestKind,
  type Response,
  type ResponseKind,
} from "../gossip/wire/messages.ts";
import type { Codec } from "../gossip/wire/wire.ts";
import { assert, assertDefined, notNull } from "../kernel/assert.ts";
import type { Duration } from "../kernel/time.ts";
import type { Endpoint } from "../network/endpoint.ts";
import { MessagePacket } from "../network/tcp/packet.ts";
import type { StreamEnd, StreamHandler } from "../network/tcp/stream.ts";
import { CallbackJob, type Job } from "../simulation/job.ts";
import type { Trace } from "../simulation/trace.ts";
import type { ActivityHost, SimulatedSink } from "./activity-job.ts";

// The core's streams (gossip/environment.ts) over those of the virtual network. An adapter charges the host's processor
// for each message, encodes it when asked to, and keeps back what the transport does not take yet; while it does, the
// loop that sends on the stream does not run.

/** The host at whose end of a stream an adapter is. */
export interface StreamHost extends ActivityHost {
  readonly id: number;
  readonly gossip: Pick<Gossip, "accept">;
  readonly trace: Trace;
  readonly records: Records;
  /** Encodes and decodes every message; null: messages travel as records that know their length. */
  readonly codec: Codec | null;
  /** How many bytes a message travels as after compression; null: as many as it has. */
  readonly compressedLength: ((payload: unknown) => number) | null;
  /** Runs `task` as soon as the processor is free; `strand` as in `Job`. */
  perform(task: () => void, strand?: object): void;
  /** Spends on a new stream what its set-up costs, then runs `task`. */
  setUp(task: () => void): void;
}

type Message = Request | Response;

/**
 * Carries a message all its way: it is a job for the processor that sends it, a packet, and a job for the processor
 * that receives it; never two of them at once. Its `message` is null, unless the message travels encoded or a probe
 * keeps it.
 */
class MessageJob extends MessagePacket implements Job {
  next: Job | null = null;
  /** The job has a reference to it. `noMessage` while it travels encoded. */
  record: MessageId = noMessage;
  /** The number of infos in the message, kept here to save a cache miss on arrival. */
  infos = 0;
  cost: Duration = 0;
  /** At whose end it is; on its way, that of the sender. Null while it is free, so that using it then throws. */
  #adapter: StreamAdapter | null = null;
  #host: StreamHost | null = null;

  get host(): StreamHost {
    return notNull(this.#host);
  }

  /** The reader of its end, or the writer. */
  get strand(): object | null {
    return this.wasSent ? this.#adapter : notNull(this.#adapter).stream;
  }

  /** Becomes a job of the host at that end. */
  moveTo(adapter: StreamAdapter): void {
    this.#adapter = adapter;
    this.#host = adapter.host;
    const { message, info } = adapter.host.processing;
    this.cost = message + info * this.infos;
  }

  run(): void {
    const adapter = notNull(this.#adapter);
    const { record } = this;
    const kept = this.message as Message | null;
    const { trace, scheduler, slowness } = this.host;
    if (trace.followsMessages)
      trace.messageReached(scheduler.now - Math.round(this.cost * slowness), notNull(kept), "begun");
    if (!this.wasSent) {
      adapter.leave(this);
      return;
    }
    this.unload();
    this.record = noMessage;
    this.#adapter = null;
    this.#host = null;
    this.next = freeJobs;
    freeJobs = this;
    adapter.processed(record, kept);
  }

  override discard(): void {
    if (this.record !== noMessage) this.host.records.messages.release(this.record);
    this.record = noMessage;
  }
}

/**
 * Jobs whose messages have been processed, linked by `next`. Most answers take the job of the message that they answer,
 * which is still in the cache. Those of messages that never arrive are left to the garbage collector.
 */
let freeJobs: MessageJob | null = null;

/** Leaves the pool to the garbage collector: after an overloaded run it has millions of jobs. */
export function dropFreeJobs(): void {
  freeJobs = null;
}

function takeJob(): MessageJob {
  const job = freeJobs ?? new MessageJob();
  freeJobs = job.next as MessageJob | null;
  job.next = null;
  return job;
}

abstract class StreamAdapter implements StreamHandler, SimulatedSink {
  readonly host: StreamHost;
  /** Sent by the core and not taken by the transport yet; null while it takes everything. */
  #held: MessageJob[] | null = null;
  /** What waits for the transport to take messages again. */
  #waiting: Job[] | null = null;

  constructor(host: StreamHost) {
    this.host = host;
  }

  get isBlocked(): boolean {
    return this.#held !== null;
  }

  whenFree(job: Job): void {
    this.#waiting ??= [];
    this.#waiting.push(job);
  }

  /** The transport's end of the stream; null when there was no host to dial. */
  abstract readonly stream: StreamEnd | null;

  abstract opened(): void;
  abstract closed(reason: string | null): void;
  protected abstract encode(codec: Codec, message: Message): Uint8Array;
  protected abstract deliver(message: Message): void;

  send(message: Message): void {
    const { host } = this;
    const { codec, compressedLength } = host;
    const stream = notNull(this.stream);
    const { length } = message;
    const shown = host.trace.keepsMessages ? (copyMessage(message) as Message) : message;
    const payload = codec === null ? shown : encoded(message, codec, this.encode(codec, shown));
    host.trace.messageSent(host.scheduler.now, host.id, shown, stream.peerHost, stream);
    // Compressed now, since high-water stamps can be read only until the next one changes.
    const compressed = compressedLength === null ? length : compressedLength(payload);
    const job = takeJob();
    if (codec === null) job.record = host.records.keep(message);
    job.load(payload === message ? null : payload, length, compressed);
    job.infos = message.infoCount;
    job.payer = host.trace.payerOf(host.scheduler.now, shown, stream.peerHost);
    job.moveTo(this);
    host.processor.submitNext(job);
  }

  /** The processor has sent a message. */
  leave(job: MessageJob): void {
    const { host, stream } = this;
    if (host.trace.followsMessages) host.trace.messageReached(host.scheduler.now, job.message as Message, "processed");
    if (stream === null || !stream.isOpen) {
      job.discard();
    } else if (this.#held !== null) {
      this.#held.push(job);
    } else if (stream.writable) {
      stream.sendPacket(job);
    } else {
      this.#hold(stream, [job]);
    }
  }

  #hold(stream: StreamEnd, held: MessageJob[]): void {
    this.#held = held;
    stream.whenWritable(() => this.#drain(stream, held));
  }

  #drain(stream: StreamEnd, held: MessageJob[]): void {
    while (held.length > 0 && stream.writable) stream.sendPacket(assertDefined(held.shift()));
    if (held.length > 0) {
      this.#hold(stream, held);
      return;
    }
    this.#held = null;
    this.unblocked();
  }

  /** The transport takes messages again. */
  protected unblocked(): void {
    const jobs = this.#waiting ?? [];
    this.#waiting = null;
    for (const job of jobs) this.host.processor.submit(job);
  }

  received(payload: unknown, packet: MessagePacket): void {
    const { codec, records, trace } = this.host;
    const job = packet as MessageJob;
    if (codec !== null) {
      const { bytes, kind, sendersCodec } = payload as Encoded;
      job.record = sendersCodec.decodeInto(records, bytes, kind);
      job.message = trace.keepsMessages ? copyMessage(records.view(job.record, null)) : null;
    }
    this.arrived(job);
  }

  /** Has the processor work on a message that has arrived. */
  protected arrived(job: MessageJob): void {
    const { trace, scheduler } = this.host;
    if (trace.followsMessages) trace.messageReached(scheduler.now, job.message as Message, "read");
    job.moveTo(this);
    this.host.processor.submitMessage(job, this);
  }

  /** The processor is done with a message that has arrived. */
  processed(record: MessageId, kept: Message | null): void {
    const { trace, scheduler, id, records } = this.host;
    const stream = notNull(this.stream);
    const message = records.view<Message>(record, null);
    trace.messageReceived(scheduler.now, id, kept ?? message, stream.peerHost, stream);
    this.deliver(message);
    records.messages.release(record);
  }

  close(reason: string | null = null): void {
    const close = () => {
      this.stream?.close(reason);
      this.discardWaiting();
    };
    this.host.processor.submitNext(new CallbackJob(this.host, 0, close, this.stream));
  }

  /** The stream has ended, and will never take messages again. */
  protected discardWaiting(): void {
    for (const job of this.#held ?? []) job.discard();
  }
}

/** The end of a stream that this host opens; `target` is null when there is no such host. */
export class ClientStreamAdapter extends StreamAdapter implements ClientStream {
  readonly stream: StreamEnd | null;
  readonly #core: ClientStreamHandler;

  constructor(host: StreamHost, handler: ClientStreamHandler, route: { from: Endpoint; target: Endpoint | null }) {
    super(host);
    const { from, target } = route;
    this.#core = handler;
    if (target === null) host.perform(() => handler.closed("no such host"));
    this.stream = target === null ? null : from.dial(target, this);
  }

  protected override encode(codec: Codec, message: Message): Uint8Array {
    return codec.encodeRequest(message as Request);
  }

  override opened(): void {
    this.host.setUp(() => this.#core.opened());
  }

  override closed(reason: string | null): void {
    this.discardWaiting();
    this.host.perform(() => this.#core.closed(reason), this);
  }

  protected override deliver(message: Message): void {
    this.#core.received(message as Response);
  }
}

/** The end of a stream that was opened to this host. */
export class ServerStreamAdapter extends StreamAdapter implements ServerStream {
  readonly stream: StreamEnd;
  /** Requests that wait until the transport takes messages again. */
  #inbox: MessageJob[] | null = null;
  readonly #core: ServerStreamHandler;

  constructor(host: StreamHost, stream: StreamEnd) {
    super(host);
    this.stream = stream;
    this.#core = host.gossip.accept(this);
    host.setUp(() => {});
  }

  protected override encode(codec: Codec, message: Message): Uint8Array {
    return codec.encodeResponse(message as Response);
  }

  override opened(): void {}

  override closed(reason: string | null): void {
    this.discardWaiting();
    this.host.perform(() => this.#core.closed(reason), this);
  }

  protected override discardWaiting(): void {
    super.discardWaiting();
    for (const job of this.#inbox ?? []) job.discard();
  }

  protected override unblocked(): void {
    super.unblocked();
    const requests = this.#inbox ?? [];
    this.#inbox = null;
    for (const request of requests) this.arrived(request);
  }

  /**
   * The receiver's loop answers each Request before it reads the next: it does not read while its answer is kept back.
   */
  protected override arrived(request: MessageJob): void {
    if (!this.isBlocked) {
      super.arrived(request);
      return;
    }
    this.#inbox ??= [];
    this.#inbox.push(request);
  }

  protected override deliver(message: Message): void {
    this.#core.received(message as Request);
  }
}

interface Encoded {
  readonly kind: RequestKind | ResponseKind;
  readonly bytes: Uint8Array;
  /** Counts the decoded message in the dialect in which it was sent. */
  readonly sendersCodec: Codec;
}

function encoded({ kind, length }: Message, sendersCodec: Codec, bytes: Uint8Array): Encoded {
  assert(bytes.length === length, () => `a ${kind} of ${bytes.length} bytes was counted as ${length}`);
  return { kind, bytes, sendersCodec };
}
