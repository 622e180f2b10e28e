import type { Random } from "../../kernel/random.ts";
import type { Scheduler } from "../../kernel/scheduler.ts";
import type { Time } from "../../kernel/time.ts";
import type { Payer } from "../observer.ts";
import { LossDetector, type WatchedLink } from "./loss-detector.ts";
import { fullSegment, segmentsOf } from "./overhead.ts";
import type { Packet } from "./packet.ts";

/** The direction of a connection that loses segments. */
export interface LossyLink extends WatchedLink {
  readonly isReceiverAlive: boolean;
  /** Sends the missing bytes of the packet again; false where a rule drops them. */
  sendAgain(packet: Packet, bytes: number): boolean;
  /** The receiver acknowledges one segment now. */
  acknowledge(payer: Payer | null): void;
  /** Hands a packet to the receiver, and has it acknowledged. */
  handOver(packet: Packet): void;
  /** Hands an already acknowledged packet to the receiver. */
  deliver(packet: Packet): void;
  drop(packet: Packet): void;
}

/**
 * Loses segments of one direction of a connection, and keeps what follows a gap until that is filled. Random loss hits
 * each segment independently, at the end of its way: it has passed all queues except that of the receiver's host.
 *
 * When the sender fills a gap is up to loss-detector.ts. A reset is not retransmitted (RFC 9293 3.5.2): the next packet
 * that reaches the closed side leads to another one. Heartbeats wait like all other packets, so that a gap that
 * outlasts the allowed silence ends the connection.
 */
export class Recovery {
  readonly #scheduler: Scheduler;
  readonly #link: LossyLink;
  readonly #random: Random;
  readonly #detector: LossDetector;
  /** The bytes that full buffers have cut off the end of packets under way. */
  readonly #overflows = new Map<Packet, number>();
  /** Packets of which something is missing. */
  readonly #gaps = new Map<Packet, Gap>();
  /** What the receiver has, in order, from the first gap on. */
  #held: Packet[] = [];
  /** A gap will never be filled, so nothing after it can be delivered. */
  #isBroken = false;

  constructor(scheduler: Scheduler, link: LossyLink, random: Random) {
    this.#scheduler = scheduler;
    this.#link = link;
    this.#random = random;
    this.#detector = new LossDetector(scheduler, link, random);
  }

  /** How many bytes of the packet are in flight: all at first, later those that were lost. */
  underWay(packet: Packet): number {
    return (this.#gaps.get(packet)?.bytes ?? packet.bytes) - (this.#overflows.get(packet) ?? 0);
  }

  overflowed(packet: Packet, bytes: number): void {
    this.#overflows.set(packet, (this.#overflows.get(packet) ?? 0) + bytes);
  }

  isSentAgain(packet: Packet): boolean {
    return this.#gaps.has(packet);
  }

  /** Draws which segments are lost; returns how many bytes arrive. */
  draw(packet: Packet): number {
    const bytes = this.underWay(packet);
    const overflow = this.#overflows.get(packet) ?? 0;
    this.#overflows.delete(packet);
    const loss = packet.isPiggybacked ? 0 : this.#link.loss();
    const count = overflow > 0 && bytes === 0 ? 0 : segmentsOf(bytes);
    let arrived = count;
    let lost = 0;
    let isRevealed = false;
    for (let index = 1; loss > 0 && index <= count; index++) {
      if (this.#random.uniform() < loss) {
        arrived--;
        lost += index < count ? fullSegment : bytes - (count - 1) * fullSegment;
      } else if (arrived < count) {
        isRevealed = true;
      }
    }
    const isFilled = arrived === count && overflow === 0;
    const known = this.#gaps.get(packet);
    if (isFilled && known === undefined) return bytes;
    const { isKept = false, isAbandoned = false } = known ?? {};
    const arrivedBytes = bytes - lost;
    this.#gaps.set(packet, {
      bytes: lost + overflow,
      arrived,
      arrivedBytes,
      isFilled,
      isRevealed,
      isWaiting: false,
      isKept,
      isAbandoned,
    });
    return arrivedBytes;
  }

  /** The receiver's host has taken in what arrived. */
  received(packet: Packet): void {
    const link = this.#link;
    const gap = this.#gaps.get(packet);
    const arrived = gap === undefined ? segmentsOf(packet.bytes) : gap.arrived;
    if (packet.isReset || (arrived > 0 && !link.isReceiverAlive)) {
      // The reset that answers it may be lost. The window must then let another packet out, to cause another.
      if (!packet.isReset)
        this.#detector.arrived(gap === undefined ? packet.bytes : gap.bytes + gap.arrivedBytes, true);
      this.#pass(packet, arrived > 0);
      return;
    }
    if (gap === undefined) {
      if (!packet.isPiggybacked) this.#detector.arrived(packet.bytes, this.#held.length === 0);
      if (this.#held.length === 0 && !this.#isBroken) link.handOver(packet);
      else this.#keep(packet, gap, arrived);
      return;
    }
    this.#keep(packet, gap, arrived);
    if (arrived > 0 && !gap.isRevealed) this.#detector.arrived(gap.arrivedBytes, gap.isFilled && this.#gaps.size === 1);
    if (gap.isFilled) this.#fill(packet);
    else this.#await(packet, gap, this.#scheduler.now - link.latency());
    if (gap.isRevealed) this.#detector.arrived(gap.arrivedBytes, false);
  }

  /** The sender is gone: what it has not retransmitted by now is lost for good, with everything behind it. */
  end(): void {
    this.#detector.end();
    const first = this.#held.findIndex((packet) => this.#gaps.get(packet)?.isWaiting);
    if (first >= 0) this.#breakAt(first);
  }

  #breakAt(first: number): void {
    this.#isBroken = true;
    for (const packet of this.#held.splice(first)) {
      const gap = this.#gaps.get(packet);
      if (gap?.isWaiting) {
        this.#gaps.delete(packet);
      } else if (gap !== undefined) {
        // What is in flight will arrive, and has no place any more.
        gap.isAbandoned = true;
      }
      this.#link.drop(packet);
    }
  }

  /** Bypasses all gaps: a reset, or a packet for a host that no longer knows the connection. */
  #pass(packet: Packet, isThere: boolean): void {
    const gap = this.#gaps.get(packet);
    this.#gaps.delete(packet);
    this.#held = this.#held.filter((held) => held !== packet);
    if (gap?.isAbandoned) return;
    if (isThere) this.#link.handOver(packet);
    this.#handOverHeld();
  }

  /** Keeps a packet behind a gap, its own or an earlier one; the receiver acknowledges it at once (RFC 5681 4.2). */
  #keep(packet: Packet, gap: Gap | undefined, arrived: number): void {
    const link = this.#link;
    if (gap?.isKept) return;
    if (this.#isBroken) {
      this.#gaps.delete(packet);
      link.drop(packet);
      return;
    }
    if (gap !== undefined) gap.isKept = true;
    this.#held.push(packet);
    if (packet.hasPayload) for (let count = 0; count < arrived; count++) link.acknowledge(packet.payer);
  }

  /** The packet is complete. */
  #fill(packet: Packet): void {
    this.#gaps.delete(packet);
    if (this.#held[0] !== packet) return;
    this.#held.shift();
    this.#link.handOver(packet);
    this.#handOverHeld();
  }

  /** Packets behind a gap were acknowledged when they arrived. */
  #handOverHeld(): void {
    for (let [next] = this.#held; next !== undefined && !this.#gaps.has(next); [next] = this.#held) {
      this.#held.shift();
      this.#link.deliver(next);
    }
  }

  /** The missing segments wait for the sender to notice. */
  #await(packet: Packet, gap: Gap, sentAt: Time): void {
    const link = this.#link;
    const place = this.#held.indexOf(packet);
    if (place < 0) return;
    if (!link.isAlive) {
      this.#gaps.delete(packet);
      this.#breakAt(place);
      return;
    }
    gap.isWaiting = true;
    this.#detector.lost({ bytes: gap.bytes, send: () => this.#sendAgain(packet, gap) }, sentAt);
  }

  #sendAgain(packet: Packet, gap: Gap): void {
    gap.isWaiting = false;
    if (!this.#link.sendAgain(packet, gap.bytes)) this.#await(packet, gap, this.#scheduler.now);
  }
}

/** What is missing from a packet after its latest transmission. */
interface Gap {
  readonly bytes: number;
  /** The segments of that transmission that arrived, and their bytes. */
  readonly arrived: number;
  readonly arrivedBytes: number;
  readonly isFilled: boolean;
  /** One of them came after a missing one. */
  readonly isRevealed: boolean;
  /** Its segments wait to be sent again. */
  isWaiting: boolean;
  /** Whether the packet has a place in the receiver's buffer. */
  isKept: boolean;
  isAbandoned: boolean;
}
