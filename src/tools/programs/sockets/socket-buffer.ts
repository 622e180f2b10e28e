import { assertDefined } from "../../../kernel/assert.ts";
import type { Scheduler } from "../../../kernel/scheduler.ts";
import type { HalfConnection, SocketSource } from "../../../network/tcp/half-connection.ts";
import { segmentPayload } from "../../../network/tcp/overhead.ts";
import { MessagePacket, type Packet } from "../../../network/tcp/packet.ts";
import type { StreamEnd } from "../../../network/tcp/stream.ts";

/** A run of segments, with the writes whose last byte is in it. */
export class Segments extends MessagePacket {
  readonly writes: unknown[] = [];
  /** How many writes are complete with it, since the connection was opened. */
  writeCount = 0;
}

/**
 * The send buffer of a program's socket. Writes are cut into segments only when they can leave, so those that wait
 * merge. They wait for the congestion window, for a partition to heal, and for Nagle's algorithm, which in Linux allows
 * one unacknowledged short segment (RFC 9293 3.7.4, tcp_minshall_check).
 */
export class SocketBuffer implements SocketSource {
  /** How many writes have left. */
  sentWrites = 0;
  /** How many the receiver's next read returns, counted from the first: all that its kernel has. */
  readableWrites = 0;
  readonly #scheduler: Scheduler;
  readonly #link: HalfConnection;
  readonly #end: StreamEnd;
  readonly #writes: { readonly message: unknown; unsent: number }[] = [];
  #bytes = 0;
  #noDelay = false;
  /** The last short segment, until it is acknowledged. */
  #short: Segments | null = null;
  #sendFin: (() => void) | null = null;

  constructor(scheduler: Scheduler, link: HalfConnection, end: StreamEnd) {
    this.#scheduler = scheduler;
    this.#link = link;
    this.#end = end;
    link.drawFrom(this);
  }

  write(message: unknown, bytes: number): void {
    if (!this.#end.isOpen) return;
    this.#writes.push({ message, unsent: bytes });
    this.#bytes += bytes;
    this.#pump();
  }

  /** TCP_NODELAY. Setting it sends what Nagle's algorithm has held back. */
  setNoDelay(isOn: boolean): void {
    this.#noDelay = isOn;
    this.#pump();
  }

  /** Nothing more is written. `sendFin` is called when all has left. */
  close(sendFin: () => void): void {
    if (this.#bytes === 0) sendFin();
    else this.#sendFin = sendFin;
    this.setNoDelay(true);
  }

  /** Sends everything at once. A real kernel goes on sending after its process has exited, but connections end here. */
  flush(): void {
    this.#noDelay = true;
    while (this.isReady) this.sendNext();
  }

  get isReady(): boolean {
    return this.#sendableBytes() > 0 && this.#end.isOpen && !this.#link.isBlocked;
  }

  /** Sends the oldest write, and fills its last segment with those after it. */
  sendNext(): void {
    const oldest = assertDefined(this.#writes[0]);
    const bytes = Math.min(this.#sendableBytes(), Math.ceil(oldest.unsent / segmentPayload) * segmentPayload);
    const packet = new Segments();
    packet.load(oldest.message, bytes, bytes);
    // Nagle's algorithm waits for acknowledgements even where headers are not counted.
    packet.hasPayload = true;
    let rest = bytes;
    for (const write of this.#writes) {
      const taken = Math.min(rest, write.unsent);
      write.unsent -= taken;
      rest -= taken;
      if (write.unsent > 0) break;
      packet.writes.push(write.message);
    }
    this.#writes.splice(0, packet.writes.length);
    this.#bytes -= bytes;
    this.sentWrites += packet.writes.length;
    packet.writeCount = this.sentWrites;
    if (bytes % segmentPayload > 0 && !this.#noDelay) this.#short = packet;
    this.#end.sendPacket(packet);
    if (this.#bytes === 0) this.#sendFin?.();
  }

  received(packet: Packet): void {
    if (packet instanceof Segments) this.readableWrites = Math.max(this.readableWrites, packet.writeCount);
    if (packet !== this.#short) return;
    const { reverse, senderId } = this.#link;
    const release = () => {
      if (packet === this.#short) this.#short = null;
      this.#pump();
    };
    reverse.acknowledgements.whenSent(() => this.#scheduler.schedule(reverse.latency(), release, senderId));
  }

  /** Linux merges short segments when it retransmits them (tcp_retrans_collapse), so they are read together. */
  unblocked(): void {
    this.#short = null;
    this.#pump();
    if (this.#link.sendQueue?.isEmpty ?? true) this.readableWrites = this.sentWrites;
  }

  #sendableBytes(): number {
    return this.#noDelay || this.#short === null ? this.#bytes : this.#bytes - (this.#bytes % segmentPayload);
  }

  #pump(): void {
    const { sendQueue } = this.#link;
    if (sendQueue !== null) sendQueue.pump();
    else while (this.isReady) this.sendNext();
  }
}
