import { type Duration, millisecond, type Time } from "../../kernel/time.ts";
import type { Payer } from "../observer.ts";
import { type CountedLink, countAcknowledgement } from "./byte-count.ts";
import { fullSegment } from "./overhead.ts";
import type { Transport } from "./transport.ts";

/** How long an acknowledgement waits for a packet to travel with (RFC 1122 4.2.3.2; Linux's minimum). */
const delay: Duration = 40 * millisecond;

/**
 * When one side acknowledges what it has received. As in Linux, a side that is not known to answer quickly acknowledges
 * as soon as its program has read; one that is waits 40 ms for its answer, but not with a second packet
 * (__tcp_cleanup_rbuf), and at least every second full segment is acknowledged at once (RFC 5681 4.2).
 *
 * This takes no event unless somebody waits: what leaves after 40 ms is counted, with that time, by the next thing that
 * happens on the connection or by the end of the run. It takes no link capacity: it is the smallest packet there is.
 */
export class Acknowledgements {
  readonly #network: Transport;
  /** The direction in which they travel. */
  readonly #link: CountedLink;
  #lastPayload: Time = Number.NEGATIVE_INFINITY;
  /** The payer of the last packet received. */
  #payer: Payer | null = null;
  #isPending = false;
  #answersQuickly = false;
  #onSent: (() => void) | null = null;

  constructor(network: Transport, link: CountedLink) {
    this.#network = network;
    this.#link = link;
  }

  /** Whether they wait for a reply to carry them. */
  get answersQuickly(): boolean {
    return this.#answersQuickly;
  }

  /** A packet with payload has been received. */
  owe(bytes: number, payer: Payer | null): void {
    this.settle();
    this.#payer = payer;
    const { now } = this.#network.scheduler;
    this.#lastPayload = now;
    let rest = bytes;
    for (; rest >= 2 * fullSegment; rest -= 2 * fullSegment) this.#sendAt(now);
    if (rest === 0) return;
    if (!this.#answersQuickly || this.#isPending) this.#sendAt(now);
    else this.#isPending = true;
  }

  /**
   * A packet leaves, and the acknowledgement with it. A side that sends so soon after it received something answers
   * quickly (tcp_event_data_sent).
   */
  piggyback(): void {
    this.settle();
    this.#clear();
    this.#answersQuickly ||= this.#network.scheduler.now - this.#lastPayload < delay;
  }

  /** Acknowledges everything, with a packet that carries nothing else. */
  sendNow(payer: Payer | null): void {
    this.settle();
    this.#payer = payer;
    this.#sendAt(this.#network.scheduler.now);
  }

  /** Calls back once, when all that has been received so far is acknowledged. */
  whenSent(callback: () => void): void {
    this.settle();
    this.#onSent = callback;
    if (!this.#isPending) this.#clear();
    else this.#network.scheduler.scheduleAt(this.#lastPayload + delay, () => this.settle(), this.#link.senderId);
  }

  /** When a delayed acknowledgement left that has not been counted yet. */
  get unreported(): Time | null {
    if (!this.#isPending) return null;
    const due = this.#lastPayload + delay;
    return due <= this.#network.scheduler.now ? due : null;
  }

  /**
   * Counts the acknowledgement that has left by now, if one has. There was no answer in time: the next one will not
   * wait (tcp_delack_timer_handler).
   */
  settle(): void {
    const due = this.unreported;
    if (due === null) return;
    this.#sendAt(due);
    this.#answersQuickly = false;
  }

  /** This side has closed the connection. */
  end(): void {
    this.settle();
    this.#clear();
  }

  #sendAt(time: Time): void {
    this.#clear();
    countAcknowledgement(this.#network, this.#link, time, this.#payer);
  }

  #clear(): void {
    this.#isPending = false;
    const callback = this.#onSent;
    if (callback === null) return;
    this.#onSent = null;
    callback();
  }
}
