import { assert } from "../../kernel/assert.ts";
import type { Scheduler, Timer } from "../../kernel/scheduler.ts";
import { type Duration, millisecond, second } from "../../kernel/time.ts";
import { MessagePacket, type Packet } from "./packet.ts";

/** First retransmission timeout, once connected (Linux's minimum) and before (RFC 6298); it doubles each time. */
const timeout: Duration = 200 * millisecond;
const handshakeTimeout: Duration = 1 * second;
const maxTimeout: Duration = 60 * second;

/** A direction of a connection on which nothing gets through. */
export interface BlockedLink {
  readonly senderId: number;
  /** The handshake is done. */
  readonly isUp: boolean;
  /** Does a packet that leaves now get through? */
  passes(): boolean;
  /** Counts the bytes of a packet that leaves, whether it gets through or not. */
  countAttempt(packet: Packet, bytes: number): void;
  put(packet: Packet): void;
  /** Nothing waits any more. */
  unblocked(): void;
}

/**
 * Packets that wait because a rule of the network drops everything: TCP retransmits the first until it gets through,
 * and then sends the others.
 */
export class Backlog {
  readonly #scheduler: Scheduler;
  readonly #link: BlockedLink;
  #packets: Packet[];
  #delay: Duration;
  #timer: Timer;

  constructor(scheduler: Scheduler, link: BlockedLink, first: Packet) {
    this.#scheduler = scheduler;
    this.#link = link;
    this.#packets = [first];
    this.#delay = link.isUp ? timeout : handshakeTimeout;
    link.countAttempt(first, first.bytes);
    this.#timer = this.#retryLater();
  }

  add(packet: Packet): void {
    this.#packets.push(packet);
  }

  /** Gives up; returns what has waited. */
  end(): readonly Packet[] {
    const packets = this.#packets;
    this.#packets = [];
    this.#timer.cancel();
    return packets;
  }

  #retryLater(): Timer {
    const timer = this.#scheduler.schedule(this.#delay, () => this.#retry(), this.#link.senderId);
    this.#delay = Math.min(2 * this.#delay, maxTimeout);
    return timer;
  }

  #retry(): void {
    const link = this.#link;
    const [first] = this.#packets;
    assert(first !== undefined, "a retransmission needs something to send again");
    if (!link.passes()) {
      link.countAttempt(first, first.bytes);
      this.#timer = this.#retryLater();
      return;
    }
    // What is sent meanwhile, since there is room again, follows all that has waited.
    const sent: Packet[] = [];
    for (let packet = this.#packets.shift(); packet !== undefined; packet = this.#packets.shift()) {
      sent.push(packet);
      if (packet instanceof MessagePacket) packet.sender.unstall(packet.compressedBytes);
      link.put(packet);
    }
    link.unblocked();
    for (const packet of sent) {
      if (packet instanceof MessagePacket) packet.sender.check();
    }
  }
}
