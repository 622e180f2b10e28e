import type { Random } from "../../kernel/random.ts";
import type { Scheduler, Timer } from "../../kernel/scheduler.ts";
import { type Duration, millisecond, type Time } from "../../kernel/time.ts";
import type { Payer } from "../observer.ts";
import { fullSegment, segmentsOf } from "./overhead.ts";
import { minVariance, retransmissionTimeout, type TimedLink } from "./retransmission-timeout.ts";
import { RoundTripEstimate } from "./round-trip-estimate.ts";
import type { Retransmission, SendQueue } from "./send-queue.ts";

/** After this many segments beyond a gap, reordering is ruled out (RFC 8985 6.2). */
const duplicateThreshold = 3;
/** Added to the two round trips before a tail loss probe (TCP_TIMEOUT_MIN_US). */
const probeMargin: Duration = 2 * millisecond;

/** The direction of a connection whose sender watches for losses. */
export interface WatchedLink extends TimedLink {
  readonly senderId: number;
  /** Does the sender still take the connection for alive? */
  readonly isAlive: boolean;
  /** Null without a congestion window. */
  readonly sendQueue: SendQueue | null;
  /** Mean latency, and share of segments lost, now. */
  latency(): Duration;
  loss(): number;
  isLossy(): boolean;
  /** How long an acknowledgement takes in this direction now. */
  acknowledgementDelay(): Duration;
  /** Those that travel in this direction. */
  readonly acknowledgements: { readonly answersQuickly: boolean };
  readonly reverse: Pick<WatchedLink, "latency" | "loss" | "acknowledgementDelay" | "acknowledgements">;
  /** Counts a segment that the receiver has already, and its acknowledgement. */
  countDuplicate(bytes: number, payer?: Payer | null): void;
}

interface Loss {
  readonly retransmission: Retransmission;
  /** Its place and size in the congestion window. */
  readonly offset: number;
  readonly share: number;
  /** When it would have arrived. */
  readonly time: Time;
}

/** Losses that have been revealed, and wait in case they are only reordered. */
interface Suspicion {
  readonly losses: readonly Loss[];
  readonly timer: Timer;
  readonly due: Time;
  /** The segments that have arrived after them, and their share of the window. */
  readonly segments: number;
  share: number;
}

/**
 * When the sender retransmits, by RACK-TLP (RFC 8985): the acknowledgement of any later segment reveals a loss. Without
 * one it sends a probe, and then waits for timeouts. Acknowledgements are lost too, which matters only for the last.
 *
 * It is told each segment's fate at the receiver, so it needs no timer while all goes well. Timeouts thereby include
 * the time in queues, as those from a measured round trip do.
 */
export class LossDetector {
  readonly #scheduler: Scheduler;
  readonly #link: WatchedLink;
  readonly #random: Random;
  /** Null until the path is lossy, so that it makes no difference whether a fault was known in advance. */
  #estimate: RoundTripEstimate | null = null;
  // Since the last acknowledgement that got through:
  #losses: Loss[] = [];
  #unacknowledgedShare = 0;
  #outstandingSegments = 0;
  #retries = 0;
  /** When the first acknowledgement was lost. */
  #unacknowledgedSince: Time | null = null;
  #timer: Timer | null = null;
  #timerStart: Time = 0;
  #timerDue: Time = 0;
  #lastSegmentBytes = 0;
  /** When that acknowledgement reaches the sender. */
  #acknowledgedAt: Time = 0;
  #suspected: Suspicion | null = null;
  /** From a retransmission until no gap is left. */
  #isRecovering = false;

  constructor(scheduler: Scheduler, link: WatchedLink, random: Random) {
    this.#scheduler = scheduler;
    this.#link = link;
    this.#random = random;
  }

  /** These segments would have arrived by now. `sentAt` leaves out their time in queues. */
  lost(retransmission: Retransmission, sentAt: Time): void {
    const { sendQueue } = this.#link;
    const offset = sendQueue?.landed ?? 0;
    const share = sendQueue?.land(retransmission.bytes) ?? 0;
    this.#losses.push({ retransmission, offset, share, time: this.#scheduler.now });
    this.#awaitTimeout(retransmission.bytes, sentAt);
  }

  /** These bytes have arrived. `isComplete`: the receiver has no gap. */
  arrived(bytes: number, isComplete: boolean): void {
    const link = this.#link;
    const { now } = this.#scheduler;
    this.#unacknowledgedShare += link.sendQueue?.land(bytes) ?? 0;
    if (link.isUp && this.#happens(link.reverse.loss())) {
      this.#unacknowledgedSince ??= now;
      this.#awaitTimeout(bytes, now - link.latency());
      return;
    }
    this.#measure(now);
    this.#acknowledgeAt(now + link.reverse.acknowledgementDelay(), segmentsOf(bytes));
    if (isComplete) this.#isRecovering = false;
  }

  /** The sender is gone. Segments that are under way still arrive, possibly after the timer would have expired. */
  end(): void {
    this.#timer?.cancel();
    this.#timer = null;
    this.#suspected?.timer.cancel();
  }

  #happens(share: number): boolean {
    return share > 0 && this.#random.uniform() < share;
  }

  #currentEstimate(): RoundTripEstimate | null {
    const link = this.#link;
    if (this.#estimate === null && link.isLossy())
      this.#estimate = new RoundTripEstimate(link.isUp ? null : link.roundTrip());
    return link.isUp ? this.#estimate : null;
  }

  /** An acknowledgement that leaves at `time` gets through. The sender times the oldest segment that it covers. */
  #measure(time: Time): void {
    this.#currentEstimate()?.measure(time, this.#link.roundTrip(), time - (this.#unacknowledgedSince ?? time));
    this.#unacknowledgedSince = null;
  }

  #acknowledgeAt(time: Time, segments: number): void {
    if (this.#losses.length > 0 || this.#suspected !== null) this.#reveal(time, segments);
    this.#timer?.cancel();
    this.#timer = null;
    this.#retries = 0;
    this.#outstandingSegments = 0;
    this.#acknowledgedAt = time;
    // What follows a gap must not open the window before the gap has shrunk it.
    if (this.#suspected === null) this.#link.sendQueue?.acknowledgeAt(time, this.#unacknowledgedShare);
    else this.#suspected.share += this.#unacknowledgedShare;
    this.#unacknowledgedShare = 0;
  }

  /** The sender allows a quarter of a round trip for reordering, unless it is recovering already (6.2). */
  #reveal(time: Time, laterSegments: number): void {
    const link = this.#link;
    const earlier = this.#suspected !== null && this.#suspected.due >= time ? this.#suspected : null;
    earlier?.timer.cancel();
    this.#suspected = null;
    const losses = [...(earlier?.losses ?? []), ...this.#losses.splice(0)];
    const [first] = losses;
    if (first === undefined) return;
    const segments = (earlier?.segments ?? 0) + laterSegments;
    const isCertain = this.#isRecovering || segments >= duplicateThreshold;
    const revealedAt = Math.max(
      time,
      isCertain ? 0 : first.time + link.reverse.latency() + Math.round(link.roundTrip() / 4),
    );
    // The timeout may expire while the acknowledgement is on its way.
    const due = Math.min(revealedAt, this.#timer === null ? (earlier?.due ?? revealedAt) : this.#timerDue);
    const confirm = () => {
      if (this.#suspected === suspicion) this.#suspected = null;
      this.#retransmit(losses, "revealed");
      link.sendQueue?.acknowledgeNow(suspicion.share);
    };
    const timer = this.#scheduler.scheduleAt(due, confirm, link.senderId);
    const suspicion: Suspicion = { losses, timer, due, segments, share: earlier?.share ?? 0 };
    this.#suspected = suspicion;
  }

  #awaitTimeout(bytes: number, sentAt: Time): void {
    const link = this.#link;
    if (!link.isAlive) return;
    this.#outstandingSegments += segmentsOf(bytes);
    this.#lastSegmentBytes = Math.min(bytes, fullSegment);
    const start = Math.max(sentAt, this.#acknowledgedAt);
    if (this.#timer === null) this.#timerStart = start;
    // There are no probes during recovery.
    if (link.isUp && this.#isRecovering) this.#retries ||= 1;
    const margin = this.#currentEstimate()?.margin ?? minVariance;
    let due = this.#timerStart + retransmissionTimeout(link, this.#retries, margin);
    if (link.isUp && this.#retries === 0) due = Math.min(due, start + this.#probeTimeout());
    this.#timer?.cancel();
    this.#timerDue = Math.max(due, this.#scheduler.now);
    this.#timer = this.#scheduler.scheduleAt(this.#timerDue, () => this.#timeOut(), link.senderId);
  }

  /** A lone segment's acknowledgement may be a delayed one, so its probe waits longer (7.2, tcp_schedule_loss_probe). */
  #probeTimeout(): Duration {
    const link = this.#link;
    if (this.#outstandingSegments > 1) return 2 * link.roundTrip() + probeMargin;
    return retransmissionTimeout(link, 0, link.roundTrip() + minVariance);
  }

  #timeOut(): void {
    this.#timer = null;
    const isProbe = this.#retries++ === 0;
    if (this.#losses.length === 0) this.#retransmitNeedlessly();
    else if (isProbe) this.#retransmit(this.#losses.splice(-1), "probe");
    else this.#retransmit(this.#losses.splice(0), "timeout");
  }

  /** Only acknowledgements were lost. The sender learns that from the answer, and keeps its window (RFC 3708). */
  #retransmitNeedlessly(): void {
    const link = this.#link;
    const { now } = this.#scheduler;
    link.countDuplicate(this.#lastSegmentBytes);
    if (this.#happens(link.loss()) || this.#happens(link.reverse.loss())) {
      this.#awaitTimeout(this.#lastSegmentBytes, now);
      return;
    }
    // The answer to a copy echoes that copy's timestamp (RFC 7323 4.3). But an acknowledgement that was lost with a
    // reply comes with that reply's retransmission, and still echoes the original's.
    if (!link.reverse.acknowledgements.answersQuickly) this.#unacknowledgedSince = null;
    this.#measure(now + link.latency());
    this.#acknowledgeAt(now + link.roundTrip(), 1);
    this.#isRecovering = false;
  }

  #retransmit(losses: readonly Loss[], cause: "revealed" | "probe" | "timeout"): void {
    const { sendQueue, isAlive } = this.#link;
    if (!isAlive) return;
    const isUrgent = cause !== "revealed" || !this.#isRecovering;
    this.#isRecovering = true;
    const retransmissions = losses.map(({ retransmission }) => retransmission);
    if (sendQueue === null) {
      for (const retransmission of retransmissions) retransmission.send();
      return;
    }
    for (const { offset, share } of losses) sendQueue.lost(offset, share);
    if (cause === "timeout") sendQueue.timedOut();
    sendQueue.retransmit(retransmissions, isUrgent);
  }
}
