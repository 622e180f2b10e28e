import { assert } from "../../kernel/assert.ts";
import type { Scheduler, Timer } from "../../kernel/scheduler.ts";
import { MessagePacket, type Packet } from "./packet.ts";
import { retransmissionTimeout, type TimedLink } from "./retransmission-timeout.ts";

/** A direction of a connection on which nothing gets through. */
export interface BlockedLink extends TimedLink {
  readonly senderId: number;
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
  #retries = 0;
  #timer: Timer;

  constructor(scheduler: Scheduler, link: BlockedLink, first: Packet) {
    this.#scheduler = scheduler;
    this.#link = link;
    this.#packets = [first];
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
    const timeout = retransmissionTimeout(this.#link, this.#retries++);
    return this.#scheduler.schedule(timeout, () => this.#retry(), this.#link.senderId);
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
