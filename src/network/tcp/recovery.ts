import { assert } from "../../kernel/assert.ts";
import type { Random } from "../../kernel/random.ts";
import type { Scheduler, Timer } from "../../kernel/scheduler.ts";
import { type Duration, millisecond, second, type Time } from "../../kernel/time.ts";
import { fullSegment } from "./overhead.ts";
import type { Packet } from "./packet.ts";

/**
 * A retransmission timeout is a round trip and this, Linux's minimum of the variation (RFC 6298 2.3); before a round
 * trip was measured it is one second (2.1).
 */
const minVariation: Duration = 200 * millisecond;
const handshakeTimeout: Duration = 1 * second;
const maxTimeout: Duration = 60 * second;
/** After this many segments beyond a gap, the sender fills it at once (RFC 5681 3.2). */
const duplicates = 3;

/** The direction of a connection that loses segments. */
export interface LossyLink {
  readonly senderId: number;
  /** The handshake is done. */
  readonly isUp: boolean;
  /** Does the sender still take the connection for alive, and the receiver? */
  readonly isAlive: boolean;
  readonly isReceiverAlive: boolean;
  /** Share of segments lost now. */
  loss(): number;
  /** Mean latency now, from sender to receiver and back. */
  latency(): Duration;
  returnLatency(): Duration;
  /** Sends again what is missing of the packet; false where a rule drops it. */
  sendAgain(packet: Packet): boolean;
  /** The sender has noticed a loss, by later segments or by a timeout. */
  lost(): void;
  timedOut(): void;
  /** The receiver acknowledges one segment now. */
  acknowledge(): void;
  /** Hands a packet to the receiver, and has it acknowledged. */
  handOver(packet: Packet): void;
  /** Hands an already acknowledged packet to the receiver. */
  deliver(packet: Packet): void;
  drop(packet: Packet): void;
}

/**
 * Loses segments of one direction of a connection, and retransmits them as TCP does. Each segment is lost
 * independently, with the same probability, at the end of its way: it has passed all queues except that of the
 * receiver's host. The receiver keeps what follows until the gap is filled, and hands it over in order.
 *
 * The sender fills a gap when three segments that follow it have been acknowledged (RFC 5681 3.2; all missing segments
 * of a packet are sent together, as with selective acknowledgements, RFC 6675), and otherwise after a timeout, which
 * doubles each time (RFC 6298 5.5); a retransmission that is lost again waits for the timeout. The round-trip time is
 * known from the start. Acknowledgements are not lost, since the next one covers the same segments. What a loss does to
 * the congestion window is up to congestion.ts. A reset is not retransmitted (RFC 9293 3.5.2): the next packet that
 * reaches the closed side leads to another one. Heartbeats wait like all other packets, so that a gap that outlasts the
 * allowed silence ends the connection.
 */
export class Recovery {
  readonly #scheduler: Scheduler;
  readonly #link: LossyLink;
  readonly #random: Random;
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
  }

  /** How many bytes of the packet are in flight: all at first, later those that were lost. */
  underWay(packet: Packet): number {
    return this.#gaps.get(packet)?.bytes ?? packet.bytes;
  }

  isSentAgain(packet: Packet): boolean {
    return this.#gaps.has(packet);
  }

  /** Draws which segments are lost; returns how many bytes arrive. */
  draw(packet: Packet): number {
    const bytes = this.underWay(packet);
    const loss = this.#link.loss();
    const count = segmentsOf(bytes);
    let segments = 0;
    let lost = 0;
    let after = 0;
    for (let index = 1; loss > 0 && index <= count; index++) {
      if (this.#random.uniform() < loss) {
        segments++;
        lost += index < count ? fullSegment : bytes - (count - 1) * fullSegment;
      } else if (segments > 0) {
        after++;
      }
    }
    const known = this.#gaps.get(packet);
    if (segments === 0 && known === undefined) return bytes;
    const gap = known ?? new Gap();
    gap.miss(segments, lost, { arrived: count - segments, after });
    this.#gaps.set(packet, gap);
    return bytes - lost;
  }

  /** The receiver's host has taken in what arrived. */
  received(packet: Packet): void {
    const link = this.#link;
    const gap = this.#gaps.get(packet);
    const arrived = gap === undefined ? segmentsOf(packet.bytes) : gap.arrived;
    if (packet.isReset || (arrived > 0 && !link.isReceiverAlive)) {
      this.#pass(packet, arrived > 0);
      return;
    }
    if (gap === undefined && this.#held.length === 0 && !this.#isBroken) {
      link.handOver(packet);
      return;
    }
    this.#keep(packet, gap, arrived);
    if (gap !== undefined && gap.segments === 0) this.#fill(packet);
    else if (gap !== undefined) this.#await(packet, gap);
  }

  /** The sender is gone: what it has not retransmitted by now is lost for good, with everything behind it. */
  end(): void {
    const first = this.#held.findIndex((packet) => this.#gaps.get(packet)?.isWaiting);
    if (first >= 0) this.#breakAt(first);
  }

  #breakAt(first: number): void {
    this.#isBroken = true;
    for (const packet of this.#held.splice(first)) {
      const gap = this.#gaps.get(packet);
      if (gap?.isWaiting) {
        gap.timer?.cancel();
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
    gap?.timer?.cancel();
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
    if (packet.hasPayload) for (let count = 0; count < arrived; count++) link.acknowledge();
    for (const [other, missing] of this.#gaps) if (other !== packet) this.#hasten(other, missing, arrived);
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

  /** Sets the time at which the missing segments are sent again. */
  #await(packet: Packet, gap: Gap): void {
    const link = this.#link;
    const place = this.#held.indexOf(packet);
    if (place < 0) return;
    if (!link.isAlive) {
      this.#gaps.delete(packet);
      this.#breakAt(place);
      return;
    }
    const { now } = this.#scheduler;
    // The timeout counts from the moment they left.
    this.#sendAgainAt(packet, gap, Math.max(now, now - link.latency() + this.#nextTimeout(gap)));
    this.#hasten(packet, gap, 0);
  }

  #nextTimeout(gap: Gap): Duration {
    const link = this.#link;
    const first = () => (link.isUp ? link.latency() + link.returnLatency() + minVariation : handshakeTimeout);
    gap.timeout = gap.timeout > 0 ? Math.min(2 * gap.timeout, maxTimeout) : first();
    return gap.timeout;
  }

  /** More segments came after the gap. */
  #hasten(packet: Packet, gap: Gap, arrived: number): void {
    gap.after += arrived;
    if (!gap.isWaiting || gap.losses > 1 || gap.after < duplicates || gap.isHastened) return;
    gap.isHastened = true;
    const time = this.#scheduler.now + this.#link.returnLatency();
    if (time < gap.due) this.#sendAgainAt(packet, gap, time);
  }

  #sendAgainAt(packet: Packet, gap: Gap, time: Time): void {
    gap.timer?.cancel();
    gap.due = time;
    gap.timer = this.#scheduler.scheduleAt(time, () => this.#sendAgain(packet, gap), this.#link.senderId);
  }

  #sendAgain(packet: Packet, gap: Gap): void {
    assert(gap.segments > 0, "a retransmission needs something to send again");
    gap.timer = null;
    if (gap.isHastened && gap.losses === 1) this.#link.lost();
    else this.#link.timedOut();
    if (this.#link.sendAgain(packet)) return;
    // A rule drops it.
    this.#sendAgainAt(packet, gap, this.#scheduler.now + this.#nextTimeout(gap));
  }
}

/** What is missing from a packet. */
class Gap {
  segments = 0;
  bytes = 0;
  /** How many segments of those last sent arrived. */
  arrived = 0;
  /** How many segments came after the first that is missing. */
  after = 0;
  /** How often segments of it were lost. */
  losses = 0;
  timeout: Duration = 0;
  timer: Timer | null = null;
  due: Time = Number.POSITIVE_INFINITY;
  isHastened = false;
  /** Whether the packet has a place in the receiver's buffer. */
  isKept = false;
  isAbandoned = false;

  miss(segments: number, bytes: number, { arrived, after }: { arrived: number; after: number }): void {
    this.segments = segments;
    this.bytes = bytes;
    this.arrived = arrived;
    this.after = after;
    this.losses++;
  }

  /** Its segments wait to be sent again. */
  get isWaiting(): boolean {
    return this.timer !== null;
  }
}

/** A packet without counted bytes is a segment, too. */
function segmentsOf(bytes: number): number {
  return Math.max(1, Math.ceil(bytes / fullSegment));
}
